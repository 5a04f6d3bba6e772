import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit
import LabRPC

// Schedules in which a migration's messages arrive after clients have changed the shard.
//
// A group that pushes sends the shard in a request and gets its receipt in a reply. A group that pulls does the
// opposite. The schedules cannot tell which, so they treat both kinds of message in turn.

extension ShardCluster {
    /// Delays the receipts for some shards, and repeats the transfers of others.
    func attackTransfers() async throws {
        let clients: BackgroundClients<KVClient<Clerk>> = BackgroundClients(
            for: (0..<3).map { _ in makeClient() }, in: world)
        let checker: KVClient<Clerk> = makeClient()
        for holdsRequests in world.random.pick([true, false], [false, true]) {
            for repeatsTransfer in [false, true] where !world.leavesOut("faults") {
                if master.configurations.log.latest.groups.count < groupNumbers.count { try await join(groupNumbers) }
                // A stall is left to the checks of the clients, which know what they are waiting for.
                try await world.wait(within: .seconds(3)) { (0..<ShardConfig.shardCount).allSatisfy(isServed) }
                let key: Int = random(below: ShardConfig.shardCount)
                try await checker.append("\(key)", word(8))
                let owner: Int = master.configurations.log.latest.shards[shard(of: key)]
                let others: [Int] = groupNumbers.filter { $0 != owner }.shuffled(using: &world.random)
                guard groups[owner] != nil else { return }
                if repeatsTransfer {
                    try await repeatTransfer(of: key, from: owner, to: others[0], without: others[1], clients)
                } else {
                    try await delayReceipt(for: key, from: others[0], to: owner, isRequest: holdsRequests, clients)
                }
                while try await !clients.finish(within: .seconds(10)) {}
                try await checker.get("\(key)")
            }
        }
    }

    /// Returns a shard to its owner before that group has learnt that it may delete its old copy. The shard often
    /// leaves once more before the receipt arrives.
    private func delayReceipt(
        for key: Int, from other: Int, to owner: Int, isRequest: Bool, _ clients: BackgroundClients<KVClient<Clerk>>
    ) async throws {
        let (senders, receivers) = (Set(self[other].numbers), Set(self[owner].numbers))
        if !isRequest { world.messages.hold(.replies(from: senders, to: receivers)) }
        didArrive = { [unowned self] shard, group in
            guard isRequest, group == other, shard == self.shard(of: key) else { return }
            world.messages.hold(.requests(from: senders, to: receivers))
        }
        defer { didArrive = nil }
        try await move(key, to: other)
        didArrive = nil
        if maxRaftState != nil, world.random.chance(0.7) { try await restartDuringWrite(to: key, at: other, clients) }
        // A store that deletes an emptied key must not find it again in the old copy.
        let empties: Bool = world.random.chance(0.7)
        try await write(empties ? nil : word(8), to: key, by: clients)
        try await move(key, to: owner)
        clients.give { try await $0.get("\(key)") }
        if world.random.chance(0.6) {
            try await write(word(8), to: key, by: clients)
            setLinks(from: self[owner].numbers, to: self[other].numbers, areUp: false)
            try await administrator.move(shard: shard(of: key), to: other)
            try await world.wait(within: .seconds(1)) { reached(by: owner) >= master.latestNumber }
        }
        world.messages.endAll()
        try await sleep(for: .milliseconds(200))
        setLinks(from: self[owner].numbers, to: self[other].numbers, areUp: true)
    }

    /// Restarts a group from a snapshot that has a write whose client is still retrying.
    private func restartDuringWrite(to key: Int, at group: Int, _ clients: BackgroundClients<KVClient<Clerk>>)
        async throws
    {
        guard let leader = self[group].leader.map({ self[group].numbers[$0] }) else { return }
        clients.give { [self, value = word(8)] client in
            let rule: MessageRule = world.messages.drop(.replies(from: [leader], to: [client.machineNumber]))
            world.after(.milliseconds(600)) { rule.end() }
            try await client.append("\(key)", value)
            try await client.get("\(key)")
        }
        try await sleep(for: .milliseconds(300))
        clients.give { [self] in try await provokeSnapshot(of: shard(of: key), by: $0) }
        try await sleep(for: .milliseconds(200))
        self[group].crashAll()
        self[group].startAll()
        _ = try await clients.finish(within: .seconds(2))
    }

    /// Moves the shards of two groups to a third while one of the two is down, so that the migration stays open. The
    /// other's shard then arrives a second time, after a write.
    private func repeatTransfer(
        of key: Int, from owner: Int, to heir: Int, without absent: Int, _ clients: BackgroundClients<KVClient<Clerk>>
    ) async throws {
        let (old, new) = (Set(self[owner].numbers), Set(self[heir].numbers))
        let messages: MessageControl = world.messages
        self[absent].crashAll()
        let early: [MessageRule] = [(old, new), (new, old)].map { messages.hold(.requests(from: $0, to: $1)) }
        try await administrator.leave([owner, absent])
        try await world.wait(within: .seconds(1)) {
            [owner, heir].allSatisfy { reached(by: $0) >= master.latestNumber }
        }

        // The shard reaches the heir's log, but is not committed, so the heir still takes it for missing.
        let commits: MessageRule = messages.hold(.replies(from: new, to: new))
        let copies = RequestCopies(from: old, to: new)
        messages.add(copies)
        for rule in early { rule.end() }
        try await sleep(for: .milliseconds(150))
        let late: MessageRule = messages.hold(.replies(from: old, to: new))
        try await world.wait(within: .seconds(1)) { late.heldCount > 0 || !copies.isEmpty }

        // The write is executed before the second transfer arrives, or only precedes it in the log.
        let isExecuted: Bool = world.random.chance(0.5)
        if isExecuted { commits.end() }
        try await write(word(8), to: key, by: clients, within: .milliseconds(isExecuted ? 1000 : 150))
        late.end()
        copies.deliver()
        try await sleep(for: .milliseconds(50))
        commits.end()
        try await sleep(for: .milliseconds(100))
        self[absent].startAll()
    }

    /// Moves a key's shard, and waits a short time until it is served there.
    private func move(_ key: Int, to group: Int) async throws {
        try await administrator.move(shard: shard(of: key), to: group)
        try await world.wait(within: .seconds(1)) { isServed(shard(of: key)) }
    }

    private func isServed(_ shard: Int) -> Bool {
        let owner: Int = master.configurations.log.latest.shards[shard]
        return groups[owner] != nil && reached(by: owner) >= master.latestNumber && reports(owner, of: shard)
    }

    /// Appends to a key, or empties it if the value is nil. A write that takes longer continues in the background.
    private func write(
        _ value: String?, to key: Int, by clients: BackgroundClients<KVClient<Clerk>>,
        within limit: Duration = .seconds(1)
    ) async throws {
        clients.give { if let value { try await $0.append("\(key)", value) } else { try await $0.put("\(key)", "") } }
        _ = try await clients.finish(within: limit)
    }
}

/// Keeps the first requests from some machines to others, to deliver them again later.
private final class RequestCopies: MessageWatcher {
    private let senders: Set<Int>
    private let receivers: Set<Int>
    /// Nil once they have been delivered.
    private var requests: [Message]? = []

    init(from senders: Set<Int>, to receivers: Set<Int>) {
        self.senders = senders
        self.receivers = receivers
    }

    var isEmpty: Bool { requests?.isEmpty != false }

    func messageDidLeave(_ message: Message) {
        guard let count = requests?.count, count < 40, !message.isReply, senders.contains(message.sender),
            receivers.contains(message.receiver)
        else { return }
        requests?.append(message.kept())
    }

    func messageDidArrive(_ message: Message) {}

    func deliver() {
        for request in requests.take() ?? [] { request.repeatRequest() }
    }
}
