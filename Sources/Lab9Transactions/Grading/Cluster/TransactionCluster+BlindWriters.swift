import Harness

// A rival overwrites what an open transaction has read. The transaction then puts a key that the rival has used,
// without reading it.
extension TransactionCluster {
    /// Such transactions die after each of the first requests of their commits, and others must finish or undo them.
    package func overtakeDyingWriters() async throws {
        for requests in 1...4 { try await overtakeBlindWriter(dyingAfter: requests) }
        markDeathDuringCommit()
    }

    /// - Parameter requests: how many the writer sends in its commit before it dies; nil if it stays alive.
    func overtakeBlindWriter(dyingAfter requests: Int? = nil) async throws {
        let suffix: String = history.newElement()
        let keys: [String] = shuffled(Self.keys).map { "\($0)-overtaken\(suffix)" }
        let (read, contested): (String, String) = (keys[0], keys[1])
        let puts: [String] = shuffled(world.random.chance(0.5) ? [contested] : [contested, keys[2]])
        let rivalPuts: Bool = world.random.chance(0.7)
        history.registers.formUnion(keys)
        let writer: TransactionClient = makeClient()
        if let requests { crash(writer, afterRequestsOfCommit: requests) }

        let hasRead: Flag = Flag()
        let isOvertaken: Flag = Flag()
        let job: Job = start(writer) { [world] client in
            try await client.attempt {
                try await client.get(read)
                hasRead.isSet = true
                while !isOvertaken.isSet { try await world.sleep(for: .milliseconds(50)) }
                for key in puts { try await client.put(key, "slow") }
            }
        }
        try await world.wait(within: .seconds(3), lookingEvery: .milliseconds(20)) { hasRead.isSet || job.isOver }
        let overtaking: Job = start(makeClient()) { client in
            try await client.attempt {
                if rivalPuts { try await client.put(contested, "rival") } else { try await client.get(contested) }
                try await client.put(read, "rival")
            }
        }
        // With read locks, the rival cannot overtake.
        try await wait(within: .milliseconds(300), for: [overtaking])
        isOvertaken.isSet = true
        try await finish()
        if requests == nil {
            _ = try await values(of: keys)
        } else {
            try await expectUnblocked { client in
                try await client.retry { for key in keys { try await client.get(key) } }
            }
        }
    }

    private func crash(_ client: TransactionClient, afterRequestsOfCommit count: Int) {
        let sent: RequestLog = RequestLog(of: client.machineNumber)
        sent.didSend = { [world, weak sent] in
            if !client.isCommitting { sent?.requests = [] }
            if sent?.requests.count == count { world.spawn { client.leave() } }
        }
        world.messages.add(sent)
    }
}
