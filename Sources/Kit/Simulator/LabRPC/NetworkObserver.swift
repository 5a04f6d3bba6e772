import Simulation

/// Observes the messages on a network.
public protocol NetworkObserver: AnyObject {
    /// Called when a machine sends a request or a reply.
    func messageDidLeave(_ machine: Int, _ message: LeavingMessage)

    /// Called when a request reaches a machine, before its handler runs.
    /// - Returns: a stamp that is passed to `replyDidArrive` with the reply to this request.
    func requestDidArrive(at machine: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int

    /// Called in the step in which a machine starts to handle a request.
    /// - Parameters:
    ///   - machine: the machine.
    ///   - caller: the machine that sent the request.
    ///   - method: the procedure that is called.
    ///   - arguments: its encoded arguments.
    func handlerWillBegin(at machine: Int, from caller: Int, _ method: any Method.Type, arguments: [UInt8])

    /// Called when a reply reaches a caller that is still waiting. `asked` is the time at which the request was sent.
    func replyDidArrive(at machine: Int, from server: Int, _ reply: [UInt8], stamp: Int, asked: VirtualTime)
}

/// An outgoing request or reply.
public struct LeavingMessage {
    /// The procedure that is called.
    public let method: any Method.Type
    /// The request's encoded arguments.
    public let arguments: [UInt8]
    /// For a reply, the simulator step in which its handler started.
    public let handledSince: Int?
    /// The encoded reply, or for a request its arguments.
    package var contents: [UInt8]

    /// Whether this is a reply.
    public var isReply: Bool { handledSince != nil }

    /// Creates a request, or a reply if `handledSince` is set.
    public init(_ method: any Method.Type, arguments: [UInt8], handledSince: Int? = nil) {
        self.method = method
        self.arguments = arguments
        self.handledSince = handledSince
        contents = arguments
    }
}

extension NetworkObserver {
    /// Does nothing by default.
    public func handlerWillBegin(
        at machine: Int, from caller: Int, _ method: any Method.Type, arguments: [UInt8]
    ) {}
}
