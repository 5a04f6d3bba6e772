import LabRPC

/// A rule that applies to matching messages until `end()` is called.
public final class MessageRule: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    let match: MessageMatch
    private let fate: MessageFate?
    private(set) var isOver = false
    /// Whether `MessageControl.endAll` spares it.
    var isOfKit: Bool = false
    private var held: [Message] = []

    /// The number of messages that have matched.
    public private(set) var count: Int = 0
    /// The number of messages that the rule currently holds.
    public var heldCount: Int { held.count }

    /// - Parameter fate: what happens to matching messages; nil only counts them.
    init(_ match: MessageMatch, _ fate: MessageFate?) {
        self.match = match
        self.fate = fate
    }

    /// Counts a matching message, and sets its fate unless a newer rule has already done so.
    func meets(_ message: Message, fate: inout MessageFate?) {
        count += 1
        guard fate == nil, let own = self.fate else { return }
        fate = own
        if own == .held { held.append(message) }
    }

    /// Delivers held messages now, in the order in which they were sent.
    /// - Parameter most: the maximum number of messages. The default is all of them.
    public func release(_ most: Int = .max) {
        take(most) { $0.release() }
    }

    /// Drops held messages, in the order in which they were sent.
    /// - Parameter most: the maximum number of messages. The default is all of them.
    public func lose(_ most: Int = .max) {
        take(most) { $0.lose() }
    }

    /// Returns the held messages in the order in which they were sent. The caller must release or drop each.
    package func takeHeld() -> [Message] {
        defer { held = [] }
        return held
    }

    /// Ends the rule and releases the messages that it holds.
    public func end() {
        isOver = true
        release()
    }

    private func take(_ most: Int, _ body: (Message) -> Void) {
        let taken = held.prefix(max(0, most))
        held.removeFirst(taken.count)
        for message in taken { body(message) }
    }
}
