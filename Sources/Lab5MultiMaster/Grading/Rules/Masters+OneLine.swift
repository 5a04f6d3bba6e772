import Harness
import LabKit

extension Slot: OneLineConvertible {
    /// For example `c2`.
    package var oneLine: String { description }
}

extension Frontier: OneLineConvertible {
    /// For example `a3 b0 c1`.
    package var oneLine: String { description }
}

extension SlotValue: OneLineConvertible {
    /// For example `'x = 1' after a3 b0 c1`.
    package var oneLine: String { "\(write?.oneLine ?? "nothing") after \(dependencies)" }
}

extension Write: OneLineConvertible {
    /// For example `'x = 1'`. Where a test gives many writes the same value, their numbers tell them apart.
    package var oneLine: String {
        if key == "paired" { return "'warm-up write \(id.sequence)'" }
        return "'\(key) \(isAppend ? "+=" : "=") \(value)\(value == "." ? " (write \(id.sequence))" : "")'"
    }
}

extension Ballot {
    /// For example `(3, 2)`.
    public var words: String { "(\(number), \(proposer))" }
}
