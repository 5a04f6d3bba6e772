import Simulation

/// Decides what happens to individual messages, independently of the network's conditions.
///
/// Its decisions are part of the run, so they must be deterministic.
public protocol MessageInterceptor: AnyObject {
    /// Called when a message is sent, even if the network will lose it. Each copy of a duplicated request is a separate
    /// message.
    /// - Parameter message: the message. If you hold it, keep a reference to it, because the network does not.
    /// - Returns: what happens to the message.
    func fate(of message: Message) -> MessageFate

    /// Called when a request reaches its server, or a reply reaches a caller that is still waiting.
    func messageDidArrive(_ message: Message)
}

/// What happens to a message.
public enum MessageFate: Sendable, Equatable {
    /// The message is sent as usual, subject to the network's conditions.
    case delivered
    /// The message is lost.
    case lost
    /// The message is held until it is released or dropped.
    case held
    /// The message is delayed by this duration.
    case delayed(Duration)
    /// This many extra copies arrive, each with its own delay. A caller sees only the first copy of a reply.
    case repeated(Int)
}

/// A request or a reply in transit.
public final class Message: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// Whether the message is a reply.
    public let isReply: Bool
    private let delivery: Delivery

    init(_ delivery: Delivery, isReply: Bool) {
        self.delivery = delivery
        self.isReply = isReply
    }

    /// The number of the machine that sent it.
    public var sender: Int { isReply ? delivery.call.server : delivery.call.caller.number }
    /// The number of the machine that the message is addressed to.
    public var receiver: Int { isReply ? delivery.call.caller.number : delivery.call.server }
    /// The procedure that the message belongs to.
    public var method: any Method.Type { delivery.call.method }
    /// The encoded arguments of the request. For a reply, these belong to the request that it answers.
    public var arguments: [UInt8] { delivery.call.arguments }
    /// A reply's bytes; nil for a request.
    public var reply: [UInt8]? { isReply ? delivery.reply : nil }

    /// A number that is unique within the run, except that copies of a request share it.
    package var number: Int { isReply ? delivery.replyNumber : delivery.call.number }
    /// The number of the request that a reply answers; nil for a request.
    package var requestNumber: Int? { isReply ? delivery.call.number : nil }

    /// Delivers the message now, if it is held. It has no effect if the server is down or the caller has stopped
    /// waiting.
    public func release() { delivery.endHold(isLost: false) }

    /// Drops the message, if it is held.
    public func lose() { delivery.endHold(isLost: true) }

    /// Returns the message for a test to store. Call this before the message's delivery ends. The message then counts
    /// as under way for the rest of the run, because it stays in memory.
    package func kept() -> Message {
        delivery.isKept = true
        return self
    }

    /// Delivers another copy of the request now.
    package func repeatRequest() { delivery.repeatRequest() }

    /// Marks the message to be dropped when it would arrive.
    package func doom() { delivery.doom() }
}

extension Event {
    /// The message that this event delivers; nil if the event is not an arrival.
    package var arrivingMessage: Message? { (self as? Delivery)?.arriving }

    /// For the timeout of a call, whether the caller still waits; nil for any other event.
    package var isCallPending: Bool? { (self as? Timeout).map { $0.call != nil } }
}

extension TraceEvent {
    /// The message that this event refers to, if any.
    package var message: Message? {
        guard let delivery = detail as? Delivery else { return nil }
        return Message(delivery, isReply: kind.isAboutReply)
    }
}
