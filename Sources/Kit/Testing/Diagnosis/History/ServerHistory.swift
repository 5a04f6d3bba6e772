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
    /// What the labs define as replicated in the result of `inspect()`.
    static let replicated: [[String]] =
        [".serves", ".configuration", ".configurations", ".duplicateTableEntries"].map { [StateReader.inspection, $0] }

    var server: ServerHistory
    let time: VirtualTime
    let status: Status
    var state: Value
    /// When the server reached this index.
    let since: VirtualTime
    let instant: Int
    /// Whether the run ended in the middle of this instant.
    let isInterrupted: Bool

    init(of server: ServerHistory, at time: VirtualTime, state: Value, isInterrupted: Bool) {
        self.isInterrupted = isInterrupted
        instant = server.instant
        self.server = server
        self.time = time
        self.state = state
        status = server.status
        since = server.indexSince
    }

    var index: Int { status.index }
    var words: String { "\(server.name)\(status.isLeader ? " (leader)" : "") at \(time)" }

    func change(of path: [String], to other: Sample) -> Change? {
        let change: Change = Change(path: path, old: state[path], new: other.state[path])
        return change.old?.fingerprint == change.new?.fingerprint ? nil : change
    }

    /// Whether the server has only applied entries, if anything, since an earlier sample.
    func continues(_ earlier: Sample) -> Bool { server === earlier.server && status.epoch == earlier.status.epoch }
}

/// The change from one sample of a server to its next.
final class Transition {
    let from, to: Sample
    lazy var changes: [Change] = from.state.changes(to: to.state)

    init(from: Sample, to: Sample) {
        self.from = from
        self.to = to
    }

    /// The indexes of the entries that the server applied.
    var indexes: Range<Int> { to.continues(from) && from.index < to.index ? from.index + 1..<to.index + 1 : 0..<0 }
    var isOfFollower: Bool { !from.status.isLeader && !to.status.isLeader }
    var entries: [Entry] { indexes.compactMap { to.server.group.committed[$0] } }
    var isRestoration: Bool { !to.continues(from) }
    /// Whether all its changes happened at one instant.
    var isExact: Bool { to.instant <= from.instant + 1 }
    var words: String { indexes.count == 1 ? "entry \(to.index)" : "entries \(indexes.lowerBound) to \(to.index)" }

    func change(of path: [String]) -> Change? { from.change(of: path, to: to) }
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
    /// Counts the instants at which it has acted.
    private(set) var instant: Int = 0
    private(set) var commitInstants: [Int] = []
    var samples: [Sample] = []
    var steps: [Transition] = []

    init(machine: Int, name: String, group: GroupHistory) {
        self.machine = machine
        self.name = name
        self.group = group
    }

    func instantDidEnd(at time: VirtualTime) {
        if status.isRunning { instant += 1 }
        let last: Status = statuses.last?.status ?? Status()
        guard status != last else { return }
        if (status.index, status.epoch) != (last.index, last.epoch) {
            indexSince = time
            commitInstants.append(instant)
        }
        statuses.append((time, status))
    }

    func status(at time: VirtualTime) -> Status {
        let next: Int = statuses.suffix { $0.time > time }.startIndex
        return next == 0 ? Status() : statuses[next - 1].status
    }

    /// The last step that changed a value, or whether the server serves a shard.
    func lastChange(of path: [String]?, shard: Int? = nil, until end: VirtualTime) -> Transition? {
        steps.last { step in
            step.from.time < end && (step.to.time <= end || !step.isExact)
                && (path.flatMap(step.change) != nil
                    || shard.map(step.from.status.isServing) != shard.map(step.to.status.isServing))
        }
    }

    /// Nil unless the server took that snapshot itself.
    func time(ofSnapshot index: Int) -> VirtualTime? {
        guard let first = statuses.firstIndex(where: { $0.status.snapshotIndex == index }), first > 0 else {
            return nil
        }
        return statuses[first - 1].status.epoch == statuses[first].status.epoch ? statuses[first].time : nil
    }

    /// Its restarts, and the snapshots that it received.
    var restorations: [(time: VirtualTime, words: String)] {
        zip(statuses, statuses.dropFirst()).compactMap { old, new in
            guard new.status.isRunning, new.status.epoch != old.status.epoch else { return nil }
            let snapshot: String = "snapshot of index \(new.status.snapshotIndex)"
            let restart: String = new.status.snapshotIndex > 0 ? "restarts from its \(snapshot)" : "restarts"
            let isRestart: Bool = new.status.incarnation != old.status.incarnation
            return (new.time, isRestart ? restart : "installs a \(snapshot)")
        }
    }
}
