import Simulation

/// The network's trace events. Reports show a message when it arrives or is lost, but not when it is sent.
extension TraceKind {
    /// A request leaves its caller.
    package static let requestSent = TraceKind(code: 10, verb: "asks", isKept: false)
    /// A request reaches its server.
    package static let requestArrived = TraceKind(code: 11, verb: "receives from")
    /// A call fails because its request was lost.
    package static let requestLost = TraceKind(code: 12, verb: "gets no reply (request lost) from")
    /// A reply leaves its server.
    package static let replySent = TraceKind(code: 13, verb: "answers", isKept: false)
    /// A reply reaches the caller.
    package static let replyArrived = TraceKind(code: 14, verb: "gets a reply from")
    /// A call fails because its reply was lost.
    package static let replyLost = TraceKind(code: 15, verb: "gets no reply (reply lost) from")
    /// A call fails because the server is down or unreachable.
    package static let unanswered = TraceKind(code: 16, verb: "gets no reply (down or unreachable) from")
    /// The test holds a request.
    package static let requestHeld = TraceKind(code: 17, verb: "sends a request (held by the test) to")
    /// The test holds a reply.
    package static let replyHeld = TraceKind(code: 18, verb: "sends a reply (held by the test) to")

    // The following events appear only in a full record of the run, and do not affect the digest.

    /// A reply reaches a caller that has stopped waiting.
    package static let replyIgnored = TraceKind(code: 19, verb: "ignores a late reply from")
    /// The link from one machine to another is cut.
    package static let linkCut = TraceKind(code: 20, verb: "can't send to")
    /// The link from one machine to another is up again.
    package static let linkHealed = TraceKind(code: 21, verb: "can send again to")
    /// The network's conditions change, as the event's text describes. The change applies to the whole network if the
    /// event names no machine, to a machine's messages if it names one, and to a directed link if it names two.
    package static let conditionsChanged = TraceKind(code: 22, verb: "has another network:")
}

extension TraceKind {
    /// Whether an event of the network is about a reply, and not about a request.
    var isAboutReply: Bool {
        [Self.replySent, .replyArrived, .replyHeld, .replyLost, .replyIgnored].contains { $0.code == code }
    }
}
