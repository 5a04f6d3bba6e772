/// The messages and operations that demonstrate a failure, by their IDs in the run's record. A report always shows
/// them.
package struct RecordedEvidence: Sendable, Equatable {
    package fileprivate(set) var messages: [Int] = []
    package fileprivate(set) var operations: [Int] = []
    /// The keys, values, instances, slots or files that the failure is about, as the record writes them.
    package fileprivate(set) var subjects: [String] = []
    /// A server that gave a named one its data. The report shows its variables too.
    package var supplier: Int?
    /// For an invariant that a step has violated, that step's `CauseTracker.cause`.
    package internal(set) var cause: Int?
}

extension LabFailure {
    /// The same failure with its subjects, the most specific first. They decide which events its report shows.
    @_optimize(none)
    package func about(_ subjects: [String?]) -> LabFailure {
        var failure: LabFailure = self
        failure.evidence.subjects = (evidence.subjects + subjects.compactMap(\.self)).uniqued()
        return failure
    }

    /// The same failure with more evidence. Name only a few items, because each adds several lines to the report.
    /// - Parameter operations: numbers from `Recorder.operationDidBegin`, which are nil in a run without a record.
    @_optimize(none)
    package func showing(messages: [Int] = [], operations: [Int?] = []) -> LabFailure {
        var failure: LabFailure = self
        failure.evidence.messages = (evidence.messages + messages).uniqued()
        failure.evidence.operations = (evidence.operations + operations.compactMap(\.self)).uniqued()
        return failure
    }
}

/// A summary of a recorded message. Checks use it to select their evidence.
package struct SentMessage: Sendable {
    package let number: Int
    /// The request that it answers; nil for a request.
    package let request: Int?
    package let sender: Int
    package let receiver: Int
    package let method: String
    package let bytes: Int
    package let time: VirtualTime
}

extension Recorder {
    /// Up to three of the largest messages among the last `bytes` bytes sent.
    @_optimize(none)
    package func largestMessages(inLast bytes: Int) -> [Int] {
        var remaining: Int = bytes
        let latest: [SentMessage] = sent.reversed().prefix { message in
            defer { remaining -= message.bytes }
            return remaining > 0
        }
        let largest: Int = latest.map(\.bytes).max() ?? 0
        return latest.filter { 2 * $0.bytes >= largest }.sortedUnspecialised {
            ($0.bytes, $0.number) > ($1.bytes, $1.number)
        }
        .prefix(3).map(\.number)
    }
}
