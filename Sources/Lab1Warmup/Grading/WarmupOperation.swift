import Harness

/// One call of a clerk's method, and what has happened to it so far.
final class WarmupOperation: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// How far the latest request has come.
    enum Stage { case unsent, requestSent, requestArrived, replySent, replyArrived }

    /// The client's name and the number of its machine.
    let client: (name: String, machine: Int)
    let key: String
    /// What it appends; nil for a get.
    let letter: Character?
    /// The letters of the appends to its key that had returned when it began.
    let predecessors: [Character]
    /// Its number in the run's record, if there is one.
    var recordNumber: Int?
    var hasReturned: Bool = false
    var stage: Stage = .unsent
    /// Whether its clerk ran another operation at the same time. Its messages cannot be identified then.
    var sharedItsClerk: Bool = false
    /// Whether the server crashed after it began.
    var sawCrash: Bool = false
    /// How often the server's value had its letter at the last step.
    var executions: Int = 0
    /// Whether the server's value has ever had its letter.
    var wasExecuted: Bool = false
    /// How many requests its clerk sent while this was its only operation.
    var requests: Int = 0
    /// What happened, one line for each event, for the report.
    private var story: [(time: VirtualTime, event: String)] = []

    init(client: (name: String, machine: Int), key: String, letter: Character?, predecessors: [Character]) {
        (self.client, self.key, self.letter, self.predecessors) = (client, key, letter, predecessors)
    }

    /// The call as it would be written in Swift.
    var call: String { letter.map { "append(\(oneLine(key)), \"\($0)\")" } ?? "get(\(oneLine(key)))" }

    func record(_ event: String, at time: VirtualTime) {
        story.append((time, event))
    }

    /// Records a change of the server's value. It is seen when the step ends, but it came before that step's reply.
    func recordChange(_ event: String, at time: VirtualTime) {
        let hasJustReplied = stage == .replySent && story.last?.time == time
        story.insert((time, event), at: story.count - (hasJustReplied ? 1 : 0))
    }

    /// The story with a heading. A long one keeps its two ends.
    var picture: [String] {
        let story = story.map { "  \($0.time)  \($0.event)" }
        let lines = story.count > 12 ? story.prefix(6) + ["  ..."] + story.suffix(5) : story[...]
        return ["What happened to this \(letter == nil ? "get" : "append"):"] + lines
    }
}
