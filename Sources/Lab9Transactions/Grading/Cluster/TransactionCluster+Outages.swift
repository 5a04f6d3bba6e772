import Harness

// Outages long enough for a clerk to give up, and for a server to garbage-collect old versions and commit decisions.
extension TransactionCluster {
    static let longOutage: Duration = .seconds(70)

    /// Extends the loss of a message to a long silence of its link. Later replies are lost too, and later requests
    /// arrive when all faults end.
    func silenceLink(of message: Message) {
        let fate: String = message.isReply ? "replies are lost" : "requests are delayed"
        world.hint("after that loss, the link's \(fate) for over a minute. The client is paused for most of that time.")
        if message.isReply {
            world.messages.drop(.replies(from: [message.sender], to: [message.receiver]))
        } else {
            world.messages.hold(.requests(from: [message.sender], to: [message.receiver]))
        }
    }

    /// Gives a client time to retry and give up while its link is blocked after the loss of `message`.
    func outlastSilence(after message: Message, of writer: TransactionClient) async throws {
        try await exhaustPatience(of: writer, retries: message.isReply && writer.isCommitting ? 100 : 10)
        // If requests are delayed, run other clients only sometimes. They tend to roll the transaction back, which
        // makes the late requests harmless.
        guard writer.isCommitting, message.isReply || world.random.chance(0.3) else { return }
        writer.pause(for: Self.longOutage * 2)
        try await overwriteDuringOutage(keyOn: message.isReply ? message.sender : message.receiver)
    }

    /// Loses all requests to some servers until a client has finished its work, or has had time to give up.
    func silence(_ silent: Set<Int>, during job: Job) async throws {
        let senders: Set<Int> = Set(servers.numbers + [job.client.machineNumber]).subtracting(silent)
        let rule: MessageRule = world.messages.drop(.requests(from: senders, to: silent))
        defer { rule.end() }
        if try await wait(within: .seconds(2), lookingEvery: .milliseconds(100), for: [job]) { return }
        let names: String = silent.sorted().map { world.names[$0] }.joined(separator: " and ")
        world.hint("\(job.client.name)'s requests to \(names) are lost for over a minute. Silence is not an answer.")
        try await exhaustPatience(of: job.client, retries: 100)
    }

    /// Reads one key while the other servers are silent, so that nobody can learn the fate of a lock on it.
    func readDuringSilence(_ key: String) async throws {
        let job: Job = start(makeClient()) { client in try await client.attempt { try await client.read(key) } }
        try await silence(Set(servers.numbers).subtracting([machine(of: key)]), during: job)
        try await finish()
    }

    /// A clerk may give up after a number of attempts or at a deadline. This allows some retries, and then pauses the
    /// client, which passes the deadline without simulating more of them.
    private func exhaustPatience(of client: TransactionClient, retries: Int) async throws {
        let end: VirtualTime = world.now + Self.longOutage
        let sent: MessageRule = world.messages.count(.requests(from: [client.machineNumber], to: Set(servers.numbers)))
        try await world.wait(within: .seconds(30), lookingEvery: .seconds(1)) { sent.count >= retries }
        client.pause(for: end - world.now)
        try await world.sleep(for: end - world.now + .milliseconds(200))
    }

    /// Appends to one server's key at the start and the end of a long wait, during which a reader stays open. Any of
    /// these transactions may wait or abort.
    func overwriteDuringOutage(keyOn server: Int) async throws {
        let key: String = Self.keys[servers.numbers.firstIndex(of: server) ?? 0]
        let end: VirtualTime = world.now + Self.longOutage
        let count: Int = world.random.pick(1, 2, 4, 10)
        spawn { [world] client in
            try await client.attempt {
                try await client.read(key)
                if world.now < end { try await world.sleep(for: end - world.now) }
                try await world.sleep(for: .milliseconds(200))
                try await client.read(key)
            }
        }
        spawn { [world] client in
            for _ in 0..<count { try await client.attempt { try await client.append(key) } }
            if world.now < end { try await world.sleep(for: end - world.now) }
            try await client.attempt { try await client.append(key) }
        }
        try await world.sleep(for: Self.longOutage + .milliseconds(300))
        guard world.random.chance(0.5) else { return }
        spawn { client in try await client.attempt { for key in Self.keys { try await client.read(key) } } }
        try await world.sleep(for: .milliseconds(300))
    }

    /// After a long wait, aborts a transaction on all keys through a conflict on an extra key. This prompts servers to
    /// discard old rollback records, without committing a newer version that would make them reject a late request.
    func abortAfterOutage() async throws {
        restartServers(withProbability: 0.25)
        try await world.sleep(for: Self.longOutage)
        let loser: TransactionClient = spawn { [self] client in
            try await client.attempt {
                for key in Self.keys + ["z2"] { try await client.append(key) }
                spawn { winner in try await winner.attempt { try await winner.append("z2") } }
                try await world.sleep(for: .milliseconds(200))
            }
        }
        try await wait(within: .seconds(5), for: jobs.filter { $0.client === loser })
        restartServers(withProbability: 0.5)
        try await world.sleep(for: .milliseconds(100))
    }

    func restartServers(withProbability probability: Double) {
        guard world.random.chance(probability) else { return }
        servers.crashAll()
        servers.startAll()
    }
}
