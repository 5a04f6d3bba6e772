import LabKit

/// The replicated state machine: the keys and values, and which commands have been executed.
struct Store: Codable, Sendable {
    /// The state that detects one client's duplicate commands, as in RIFL.
    private struct Session: Codable {
        /// The client has acknowledged the results of all commands with a lower sequence number.
        var firstIncomplete = 1
        /// The results of executed commands that are not yet acknowledged, by sequence number.
        var results: [Int: String] = [:]
    }

    /// The keys and their values.
    private(set) var values: [String: String] = [:]
    private var sessions: [UInt64: Session] = [:]
    /// The view of the last executed marker. It is stored here so that snapshots include it.
    var view = View.none
    /// The members of that view.
    var members: [Int] = []

    /// The number of stored results.
    var resultCount: Int { sessions.values.reduce(0) { $0 + $1.results.count } }

    /// Whether a command has been executed, and with which result.
    func outcome(of id: CommandID) -> CommandOutcome {
        guard let session = sessions[id.client] else { return .unknown }
        if id.sequence < session.firstIncomplete { return .executed(result: nil) }
        return session.results[id.sequence].map { .executed(result: $0) } ?? .unknown
    }

    /// The result that a command would have now. It changes no state, because the command may never be committed.
    func result(of command: CurpCommand) -> String {
        switch command.operation {
        case .get, .compareAndSwap: values[command.key] ?? ""
        case .put, .append, .delete: ""
        }
    }

    /// Executes a committed command.
    /// - Returns: its result.
    mutating func execute(_ command: CurpCommand) -> String {
        if case .executed(let result) = outcome(of: command.id) { return result ?? "" }
        let result = result(of: command)
        var session = sessions[command.id.client] ?? Session()
        let first = max(session.firstIncomplete, command.firstIncomplete)
        session.results[command.id.sequence] = result
        sessions[command.id.client] = Session(
            firstIncomplete: first, results: session.results.filter { $0.key >= first })
        switch command.operation {
        case .get: break
        case .put(let value): values[command.key] = value
        case .append(let text): values[command.key, default: ""] += text
        case .delete: values[command.key] = nil
        case .compareAndSwap(let old, let new): if result == old { values[command.key] = new }
        }
        return result
    }
}
