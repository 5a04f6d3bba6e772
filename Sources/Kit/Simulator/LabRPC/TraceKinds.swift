import Simulation

/// What the network records. A message is told of when it arrives or is known to be lost, not also when it is sent.
extension TraceKind {
    /// A request leaves its caller.
    package static let requestSent = TraceKind(code: 10, verb: "asks", isKept: false)
    /// A request reaches its server.
    package static let requestArrived = TraceKind(code: 11, verb: "receives from")
    /// A request got lost, and its caller knows that something did.
    package static let requestLost = TraceKind(code: 12, verb: "gets no reply (request lost) from")
    /// A reply leaves its server.
    package static let replySent = TraceKind(code: 13, verb: "answers", isKept: false)
    /// A reply reaches the caller.
    package static let replyArrived = TraceKind(code: 14, verb: "gets a reply from")
    /// A reply got lost, and the caller knows that something did.
    package static let replyLost = TraceKind(code: 15, verb: "gets no reply (reply lost) from")
    /// Nobody was there to answer, and the caller noticed.
    package static let unanswered = TraceKind(code: 16, verb: "gets no reply (down or unreachable) from")
    /// The test holds a request up.
    package static let requestHeld = TraceKind(code: 17, verb: "sends a request (held by the test) to")
    /// The test holds a reply up.
    package static let replyHeld = TraceKind(code: 18, verb: "sends a reply (held by the test) to")

    // What only a record of the whole run tells.

    /// A reply reaches a caller that waits no longer.
    package static let replyIgnored = TraceKind(code: 19, verb: "ignores a late reply from")
    /// The link from one machine to another is cut.
    package static let linkCut = TraceKind(code: 20, verb: "can't send to")
    /// The link from one machine to another is up again.
    package static let linkMended = TraceKind(code: 21, verb: "can send again to")
    /// The network treats messages differently; the event carries how. Without machines it is about all, with one about
    /// all that the machine sends or gets, with two about one direction.
    package static let conditionsChanged = TraceKind(code: 22, verb: "has another network:")
}

extension TraceKind {
    /// Whether an event of the network is about a reply, and not about a request.
    var isAboutReply: Bool {
        [Self.replySent, .replyArrived, .replyHeld, .replyLost, .replyIgnored].contains { $0.code == code }
    }
}
