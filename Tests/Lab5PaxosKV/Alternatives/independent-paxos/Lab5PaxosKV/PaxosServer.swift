import LabKit

struct OutOfTime: Error {}

/// An acceptor and a proposer.
public actor PaxosServer: PaxosPeer {
    struct Saved: Codable {
        var cells: [String: [Int: AcceptorState]] = [:]
        var counter = 0
    }

    /// The machine that this runs on.
    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private var saved: Saved
    private var highestSeen = 0
    private var majority: Int { peers.count / 2 + 1 }

    /// Creates a server, or restarts one from its disk.
    public init(node: Node, peers: [Peer], me: Int) {
        self.node = node
        self.peers = peers
        self.me = me
        saved = node.disk.load(Saved.self) ?? Saved()
    }

    /// Runs until the server crashes.
    public func run() async throws {
        node.serve(Prepare.self) { await self.prepare($0) }
        node.serve(Accept.self) { await self.accept($0) }
        node.serve(VersionRequest.self) { await self.handle($0) }
    }

    /// The state that the tests check.
    public func inspect(_ instance: Instance) -> AcceptorState {
        saved.cells[instance.key]?[instance.version] ?? AcceptorState()
    }

    private func store(_ state: AcceptorState, at instance: Instance) {
        saved.cells[instance.key, default: [:]][instance.version] = state
        node.disk.save(saved)
    }

    private func prepare(_ request: Prepare) -> Promise {
        let old = inspect(request.instance)
        if request.ballot > old.promised {
            store(AcceptorState(promised: request.ballot, vote: old.vote), at: request.instance)
        }
        return Promise(
            request, from: me, isGranted: request.ballot >= old.promised, promised: old.promised, vote: old.vote)
    }

    private func accept(_ request: Accept) -> Accepted {
        let old = inspect(request.instance)
        let ok = request.ballot >= old.promised
        if ok {
            let vote = Vote(ballot: request.ballot, value: request.value)
            store(AcceptorState(promised: request.ballot, vote: vote), at: request.instance)
        }
        return Accepted(request, from: me, isGranted: ok, promised: old.promised)
    }

    /// The good replies of a majority, or nil.
    private func gather<R: RPC>(_ request: R, good: (R.Reply) -> Bool) async -> [R.Reply]? {
        await withTaskGroup(of: R.Reply?.self) { group in
            for peer in peers { group.addTask { await peer.call(request, timeout: .milliseconds(200)) } }
            defer { group.cancelAll() }
            var yes: [R.Reply] = []
            var no = 0
            for await reply in group {
                if let reply, good(reply) { yes.append(reply) } else { no += 1 }
                if yes.count >= majority { return yes }
                if no > peers.count - majority { break }
            }
            return nil
        }
    }

    private func note(_ promised: Ballot, _ granted: Bool) -> Bool {
        highestSeen = max(highestSeen, promised.number)
        return granted
    }

    private func pause(_ attempt: Int) async throws {
        try await node.clock.sleep(
            for: node.random.duration(in: .milliseconds(1) ... .milliseconds(20 << min(attempt, 4))))
    }

    private func decide(_ own: PaxosValue?, _ instance: Instance) async throws -> PaxosValue? {
        var attempt = 0
        while true {
            saved.counter = max(saved.counter, highestSeen, inspect(instance).promised.number) + 1
            node.disk.save(saved)
            let ballot = Ballot(number: saved.counter, proposer: me + 1)
            if let promises = await gather(
                Prepare(instance: instance, ballot: ballot), good: { note($0.promised, $0.isGranted) })
            {
                let best = promises.compactMap(\.vote).max { $0.ballot < $1.ballot }
                guard let value = best?.value ?? own else { return nil }
                let request = Accept(instance: instance, ballot: ballot, value: value)
                if await gather(request, good: { note($0.promised, $0.isGranted) }) != nil { return value }
            }
            try await pause(attempt)
            attempt += 1
        }
    }

    /// Gets a value chosen, and returns it.
    public func propose(_ value: PaxosValue, at instance: Instance) async throws -> PaxosValue {
        try await decide(value, instance)!
    }

    /// Returns the chosen value, if there is one.
    public func read(_ instance: Instance) async throws -> PaxosValue? {
        while true {
            if let replies = await gather(Prepare(instance: instance, ballot: .zero), good: { note($0.promised, true) })
            {
                if replies.allSatisfy({ $0.vote == replies[0].vote }) { return replies[0].vote?.value }
                return try await decide(nil, instance)
            }
            try await pause(1)
        }
    }

    private func execute(_ request: VersionRequest) async throws -> VersionRequest.Reply {
        let value =
            request.value == nil ? try await read(request.instance) : try await decide(request.value, request.instance)
        let newest = saved.cells[request.instance.key]?.filter { $0.value.vote != nil }.keys.max()
        return VersionRequest.Reply(value: value, hint: newest ?? 0)
    }

    private func handle(_ request: VersionRequest) async -> VersionRequest.Reply? {
        try? await withThrowingTaskGroup(of: VersionRequest.Reply.self) { group in
            group.addTask { try await self.execute(request) }
            group.addTask {
                try await self.node.clock.sleep(for: .seconds(1))
                throw OutOfTime()
            }
            defer { group.cancelAll() }
            return try await group.next()
        }
    }
}
