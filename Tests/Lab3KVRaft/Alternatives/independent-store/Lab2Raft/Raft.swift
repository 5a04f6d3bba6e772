import LabKit

struct Item: Codable, Sendable { var term: Int; var data: [UInt8] = [] }
struct RequestVote: RPC {
    var term, candidate, lastIndex, lastTerm: Int
    struct Reply: Codable, Sendable { var term: Int; var granted: Bool }
}
struct AppendEntries: RPC {
    var term, prevIndex, prevTerm: Int; var entries: [Item]; var commit: Int
    struct Reply: Codable, Sendable { var term: Int; var success = false; var conflictIndex = 0; var conflictTerm = 0 }
}
struct InstallSnapshot: RPC {
    var term, index, indexTerm: Int; var data: [UInt8]
    struct Reply: Codable, Sendable { var term: Int }
}
/// items[0] stands for the entry at `base`, the last one that the snapshot replaced.
struct Log: Codable, Sendable {
    var base = 0, items = [Item(term: 0)]
    var last: Int { base + items.count - 1 }
    subscript(i: Int) -> Item { items[i - base] }
    func from(_ i: Int) -> [Item] { Array(items[(i - base)...]) }
    func first(ofTerm t: Int) -> Int? { items.firstIndex { $0.term == t }.map { $0 + base } }
    mutating func replace(from i: Int, with new: ArraySlice<Item>) { items.replaceSubrange((i - base)..., with: new) }
    mutating func cut(at i: Int, term: Int) {
        items = [Item(term: term)] + (i <= last && self[i].term == term ? from(i + 1) : [])
        base = i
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
    var last: Int { log.last }
    var others: [Int] { peers.indices.filter { $0 != me } }
    let applyWake = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    /// Creates a server, or restarts one from its disk.
    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        (self.node, self.peers, self.me, self.apply) = (node, peers, me, apply)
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
        .init(term: term, prevIndex: n - 1, prevTerm: log[n - 1].term, entries: log.from(n), commit: commit)
    }

    // After dynasty919/6.824-2020: one role loop that selects on two signal channels and a timer.
    var timeout = 0, poked = false, selecting: Task<Void, Error>?
    func redraw() { timeout = Int.random(in: 300..<500, using: &node.random) }
    func poke() { poked = true; selecting?.cancel() }
    func follow(_ t: Int) { term = t; vote = nil; role = .follower; redraw(); save() }
    /// Runs until the server crashes.
    public func run() async throws {
        redraw()
        node.serve(RequestVote.self) { await self.onVote($0) }
        node.serve(AppendEntries.self) { await self.onAppend($0) }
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
            if poked { poked = false } else { campaign() }
        }
    }
    var count = 0
    func campaign() {
        term += 1; vote = me; redraw(); role = .candidate; save(); count = 1; tally()
        let a = RequestVote(term: term, candidate: me, lastIndex: last, lastTerm: log[last].term)
        for p in others {
            Task {
                guard let r = await peers[p].call(a), term == a.term, role == .candidate else { return }
                if r.term > term { return follow(r.term) }
                if r.granted { count += 1; tally() }
            }
        }
    }
    func tally() {
        guard count == peers.count / 2 + 1 else { return }
        role = .leader; redraw(); next = peers.map { _ in last + 1 }; match = peers.map { _ in 0 }; poke()
    }
    func broadcast() { for p in others { Task { [term] in await push(p, term) } } }
    func push(_ p: Int, _ t: Int) async {
        guard role == .leader, term == t else { return }
        if next[p] <= log.base { return await pushSnapshot(p) }
        let a = request(from: min(next[p], last + 1))
        guard let r = await peers[p].call(a), term == t, role == .leader else { return }
        if r.term > term { return follow(r.term) }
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
        let n = match.sorted(by: >)[match.count / 2]
        if n > commit, log[n].term == term { commit = n; applyWake.continuation.yield() }
    }
    /// Appends a command, if this server leads.
    public func start(_ command: [UInt8]) -> Submission {
        guard role == .leader else { return .init(index: -1, term: term, isLeader: false) }
        log.items.append(Item(term: term, data: command)); save(); broadcast(); advance()
        return .init(index: last, term: term, isLeader: true)
    }
    func onVote(_ a: RequestVote) -> RequestVote.Reply {
        if a.term > term { follow(a.term) }
        let yes =
            a.term == term && (vote ?? a.candidate) == a.candidate
            && (a.lastTerm, a.lastIndex) >= (log[last].term, last)
        if yes { vote = a.candidate; role = .follower; save(); poke() }
        return .init(term: term, granted: yes)
    }
    func onAppend(_ a: AppendEntries) -> AppendEntries.Reply {
        let old = term
        if a.term < term { return .init(term: old) }
        poke(); role = .follower
        if a.term > term { follow(a.term) }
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
        log.cut(at: index, term: log[index].term)
        node.disk.save(Stored(term: term, vote: vote, log: log), snapshot: state)
    }
    func pushSnapshot(_ p: Int) async {
        let a = InstallSnapshot(term: term, index: log.base, indexTerm: log[log.base].term, data: node.disk.snapshot)
        guard let r = await peers[p].call(a), term == a.term, role == .leader else { return }
        if r.term > term { return follow(r.term) }
        match[p] = max(match[p], a.index); next[p] = match[p] + 1
    }
    func onSnapshot(_ a: InstallSnapshot) -> InstallSnapshot.Reply {
        if a.term < term { return .init(term: term) }
        poke(); role = .follower
        if a.term > term { follow(a.term) }
        guard a.index > commit else { return .init(term: term) }
        log.cut(at: a.index, term: a.indexTerm); commit = a.index
        node.disk.save(Stored(term: term, vote: vote, log: log), snapshot: a.data)
        applyWake.continuation.yield()
        return .init(term: term)
    }
}
