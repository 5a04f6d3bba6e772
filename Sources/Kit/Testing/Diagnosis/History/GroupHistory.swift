import SimulatedWorld

/// An entry of a group's log.
final class Entry {
    let index, term: Int
    /// The first server that had it, and since when.
    let server: ServerHistory
    let time: VirtualTime
    /// Nil if it could not be read.
    let command: Payload?
    var commitTime: VirtualTime?

    init(index: Int, term: Int, server: ServerHistory, time: VirtualTime, command: Payload?) {
        self.index = index
        self.term = term
        self.server = server
        self.time = time
        self.command = command
    }

    /// The entry that was committed at its index instead.
    var replacement: Entry? { commitTime == nil ? server.group.committed[index] : nil }
    var words: String { "entry \(index)" + (command.map { ": \($0.text)" } ?? "") }
    var place: String { "entry \(index)" + (server.group.number.map { " of group \($0)" } ?? "") }

    func fate(until end: VirtualTime) -> String {
        if let commitTime, commitTime <= end { return "committed at \(commitTime)" }
        guard let time = replacement?.commitTime, time <= end else { return "not committed by \(end)" }
        return "lost: another entry \(index) is committed at \(time)"
    }

    func isCommitted(by time: VirtualTime) -> Bool { commitTime.map { $0 <= time } == true }
}

/// The servers that share a log.
final class GroupHistory {
    var servers: [ServerHistory] = []
    /// In the order in which they were appended.
    private(set) var entries: [Entry] = []
    private(set) var committed: [Int: Entry] = [:]
    private var byIndex: [Int: [Entry]] = [:]
    private var commitIndex: Int = 0
    /// The indexes at which some server has a sample.
    var sampledIndexes: Set<Int> = []

    /// 100 for `S100.2`; nil if the group stores no shards.
    private(set) lazy var number: Int? = {
        guard let name = servers.first?.name, name.contains(".") else { return nil }
        return Int(name.dropFirst().prefix { $0 != "." })
    }()
    var name: String { number.map { "group \($0)" } ?? "the group" }

    func entry(at index: Int, term: Int) -> Entry? { byIndex[index]?.first { $0.term == term } }

    func add(_ entry: Entry) {
        entries.append(entry)
        byIndex[entry.index, default: []].append(entry)
    }

    func noteCommits(of server: ServerHistory, at time: VirtualTime) {
        while commitIndex < min(server.status.commitIndex, server.log.count) {
            commitIndex += 1
            committed[commitIndex] = entry(at: commitIndex, term: server.log[commitIndex - 1])
            committed[commitIndex]?.commitTime = time
        }
    }

    /// The running leader with the highest term.
    func leader(at time: VirtualTime) -> ServerHistory? {
        servers.filter { $0.status(at: time).isLeader }.max { $0.status(at: time).term < $1.status(at: time).term }
    }

    /// The statuses of whichever server was furthest in the log, which leaves out replays and lagging servers.
    private(set) lazy var frontier: [(time: VirtualTime, status: Status, server: ServerHistory)] = {
        let all = servers.flatMap { server in server.statuses.map { (time: $0, status: $1, server: server) } }
        return all.sorted { $0.time < $1.time }.reduce(into: []) { frontier, next in
            guard let last = frontier.last else { return frontier.append(next) }
            let continues: Bool = next.server === last.server && next.status.epoch == last.status.epoch
            if next.status.isRunning, continues || next.status.index > last.status.index { frontier.append(next) }
        }
    }()
}
