import Harness

/// One call of a clerk's method, and what has happened to it so far.
final class WarmupOperation: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The progress of the latest request.
    enum Stage { case unsent, requestSent, requestArrived, replySent, replyArrived }

    /// The client's name and the number of its machine.
    let client: (name: String, machine: Int)
    let key: String
    /// The letter to append; nil for a get.
    let letter: Character?
    /// The letters of the appends to the same key that returned before this operation began.
    let predecessors: [Character]
    /// The operation's ID in the run's record; nil if the run is not recorded.
    var recordNumber: Int?
    var hasReturned: Bool = false
    var stage: Stage = .unsent
    /// Whether the clerk ran another operation concurrently, so that messages cannot be attributed to this one.
    var sharedItsClerk: Bool = false
    /// Whether the server has crashed since the operation began.
    var sawCrash: Bool = false
    /// Whether the server has crashed after it executed the append.
    var sawCrashAfterExecution: Bool = false
    /// How many times `letter` occurred in the server's value after the last step.
    var executions: Int = 0
    /// Whether the server's value has ever contained `letter`.
    var wasExecuted: Bool = false
    /// How many requests its clerk sent while this was its only operation.
    var requests: Int = 0
    /// The operation's events, for the report.
    private var events: [(time: VirtualTime, event: String)] = []

    init(client: (name: String, machine: Int), key: String, letter: Character?, predecessors: [Character]) {
        self.client = client
        self.key = key
        self.letter = letter
        self.predecessors = predecessors
    }

    /// The call as it would be written in Swift.
    var call: String { letter.map { "append(\(oneLine(key)), \"\($0)\")" } ?? "get(\(oneLine(key)))" }

    func record(_ event: String, at time: VirtualTime) {
        events.append((time, event))
    }

    /// Records a change of the server's value. The monitor notices it only after the step, so it is inserted before any
    /// reply from that step.
    func recordChange(_ event: String, at time: VirtualTime) {
        let hasJustReplied = stage == .replySent && events.last?.time == time
        events.insert((time, event), at: events.count - (hasJustReplied ? 1 : 0))
    }

    /// The operation's events under a heading. The middle of a long list is omitted.
    var picture: [String] {
        let events = events.map { "  \($0.time)  \($0.event)" }
        let lines = events.count > 12 ? events.prefix(6) + ["  ..."] + events.suffix(5) : events[...]
        return ["What happened to this \(letter == nil ? "get" : "append"):"] + lines
    }
}
