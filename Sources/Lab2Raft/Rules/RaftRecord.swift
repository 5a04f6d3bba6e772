import LabKit
import RunRecord
import SimulatedWorld

/// Writes the changes of Raft servers to a run's record, under the names of Figure 2.
final class RaftRecord {
    private let recorder: Recorder
    private let numbers: [Int]
    private let names: [String]
    private let disks: [SimulatedDisk]
    /// Each server's last recorded state; nil after a crash.
    private var recorded: [RaftState?]
    /// Each server's last recorded log terms, starting at index 1.
    private var logs: [[Int]]
    /// Each leader's last recorded `nextIndex`.
    private var nextIndexes: [[Int]?]
    /// The number of saves after which each disk's size is recorded again.
    private var dueSaves: [Int]
    var didRecord: ((_ server: Int, RaftState, _ log: [Int]) -> Void)?

    /// - Parameter numbers: the servers' machine numbers.
    init(_ recorder: Recorder, numbers: [Int], names: [String], disks: [SimulatedDisk]) {
        self.recorder = recorder
        self.numbers = numbers
        self.names = names
        self.disks = disks
        recorded = Array(repeating: nil, count: numbers.count)
        logs = Array(repeating: [], count: numbers.count)
        nextIndexes = Array(repeating: nil, count: numbers.count)
        dueSaves = Array(repeating: 0, count: numbers.count)
    }

    func serverDidCrash(_ server: Int) {
        recorded[server] = nil
        logs[server] = []
        nextIndexes[server] = nil
        dueSaves[server] = 0
    }

    /// Records what a step has changed on a server.
    /// - Parameter isHandling: whether it began to handle a request, which can change the log and nothing else.
    func look(at server: Int, _ state: RaftState, _ probe: RaftProbe, isHandling: Bool) {
        if isHandling || state != recorded[server] { look(at: server, state, logTerm: probe.logTerm) }
        // `nextIndex` can change while the rest of the state does not.
        let next = state.role == .leader ? probe.nextIndexes() : nil
        guard next != nextIndexes[server] else { return }
        nextIndexes[server] = next
        let others = zip(names, next ?? []).enumerated().filter { $0.offset != server }.map(\.element)
        let value = RecordValue.fields(others.map { ($0, .number($1)) })
        recorder.look(at: numbers[server], [("nextIndex", next == nil ? .none : value)])
    }

    private func look(at server: Int, _ state: RaftState, logTerm: (Int) -> Int?) {
        let before = recorded[server]
        let overwritten: Int? = before.flatMap { firstOverwrittenIndex(of: server, from: $0, to: state, logTerm) }
        guard state != before || overwritten != nil else { return }
        if let overwritten { logs[server].removeSubrange((overwritten - 1)...) }
        recorded[server] = state
        var variables: [(name: String, value: RecordValue)] = [
            ("role", .text(state.role.rawValue)), ("term", .number(state.term)),
            ("votedFor", .optional(state.votedFor.map { names.indices.contains($0) ? names[$0] : "\($0)" })),
        ]
        if overwritten != nil || (before?.lastIndex, before?.lastTerm) != (state.lastIndex, state.lastTerm) {
            variables.append(("log", readLog(of: server, state, logTerm)))
        }
        variables += [
            ("commitIndex", .number(state.commitIndex)), ("snapshotIndex", .number(state.snapshotIndex)),
        ]
        if state.snapshotIndex != before?.snapshotIndex { dueSaves[server] = 0 }
        variables += sizeOnDisk(of: server)
        recorder.look(at: numbers[server], variables)
        guard let didRecord else { return }
        // The record keeps the term that an entry had, but a faulty snapshot can store another.
        var terms: [Int] = logs[server]
        if state.snapshotIndex > 0, state.snapshotIndex <= terms.count, let term = logTerm(state.snapshotIndex) {
            terms[state.snapshotIndex - 1] = term
        }
        didRecord(server, state, terms)
    }

    /// A faulty follower can replace an entry in the middle of its log. Only the first uncommitted entries are read,
    /// so that recording stays linear.
    @_optimize(none)
    private func firstOverwrittenIndex(
        of server: Int, from before: RaftState, to state: RaftState, _ logTerm: (Int) -> Int?
    ) -> Int? {
        guard state.role != .leader else { return nil }
        var index: Int = max(1, before.commitIndex, state.snapshotIndex)
        let end: Int = min(logs[server].count, state.lastIndex, min(index, logs[server].count) + 128)
        while index <= end {
            if let term = logTerm(index), term != logs[server][index - 1] { return index }
            index += 1
        }
        return nil
    }

    /// The size of Raft's state on a disk. Encoding a large state is slow, so its size is recorded less often, but
    /// always after a snapshot.
    private func sizeOnDisk(of server: Int) -> [(name: String, value: RecordValue)] {
        let disk = disks[server]
        guard disk.saves >= dueSaves[server] else { return [] }
        let size = disk.size(of: \.raftState)
        dueSaves[server] = disk.saves + 1 + size / 200
        return [("stateSize", .number(size))]
    }

    /// The log's terms, from the first entry that was added, replaced or removed. Entries in a snapshot have the term
    /// 0.
    private func readLog(of server: Int, _ state: RaftState, _ logTerm: (Int) -> Int?) -> RecordValue {
        var new: [Int] = []
        // A broken solution may report any index.
        var index: Int = (0...1_000_000).contains(state.lastIndex) ? state.lastIndex : 0
        while index > 0 {
            let term = index < state.snapshotIndex ? 0 : logTerm(index) ?? 0
            if index <= logs[server].count, logs[server][index - 1] == term || term == 0 { break }
            new.append(term)
            index -= 1
        }
        logs[server].replaceSubrange(index..., with: new.reversed())
        return .fields([("from", .number(index + 1)), ("terms", .list(new.reversed().map(RecordValue.number)))])
    }
}

extension Recorder {
    /// Records that the test calls `start`.
    /// - Returns: the number of that operation.
    package func willSubmit(_ command: String, to server: String) -> Int {
        let isLong = command.utf8.count > 48
        let value = isLong ? "\(command.prefix(24))… (\(command.utf8.count) bytes)" : command
        return operationDidBegin(
            on: MachineNames.tester, [("op", .text("start")), ("at", .text(server)), ("value", .text(value))])
    }

    package func didSubmit(_ operation: Int, _ submission: Submission) {
        let place = "index \(submission.index), term \(submission.term)"
        operationDidEnd(
            operation, on: MachineNames.tester, output: .text(submission.isLeader ? place : "not the leader"))
    }
}

extension ApplyMessage {
    /// The index of the command, or the last index that the snapshot covers.
    package var index: Int {
        switch self {
        case .command(let index, _, _), .snapshot(let index, _, _): index
        }
    }
}
