import SimulatedWorld
import LabKit
import RunRecord

extension CurpCommand: OneLineConvertible {
    /// For example `append 'x' to 'k'`.
    public var oneLine: String {
        switch operation {
        case .get: "get '\(key)'"
        case .put(let value): "put \(SimulatedWorld.oneLine(bytes: Array(value.utf8))) at '\(key)'"
        case .append(let text): "append \(SimulatedWorld.oneLine(bytes: Array(text.utf8))) to '\(key)'"
        case .delete: "delete '\(key)'"
        case .compareAndSwap(let old, let new):
            "replace \(SimulatedWorld.oneLine(bytes: Array(old.utf8))) by \(SimulatedWorld.oneLine(bytes: Array(new.utf8))) at "
                + "'\(key)'"
        }
    }
}

extension View: OneLineConvertible {
    /// For example `the view of term 3`.
    public var oneLine: String {
        if self == .none { return "no view" }
        return "the view of term \(term)\(membership == 0 ? "" : " and the members of index \(membership)")"
    }
}

extension CurpState {
    /// The state as variables of a run's record.
    package var variables: [(name: String, value: RecordValue)] {
        [
            ("view", .text(view == .none ? "none" : "(term \(view.term), membership \(view.membership))")),
            ("frozenFor", .number(frozenFor)), ("record", .list(commands.map { .text($0.oneLine) })),
            ("executed", .number(lastApplied)),
        ]
    }
}
