import Harness
import LabKit

extension Ballot: OneLineConvertible {
    /// For example `(3, 2)`.
    public var oneLine: String { "(\(number), \(proposer))" }
}

extension Instance: OneLineConvertible {
    /// For example `version 2 of 'x'`.
    public var oneLine: String { "version \(version) of '\(key)'" }
}

extension PaxosValue: OneLineConvertible {
    /// The text of the value.
    public var oneLine: String { Harness.oneLine(content) }
}
