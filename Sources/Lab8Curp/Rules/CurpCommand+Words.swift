import SimulatedWorld
import LabKit
import RunRecord

extension CurpCommand: OneLineConvertible {
    /// For example `append 'x' to 'k'`.
    @_optimize(none)
    public var oneLine: String {
        switch operation {
        case .get: "get '\(key)'"
        case .put(let value): "put \(quoted(value)) at '\(key)'"
        case .append(let text): "append \(quoted(text)) to '\(key)'"
        case .delete: "delete '\(key)'"
        case .compareAndSwap(let old, let new):
            "replace \(quoted(old)) by \(quoted(new)) at '\(key)'"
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
    @_optimize(none)
    package var variables: [(name: String, value: RecordValue)] {
        [
            ("view", .text(view == .none ? "none" : "(term \(view.term), membership \(view.membership))")),
            ("frozenFor", .number(frozenFor)), ("record", .list(commands.map { .text($0.oneLine) })),
            ("executed", .number(lastApplied)),
        ]
    }
}

private func quoted(_ text: String) -> String { oneLine(bytes: Array(text.utf8)) }
