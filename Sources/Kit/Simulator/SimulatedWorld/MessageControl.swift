import LabKit
import LabRPC
import Wire

/// Lets a test control individual messages. A rule selects messages by sender, receiver, type and contents, and holds,
/// drops, delays, duplicates or counts them.
///
/// ```swift
/// let late = world.messages.hold(.requests(Accept.self, from: [0], to: [1]) { $0.ballot.number == 1 })
/// …                                           // S0's Accept of ballot 1 does not reach S1
/// late.release()                              // now it does
/// late.end()                                  // later messages are not affected
/// ```
/// If several rules match a message, the newest rule decides. A run without rules is not affected.
public final class MessageControl: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private unowned let network: Network
    private var rules: [MessageRule] = []
    private var watchers: [any MessageWatcher] = []

    init(network: Network) {
        self.network = network
    }

    /// Holds matching messages until the rule releases or drops them.
    @discardableResult
    public func hold(_ match: MessageMatch) -> MessageRule { add(match, .held) }

    /// Drops matching messages.
    @discardableResult
    public func drop(_ match: MessageMatch) -> MessageRule { add(match, .lost) }

    /// Delays matching messages by `duration`.
    @discardableResult
    public func delay(_ match: MessageMatch, by duration: Duration) -> MessageRule { add(match, .delayed(duration)) }

    /// Delivers `times` extra copies of each matching message, each with its own delay. A caller sees only the first
    /// reply to a call.
    @discardableResult
    public func `repeat`(_ match: MessageMatch, times: Int) -> MessageRule {
        network.checker?.check(times >= 0, "'times' is \(times), but must be at least 0.", in: #function)
        return add(match, .repeated(times))
    }

    /// Counts matching messages without affecting them.
    @discardableResult
    public func count(_ match: MessageMatch) -> MessageRule { add(match, nil) }

    /// Ends all rules and releases the messages that they hold.
    public func endAll() {
        for rule in rules where !rule.isOfKit { rule.end() }
    }

    /// Breaks the reference cycles through rules and watchers at the end of a run.
    func close() {
        rules = []
        watchers = []
        network.kitInterceptor = nil
        network.interceptor = nil
    }

    private func add(_ match: MessageMatch, _ fate: MessageFate?, call: StaticString = #function) -> MessageRule {
        network.checker?.check(machines: match.machines.flatMap { $0 ?? [] }.sortedUnspecialised(), in: call)
        let rule = MessageRule(match, fate)
        rules.append(rule)
        network.kitInterceptor = self
        return rule
    }

    /// Shows all later messages to a watcher.
    package func add(_ watcher: any MessageWatcher) {
        watchers.append(watcher)
        network.kitInterceptor = self
    }
}

/// Observes the messages of a run without affecting them.
package protocol MessageWatcher: AnyObject {
    func messageDidLeave(_ message: Message)
    func messageDidArrive(_ message: Message)
}

extension MessageControl: MessageInterceptor {
    /// Returns the decision of the newest rule that matches the message. Every matching rule counts the message.
    public func fate(of message: Message) -> MessageFate {
        for watcher in watchers { watcher.messageDidLeave(message) }
        rules.removeAll { $0.isOver }
        var fate: MessageFate?
        for rule in rules.reversed() where rule.match.isMet(by: message) { rule.meets(message, fate: &fate) }
        return fate ?? .delivered
    }

    /// Notifies observers that a message has arrived.
    public func messageDidArrive(_ message: Message) {
        for watcher in watchers { watcher.messageDidArrive(message) }
    }
}
