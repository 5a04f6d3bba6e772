/// A name for a part of a solution, which depends on its language. A sentence takes it with `\(word: .start)`.
package enum Word: String, CaseIterable, Sendable {
    case solution, start, snapshot, status, inspect, apply, save, disk, restore
    case task, suspension, globalVariable, maxRaftState, noLimit, nondeterminism

    /// The name for the solution that is being tested.
    package var text: String {
        ProgramTraits.current.words[self] ?? (TestedProgram.command == nil ? nil : inPrograms) ?? inSwift
    }

    private var inSwift: String {
        switch self {
        case .solution, .apply, .task, .maxRaftState: rawValue
        case .start, .status, .inspect: rawValue + "()"
        case .snapshot: "snapshot(upTo:state:)"
        case .save: "node.disk.save"
        case .disk: "node.disk"
        case .restore: "init"
        case .suspension: "await"
        case .globalVariable: "static or global variable"
        case .noLimit: "nil"
        case .nondeterminism:
            """
            SystemRandomNumberGenerator (Int.random without 'using: &node.random'), UUID(), real clocks on macOS, \
            static variables that keep state between runs
            """
        }
    }

    /// The protocol's name, if it has another than Swift.
    private var inPrograms: String? {
        switch self {
        case .solution: "program"
        case .inspect: "done"
        case .snapshot: "compact"
        case .save: "the effect save"
        case .disk: "the disk"
        case .restore: "a restart"
        case .noLimit: "null"
        case .nondeterminism:
            """
            random numbers that do not come from the events' seeds, a real clock, the order of a hash map or of its \
            keys in JSON, threads, and state that servers share or that outlasts a start
            """
        case .start, .status, .apply, .task, .suspension, .globalVariable, .maxRaftState: nil
        }
    }
}

extension DefaultStringInterpolation {
    package mutating func appendInterpolation(word: Word) { appendLiteral(word.text) }

    /// Words that apply only to the labs' interface in Swift.
    package mutating func appendInterpolation(inSwift text: String) {
        if TestedProgram.command == nil { appendLiteral(text) }
    }

    /// A further question, whether the solution reports `value`. It is left out if the tests read the state themselves.
    package mutating func appendInterpolation(askIfReported value: String) {
        if !Limitation.ownState.applies {
            appendLiteral(" Does \(word: .inspect) report \(value)?")
        }
    }
}
