/// The messages and operations that a finding rests on, by their numbers in the run's record. A report always shows
/// them.
package struct RecordedEvidence: Sendable, Equatable {
    package fileprivate(set) var messages: [Int] = []
    package fileprivate(set) var operations: [Int] = []
}

extension LabFailure {
    /// The same failure with more evidence. Name only a few items, because each adds several lines to the report.
    /// - Parameter operations: numbers from `Recorder.operationDidBegin`, which are nil in a run without a record.
    package func showing(messages: [Int] = [], operations: [Int?] = []) -> LabFailure {
        var failure: LabFailure = self
        failure.evidence.messages = (evidence.messages + messages).uniqued()
        failure.evidence.operations = (evidence.operations + operations.compactMap(\.self)).uniqued()
        return failure
    }
}

/// A message of a recorded run, as a check needs it to choose its evidence.
package struct SentMessage {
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
    /// Up to three of the largest messages in the latest bytes of traffic.
    package func largestMessages(inLast bytes: Int) -> [Int] {
        var remaining: Int = bytes
        let latest: [SentMessage] = sent.reversed().prefix { message in
            defer { remaining -= message.bytes }
            return remaining > 0
        }
        let largest: Int = latest.map(\.bytes).max() ?? 0
        return latest.filter { 2 * $0.bytes >= largest }.sorted { ($0.bytes, $0.number) > ($1.bytes, $1.number) }
            .prefix(3).map(\.number)
    }
}
