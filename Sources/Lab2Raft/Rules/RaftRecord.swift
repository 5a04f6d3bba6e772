import LabKit
import RunRecord
import SimulatedWorld

/// Tells a record what changes in Raft servers, by the names of Figure 2.
final class RaftRecord {
    private let recorder: Recorder
    private let numbers: [Int]
    private let names: [String]
    private let disks: [SimulatedDisk]
    /// Each server as it was told last; nil after a crash.
    private var told: [RaftState?]
    /// The terms of each server's entries as they were told last, from index 1 on.
    private var logs: [[Int]]
    /// What each leader told last of the others.
    private var nextIndexes: [[Int]?]
    /// How often something must have been saved on each disk before it is looked at again.
    private var dueSaves: [Int]

    /// - Parameters:
    ///   - recorder: who writes it down.
    ///   - numbers: the numbers of the servers' machines.
    ///   - names: the servers' names.
    ///   - disks: their disks.
    init(_ recorder: Recorder, numbers: [Int], names: [String], disks: [SimulatedDisk]) {
        self.recorder = recorder
        self.numbers = numbers
        self.names = names
        self.disks = disks
        told = Array(repeating: nil, count: numbers.count)
        logs = Array(repeating: [], count: numbers.count)
        nextIndexes = Array(repeating: nil, count: numbers.count)
        dueSaves = Array(repeating: 0, count: numbers.count)
    }

    func serverDidCrash(_ server: Int) {
        (told[server], logs[server], nextIndexes[server], dueSaves[server]) = (nil, [], nil, 0)
    }

    /// Tells what has changed in a server, whose step is over.
    func look(at server: Int, _ state: RaftState, _ probe: RaftProbe) {
        look(at: server, state, logTerm: probe.logTerm)
        // It may change while nothing else does.
        let next = state.role == .leader ? probe.nextIndexes() : nil
        guard next != nextIndexes[server] else { return }
        nextIndexes[server] = next
        let others = zip(names, next ?? []).enumerated().filter { $0.offset != server }.map(\.element)
        let value = RecordValue.fields(others.map { ($0, .number($1)) })
        recorder.look(at: numbers[server], [("nextIndex", next == nil ? .none : value)])
    }

    private func look(at server: Int, _ state: RaftState, logTerm: (Int) -> Int?) {
        let before = told[server]
        guard state != before else { return }
        told[server] = state
        var variables: [(name: String, value: RecordValue)] = [
            ("role", .text(state.role.rawValue)), ("term", .number(state.term)),
            ("votedFor", .optional(state.votedFor.map { names.indices.contains($0) ? names[$0] : "\($0)" })),
        ]
        if before == nil || (before?.lastIndex, before?.lastTerm) != (state.lastIndex, state.lastTerm) {
            variables.append(("log", readLog(of: server, state, logTerm)))
        }
        variables += [
            ("commitIndex", .number(state.commitIndex)), ("snapshotIndex", .number(state.snapshotIndex)),
        ]
        if state.snapshotIndex != before?.snapshotIndex { dueSaves[server] = 0 }
        variables += sizeOnDisk(of: server)
        recorder.look(at: numbers[server], variables)
    }

    /// How many bytes Raft's state takes on a disk. To encode a long one takes time, so of that not every change is
    /// told, but always what a snapshot leaves of it.
    private func sizeOnDisk(of server: Int) -> [(name: String, value: RecordValue)] {
        let disk = disks[server]
        guard disk.saves >= dueSaves[server] else { return [] }
        let size = disk.size(of: \.raftState)
        dueSaves[server] = disk.saves + 1 + size / 200
        return [("stateSize", .number(size))]
    }

    /// What is new in a log, from the first entry on that was added, replaced or removed. An entry's index and term
    /// name all that stands before it; terms that only a snapshot knows are 0.
    private func readLog(of server: Int, _ state: RaftState, _ logTerm: (Int) -> Int?) -> RecordValue {
        let old = logs[server]
        var new: [Int] = []
        // A broken solution may report any index.
        var index = max(0, min(state.lastIndex, 1_000_000))
        while index > 0 {
            let term = index < state.snapshotIndex ? 0 : logTerm(index) ?? 0
            if index <= old.count, old[index - 1] == term || term == 0 { break }
            new.append(term)
            index -= 1
        }
        logs[server] = old.prefix(index) + new.reversed()
        return .fields([("from", .number(index + 1)), ("terms", .list(new.reversed().map(RecordValue.number)))])
    }
}

extension Recorder {
    /// A test has handed a command to a server.
    package func didSubmit(_ command: String, to server: String, _ submission: Submission) {
        let tester = MachineNames.tester
        let isLong = command.utf8.count > 48
        let value = isLong ? "\(command.prefix(24))… (\(command.utf8.count) bytes)" : command
        let operation = operationDidBegin(
            on: tester, [("op", .text("start")), ("at", .text(server)), ("value", .text(value))])
        let place = "index \(submission.index), term \(submission.term)"
        operationDidEnd(operation, on: tester, output: .text(submission.isLeader ? place : "not the leader"))
    }
}

extension ApplyMessage {
    /// The index of the command, or the last that the snapshot stands for.
    package var index: Int {
        switch self {
        case .command(let index, _, _), .snapshot(let index, _, _): index
        }
    }
}
