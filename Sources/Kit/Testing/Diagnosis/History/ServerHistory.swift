import SimulatedWorld

/// What a server has reported about itself.
struct Status: Equatable {
    var isRunning: Bool = false
    var isLeader: Bool = false
    var term: Int = 0
    var lastIndex: Int = 0
    var commitIndex: Int = 0
    var snapshotIndex: Int = 0
    var configuration: Int?
    var serves: [Int]?
    /// Counts the times that the service's state was replaced, by a restart or by the leader's snapshot.
    var epoch: Int = 0
    var incarnation: Int = 0

    /// The last entry that an idle service has applied.
    var index: Int { max(commitIndex, snapshotIndex) }

    func isServing(_ shard: Int) -> Bool { serves?.contains(shard) == true }
}

/// A server's variables at a moment when none of its tasks was ready to run.
final class Sample {
    let server: ServerHistory
    let time: VirtualTime
    let status: Status
    let state: Value
    /// When the server reached this index.
    let since: VirtualTime

    init(of server: ServerHistory, at time: VirtualTime, state: Value) {
        self.server = server
        self.time = time
        self.state = state
        status = server.status
        since = server.indexSince
    }

    var index: Int { status.index }

    /// Whether the server has only applied entries, if anything, since an earlier sample.
    func continues(_ earlier: Sample) -> Bool { server === earlier.server && status.epoch == earlier.status.epoch }
}

/// The change from one sample of a server to its next.
final class Transition {
    let from, to: Sample
    private(set) lazy var changes: [Change] = from.state.changes(to: to.state)

    init(from: Sample, to: Sample) {
        self.from = from
        self.to = to
    }

    /// The indexes of the entries that the server applied.
    var indexes: Range<Int> { to.continues(from) && from.index < to.index ? from.index + 1..<to.index + 1 : 0..<0 }
    var isOfFollower: Bool { !from.status.isLeader && !to.status.isLeader }
    var entries: [Entry] { indexes.compactMap { to.server.group.committed[$0] } }
}

/// One server, through all its restarts.
final class ServerHistory {
    let machine: Int
    let name: String
    unowned let group: GroupHistory
    var status: Status = Status()
    /// The terms of its entries, from index 1.
    var log: [Int] = []
    /// Its status at the end of each instant that changed it.
    private(set) var statuses: [(time: VirtualTime, status: Status)] = []
    private(set) var indexSince: VirtualTime = .zero
    var samples: [Sample] = []

    init(machine: Int, name: String, group: GroupHistory) {
        self.machine = machine
        self.name = name
        self.group = group
    }

    func instantDidEnd(at time: VirtualTime) {
        let last: Status = statuses.last?.status ?? Status()
        guard status != last else { return }
        if (status.index, status.epoch) != (last.index, last.epoch) { indexSince = time }
        statuses.append((time, status))
    }

    func status(at time: VirtualTime) -> Status {
        var range: Range<Int> = statuses.indices
        while !range.isEmpty {
            let middle: Int = range.lowerBound + range.count / 2
            range = statuses[middle].time <= time ? middle + 1..<range.upperBound : range.lowerBound..<middle
        }
        return range.lowerBound == 0 ? Status() : statuses[range.lowerBound - 1].status
    }

    /// Its latest variables; nil if it has applied entries or crashed since they were read.
    func sample(at time: VirtualTime) -> Sample? {
        let now: Status = status(at: time)
        guard now.isRunning, let last = samples.last(where: { $0.time <= time }) else { return nil }
        return (last.index, last.status.epoch) == (now.index, now.epoch) ? last : nil
    }

    /// Its restarts, and the snapshots that it received.
    var restorations: [(time: VirtualTime, status: Status, words: String)] {
        zip(statuses, statuses.dropFirst()).compactMap { old, new in
            guard new.status.isRunning, new.status.epoch != old.status.epoch else { return nil }
            let snapshot: String = "snapshot of index \(new.status.snapshotIndex)"
            let restart: String = new.status.snapshotIndex > 0 ? "restarts from its \(snapshot)" : "restarts"
            let isRestart: Bool = new.status.incarnation != old.status.incarnation
            return (new.time, new.status, "\(name) \(isRestart ? restart : "installs a \(snapshot)")")
        }
    }
}
