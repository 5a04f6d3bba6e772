import SimulatedWorld

/// The messages of the service, without those of Raft.
struct ServiceTraffic {
    /// The module that declares Raft.
    var consensusModule: String?
    private(set) var exchanges: [Exchange] = []
    /// The copies of each request, and the exchange of each reply, by the message's number.
    private var requests: [Int: [Exchange]] = [:]
    private var replies: [Int: Exchange] = [:]
    private var methods: [ObjectIdentifier: (name: String, isRafts: Bool)] = [:]
    private var payloads: [[UInt8]: Payload] = [:]

    /// Equal bytes share an object, and are decoded once.
    private mutating func payload(_ bytes: [UInt8]) -> Payload {
        let payload: Payload = payloads[bytes] ?? Payload(bytes)
        payloads[bytes] = payload
        return payload
    }

    /// - Parameters:
    ///   - server: the receiver, if it belongs to a group.
    ///   - operation: the index of the sender's latest operation.
    mutating func add(_ event: TraceEvent, of message: Message, to server: ServerHistory?, operation: Int?) {
        var isOfRaft: Bool { consensusModule.map { String(reflecting: message.method).contains($0 + ".") } == true }
        let (method, isRafts): (String, Bool) = methods[.init(message.method)] ?? (message.method.name, isOfRaft)
        methods[.init(message.method)] = (method, isRafts)
        guard !isRafts else { return }
        if let request = message.requestNumber { return add(event, ofReply: message, to: request) }
        let isArrival: Bool = event.kind.code == TraceKind.requestArrived.code
        let last: Exchange? = requests[message.number]?.last
        if last == nil || isArrival && last?.arrival != nil {
            let copy: Exchange = Exchange(
                message, payload(message.arguments), to: server, method: method, sent: last?.sent ?? event.time,
                operation: last?.operation ?? operation)
            exchanges.append(copy)
            requests[message.number, default: []].append(copy)
        }
        if isArrival { requests[message.number]?.last?.arrival = event.time }
    }

    private mutating func add(_ event: TraceEvent, ofReply message: Message, to request: Int) {
        guard message.number > 0, let bytes = message.reply else { return }
        if replies[message.number] == nil {
            let open: [Exchange] = requests[request, default: []].filter { $0.reply == nil }
            replies[message.number] = open.first { $0.arrival == event.time } ?? open.first
            let payload: Payload = payload(bytes)
            replies[message.number]?.reply = (event.time, payload)
        }
        if event.kind.code == TraceKind.replyArrived.code { replies[message.number]?.completion = event.time }
    }
}
