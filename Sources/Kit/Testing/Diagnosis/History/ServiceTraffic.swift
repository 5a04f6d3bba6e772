import SimulatedWorld

/// The messages that enter or leave a group. Those within a group belong to Raft.
struct ServiceTraffic {
    private(set) var exchanges: [Exchange] = []
    /// The copies of each request, and the exchange of each reply, by the message's number.
    private var requests: [Int: [Exchange]] = [:]
    private var replies: [Int: Exchange] = [:]
    private var methods: [ObjectIdentifier: String] = [:]

    /// - Parameters:
    ///   - server: the receiver, if it belongs to a group.
    ///   - operation: the index of the sender's latest operation.
    mutating func add(_ event: TraceEvent, of message: Message, to server: ServerHistory?, operation: Int?) {
        if let request = message.requestNumber { return add(event, ofReply: message, to: request) }
        let isArrival: Bool = event.kind.code == TraceKind.requestArrived.code
        let last: Exchange? = requests[message.number]?.last
        if last == nil || isArrival && last?.arrival != nil {
            let method: String = methods[ObjectIdentifier(message.method)] ?? message.method.name
            methods[ObjectIdentifier(message.method)] = method
            let copy: Exchange = Exchange(
                message, to: server, method: method, sent: last?.sent ?? event.time,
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
            replies[message.number]?.reply = (event.time, Payload(bytes))
        }
        if event.kind.code == TraceKind.replyArrived.code { replies[message.number]?.completion = event.time }
    }
}
