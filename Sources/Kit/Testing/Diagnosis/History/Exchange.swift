import SimulatedWorld

/// One copy of a request of the service, with its reply.
final class Exchange {
    let number, sender, receiver: Int
    let server: ServerHistory?
    let method: String
    let request: Payload
    let sent: VirtualTime
    /// The index of the sender's operation, if it is a client.
    let operation: Int?
    var arrival: VirtualTime?
    var reply: (time: VirtualTime, payload: Payload)?
    /// When the reply reached a caller that was still waiting.
    var completion: VirtualTime?

    init(
        _ message: Message, _ request: Payload, to server: ServerHistory?, method: String, sent: VirtualTime,
        operation: Int?
    ) {
        sender = message.sender
        receiver = message.receiver
        number = message.number
        self.request = request
        self.server = server
        self.method = method
        self.sent = sent
        self.operation = operation
    }

    var words: String { method + (request.text.hasPrefix("(") ? request.text : "(\(request.text))") }
    var reachedLeader: Bool { arrival.map { server?.status(at: $0).isLeader == true } == true }

    var replyWords: String {
        guard let (time, payload) = reply else { return arrival == nil ? "does not arrive" : "no reply seen" }
        return "replies \(payload.text(length: 70))\(time == entry?.commitTime ? "" : " at \(time)")"
            + (completion == nil ? " (not received)" : "")
    }

    func outcome(until end: VirtualTime) -> String {
        (entry.map { "entry \($0.index), \($0.fate(until: end)); " }
            ?? (reachedLeader && bypassesLog ? "appends no entry; " : "")) + replyWords
    }

    /// The entries that were appended while the server was handling the request.
    private lazy var candidates: [Entry] = {
        guard let arrival, let server, reachedLeader || reply?.time != arrival else { return [] }
        let end: VirtualTime = reply?.time ?? arrival + .seconds(1)
        return Array(server.group.entries.suffix { $0.time >= arrival }.prefix { $0.time <= end })
    }()

    /// The entry that holds the request. Nothing links the two, so they are matched by their contents.
    private(set) lazy var entry: Entry? = {
        // A follower may pass the request on, but another leader's entry comes from another copy.
        let own: [Entry] = candidates.filter { $0.server === server || !reachedLeader }
        let whole: Entry? = own.first { $0.command?.texts.isSuperset(of: request.texts) == true }
        if let whole, !request.texts.isEmpty { return whole }
        let immediate: [Entry] = own.filter { $0.time == arrival }
        return immediate.count == 1 && mayHoldRequest(immediate[0]) ? immediate[0] : nil
    }()

    /// Whether the server certainly replied without putting the request into the log.
    var bypassesLog: Bool { reply != nil && entry == nil && !candidates.contains(where: mayHoldRequest) }

    private func mayHoldRequest(_ entry: Entry) -> Bool {
        guard let command = entry.command, command.isStructured else { return true }
        return request.texts.isEmpty || !command.texts.isDisjoint(with: request.texts)
    }
}
