import LabKit

struct Item: Codable, Sendable { var term: Int; var data: [UInt8] = []; var members: Membership? }
struct RequestVote: RPC {
    var term, candidate, lastIndex, lastTerm: Int; var wanted: Bool
    struct Reply: Codable, Sendable { var term: Int; var granted: Bool }
}
struct AppendEntries: RPC {
    var term, leader, prevIndex, prevTerm: Int; var entries: [Item]; var commit: Int
    struct Reply: Codable, Sendable { var term: Int; var success = false; var conflictIndex = 0; var conflictTerm = 0 }
}
struct InstallSnapshot: RPC {
    var term, leader, index, indexTerm: Int; var members: MembershipEntry; var data: [UInt8]
    struct Reply: Codable, Sendable { var term: Int }
}
/// items[0] stands for the entry at `base`, the last one that the snapshot replaced.
struct Log: Codable, Sendable {
    var base = 0, items = [Item(term: 0)]
    /// The memberships among the items, in order.
    var changes: [MembershipEntry] = [], atBase: MembershipEntry?
    var last: Int { base + items.count - 1 }
    subscript(i: Int) -> Item { items[i - base] }
    func from(_ i: Int) -> [Item] { Array(items[(i - base)...]) }
    func first(ofTerm t: Int) -> Int? { items.firstIndex { $0.term == t }.map { $0 + base } }
    mutating func replace(from i: Int, with new: ArraySlice<Item>) {
        items.replaceSubrange((i - base)..., with: new)
        changes.removeAll { $0.index >= i }
        for (k, item) in new.enumerated() {
            if let m = item.members { changes.append(.init(index: i + k, membership: m)) }
        }
    }
    mutating func cut(at i: Int, term: Int, members: MembershipEntry) {
        items = [Item(term: term)] + (i <= last && self[i].term == term ? from(i + 1) : [])
        base = i
        changes.removeAll { [last] in $0.index <= i || $0.index > last }
        atBase = members
    }
}
struct Stored: Codable, Sendable { var term: Int; var vote: Int?; var log: Log }

/// A Raft server.
public actor Raft: RaftPeer {
    /// The machine that this runs on.
    public nonisolated let node: Node
    let peers: [Peer], me: Int, apply: Apply
    var role = Role.follower, term = 0, vote: Int?, log = Log()
    var commit = 0, applied = 0, next: [Int] = [], match: [Int] = []
    var lease = Duration.zero, successor: Int?
    var reads = Reads(), promisedUntil: NodeClock.Instant
    static let shortest = Duration.milliseconds(300)
    /// The leader of this term, if it is known.
    public internal(set) var leader: Int?
    var last: Int { log.last }
    var others: [Int] { current.membership.servers.filter { $0 != me } }
    var initial: MembershipEntry, removals: [Int: Int] = [:]
    let applyWake = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    /// Creates a server, or restarts one from its disk.
    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        (self.node, self.peers, self.me, self.apply) = (node, peers, me, apply)
        promisedUntil = node.clock.now + Self.shortest
        initial = .init(index: 0, membership: Membership(voters: .majority(Array(peers.indices))))
        if let s = node.disk.load(Stored.self) { term = s.term; vote = s.vote; log = s.log }
        commit = log.base
        applyWake.continuation.yield()
    }
    func save() { node.disk.save(Stored(term: term, vote: vote, log: log)) }
    func nap(_ ms: Int) async throws { try await node.clock.sleep(for: .milliseconds(ms)) }
    /// The term, and whether this server leads.
    public func status() -> (term: Int, isLeader: Bool) { (term, role == .leader) }
    /// The state that the tests check.
    public func inspect() -> RaftState {
        .init(
            role: role, term: term, votedFor: vote, lastIndex: last, lastTerm: log[last].term, commitIndex: commit,
            snapshotIndex: log.base)
    }
    /// The term of an entry, or nil if the log lacks it.
    public func logTerm(at i: Int) -> Int? { i >= log.base && i <= last ? log[i].term : nil }
    func merge(_ a: AppendEntries) -> Bool {
        for (k, e) in a.entries.enumerated()
        where a.prevIndex + 1 + k > log.base && logTerm(at: a.prevIndex + 1 + k) != e.term {
            log.replace(from: a.prevIndex + 1 + k, with: a.entries[k...]); return true
        }
        return false
    }
    func request(from n: Int) -> AppendEntries {
        .init(term: term, leader: me, prevIndex: n - 1, prevTerm: log[n - 1].term, entries: log.from(n), commit: commit)
    }

    // After dynasty919/6.824-2020: one role loop that selects on two signal channels and a timer.
    var timeout = 0, poked = false, selecting: Task<Void, Error>?
    func redraw() { timeout = Int.random(in: 300..<500, using: &node.random) }
    func poke() { poked = true; selecting?.cancel() }
    func follow(_ t: Int) { term = t; vote = nil; leader = nil; role = .follower; redraw(); save(); endLeadership() }
    /// Runs until the server crashes.
    public func run() async throws {
        redraw()
        node.serve(RequestVote.self) { await self.onVote($0) }
        node.serve(AppendEntries.self) { await self.onAppend($0) }
        node.serve(TimeoutNow.self) { await self.onTimeoutNow($0) }
        node.serve(InstallSnapshot.self) { await self.onSnapshot($0) }
        Task {
            for await _ in applyWake.stream {
                while applied < commit {
                    if applied < log.base {
                        applied = log.base
                        await apply(.snapshot(index: applied, term: log[applied].term, bytes: node.disk.snapshot))
                        continue
                    }
                    applied += 1;
                    await apply(.command(index: applied, term: log[applied].term, bytes: log[applied].data))
                }
            }
        }
        while true {
            if role == .leader { broadcast(); try await nap(100); continue }
            if !poked { selecting = Task { [timeout] in try await nap(timeout) }; _ = await selecting?.result }
            try Task.checkCancellation()
            if poked { poked = false } else if mayCampaign { campaign() }
        }
    }
    var votes: Set<Int> = []
    func campaign(wanted: Bool = false) {
        term += 1; vote = me; leader = nil; redraw(); role = .candidate; save(); votes = [me]; tally()
        let a = RequestVote(term: term, candidate: me, lastIndex: last, lastTerm: log[last].term, wanted: wanted)
        for p in others {
            Task {
                guard let r = await peers[p].call(a), term == a.term, role == .candidate else { return }
                if r.term > term { return follow(r.term) }
                if r.granted { votes.insert(p); tally() }
            }
        }
    }
    func tally() {
        guard isQuorum(votes.contains) else { return }
        role = .leader; leader = me; redraw(); next = peers.map { _ in last + 1 }; match = peers.map { _ in 0 }; poke()
        if !hasVote { append(Item(term: term)) }
    }
    func broadcast() { for p in others { Task { [term] in await push(p, term) } } }
    func push(_ p: Int, _ t: Int) async {
        guard role == .leader, term == t, current.membership.contains(p) else { return }
        let life = removals[p]
        if next[p] <= log.base { return await pushSnapshot(p) }
        let a = request(from: min(next[p], last + 1)), ticket = takeTicket()
        guard let r = await peers[p].call(a), term == t, role == .leader, life == removals[p] else { return }
        if r.term > term { return follow(r.term) }
        defer { confirm(ticket, by: p) }
        if r.success {
            match[p] = max(match[p], a.prevIndex + a.entries.count); next[p] = match[p] + 1; return advance()
        }
        guard next[p] == a.prevIndex + 1, a.prevIndex > match[p] else { return }
        if r.conflictTerm == -1 {
            next[p] = r.conflictIndex + 1
        } else {
            next[p] = log.first(ofTerm: r.conflictTerm).map { $0 + 1 } ?? r.conflictIndex
        }
    }
    func advance() {
        match[me] = last
        let n = match.filter { n in n > commit && isQuorum { match[$0] >= n } }.max() ?? 0
        if n > commit, log[n].term == term { commit = n; applyWake.continuation.yield() }
        if !hasVote, current.index <= commit { role = .follower; leader = nil; endLeadership() }
    }
    /// Appends a command, if this server leads.
    public func start(_ command: [UInt8]) -> Submission {
        guard role == .leader, successor == nil else { return .init(index: -1, term: term, isLeader: false) }
        return .init(index: append(Item(term: term, data: command)), term: term, isLeader: true)
    }
    @discardableResult func append(_ item: Item) -> Int {
        log.replace(from: last + 1, with: [item]); save(); broadcast(); advance()
        return last
    }
    func onVote(_ a: RequestVote) -> RequestVote.Reply {
        if !a.wanted, role == .leader || node.clock.now < promisedUntil { return .init(term: term, granted: false) }
        if a.term > term { follow(a.term) }
        let yes =
            a.term == term && (vote ?? a.candidate) == a.candidate
            && (a.lastTerm, a.lastIndex) >= (log[last].term, last)
        if yes { vote = a.candidate; role = .follower; save(); poke() }
        return .init(term: term, granted: yes)
    }
    func hear(_ from: Int, in t: Int) {
        poke(); role = .follower
        if t > term { follow(t) }
        leader = from; promisedUntil = node.clock.now + Self.shortest
    }
    func onAppend(_ a: AppendEntries) -> AppendEntries.Reply {
        let old = term
        if a.term < term { return .init(term: old) }
        hear(a.leader, in: a.term)
        if a.prevIndex > last { return .init(term: old, conflictIndex: last, conflictTerm: -1) }
        if let t = logTerm(at: a.prevIndex), t != a.prevTerm {
            return .init(term: old, conflictIndex: log.first(ofTerm: t)!, conflictTerm: t)
        }
        if merge(a) { save() }
        if a.commit > commit { commit = min(a.commit, last); applyWake.continuation.yield() }
        return .init(term: old, success: true)
    }

    /// Replaces a prefix of the log with a snapshot.
    public func snapshot(upTo index: Int, state: [UInt8]) {
        guard index > log.base else { return }
        log.cut(at: index, term: log[index].term, members: membership(at: index))
        node.disk.save(Stored(term: term, vote: vote, log: log), snapshot: state)
    }
    func pushSnapshot(_ p: Int) async {
        let life = removals[p]
        let a = InstallSnapshot(
            term: term, leader: me, index: log.base, indexTerm: log[log.base].term, members: membership(at: log.base),
            data: node.disk.snapshot)
        guard let r = await peers[p].call(a), term == a.term, role == .leader, life == removals[p] else { return }
        if r.term > term { return follow(r.term) }
        match[p] = max(match[p], a.index); next[p] = match[p] + 1
    }
    func onSnapshot(_ a: InstallSnapshot) -> InstallSnapshot.Reply {
        if a.term < term { return .init(term: term) }
        hear(a.leader, in: a.term)
        guard a.index > commit else { return .init(term: term) }
        log.cut(at: a.index, term: a.indexTerm, members: a.members); commit = a.index
        node.disk.save(Stored(term: term, vote: vote, log: log), snapshot: a.data)
        applyWake.continuation.yield()
        return .init(term: term)
    }
}
