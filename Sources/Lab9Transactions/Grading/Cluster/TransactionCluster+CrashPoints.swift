import Harness

// Scenarios that run once for each message of a transaction, with a fault at that message.
extension TransactionCluster {
    static let keys: [String] = ["x", "y", "z"]

    /// A transaction appends on all servers, and reads a fourth key. Afterwards the keys must be usable.
    /// - Parameter conflicts: whether another transaction first commits one of its keys, so that it may have to abort.
    package func commit(despite faults: [PointFault], conflicts: Bool = false) async throws {
        try await settle()
        let writer = makeClient()
        let keys = shuffled(Self.keys)
        let mayCommit = Flag()
        mayCommit.isSet = !conflicts
        let work: @Sendable (TransactionClient) async throws -> Void = { [world] client in
            try await client.attempt {
                try await client.read("y-read")
                for key in keys { try await client.append(key) }
                while !mayCommit.isSet { try await world.sleep(for: .milliseconds(10)) }
            }
        }
        if conflicts {
            start(writer, work)
            try await world.sleep(for: .milliseconds(150))
            spawn { client in try await client.attempt { try await client.append(keys[0]) } }
            try await world.sleep(for: .milliseconds(150))
        }
        try await atEveryCrashPoint(faults, of: writer, outage: .milliseconds(500)) {
            if conflicts { mayCommit.isSet = true } else { start(writer, work) }
        }
        try await world.sleep(for: .milliseconds(500))
        if conflicts { world.mark("a conflict aborts a transaction").reach(if: history.aborts > 0) }
        if faults.contains(.clientCrash) { markDeathDuringCommit() }
        guard !writer.isRunning else { return try await finish() }
        let order = shuffled(Self.keys + ["y-read"])
        let read = order.prefix(1 + world.random(below: order.count))
        if faults == [.clientCrash], writer.isCommitting, world.random.chance(0.6) {
            try await readDuringSilence(shuffled(keys)[0])
        }
        try await expectUnblocked { client in
            // Run a read-only transaction first. A writer that saw a partial commit would probably abort, and the reads
            // of aborted transactions are not checked.
            try await client.retry { for key in read { try await client.read(key) } }
            try await client.retry { for key in order { try await client.append(key) } }
        }
    }

    /// Pauses a client in mid-transaction until a second client has used some of the same keys. Additional runs
    /// block one of the client's links instead.
    /// - Parameter repeatsRequests: whether the other only reads, and two servers then get all requests of the paused
    ///   client again.
    package func commitWithPause(repeatsRequests: Bool) async throws {
        try await settle()
        let writer = makeClient()
        let sent = RequestLog(of: writer.machineNumber)
        world.messages.add(sent)
        let faults: [PointFault] = repeatsRequests ? [.clientPause] : [.clientPause, .loss]
        let lost = Shared<Message?>(nil)
        try await atEveryCrashPoint(faults, of: writer, outage: .seconds(200)) {
            if let point = world.crashPoint, point.action == .lose {
                let watcher = CrashPointWatcher(point) { [self] message in
                    lost.value = message
                    world.spawn { if let message = lost.value { self.silenceLink(of: message) } }
                }
                world.messages.add(watcher)
            }
            start(writer) { client in
                try await client.attempt { for key in Self.keys { try await client.append(key) } }
            }
        }
        if faults.contains(.loss) {
            world.mark("a link falls silent during a commit").reach(if: lost.value != nil && writer.isCommitting)
        }
        if let message = lost.value { return try await outlastSilence(after: message, of: writer) }
        world.mark("a client is paused during its commit").reach(if: writer.isCommitting)
        // The other client commits or rolls back the paused transaction on some keys, and the remaining keys must
        // agree.
        let order = shuffled(Self.keys).prefix([1, 1, 2, 3][world.random(below: 4)])
        let written = repeatsRequests ? 0 : world.random(below: order.count + 1)
        try await expectUnblocked { client in
            try await client.retry {
                for (place, key) in order.enumerated() {
                    if place < written { try await client.append(key) } else { try await client.read(key) }
                }
            }
        }
        if repeatsRequests {
            try await abortAfterOutage()
            let spared = machine(of: order[0])
            for request in sent.requests where request.receiver != spared {
                request.repeatRequest()
                try await world.sleep(for: .milliseconds(1))
            }
        } else if let last = sent.requests.last, world.random.chance(0.3) {
            try await overwriteDuringOutage(keyOn: last.receiver)
        }
        world.resume(writer.machineNumber)
    }

    /// A client dies while it puts three keys. Another puts one of them without reading it.
    package func putAfterCrash() async throws {
        let writer = makeClient()
        try await atEveryCrashPoint([.clientCrash], of: writer, outage: .zero) {
            start(writer) { client in
                try await client.attempt { for key in Self.keys { try await client.put(key, "old") } }
            }
        }
        markDeathDuringCommit()
        let order = shuffled(Self.keys)
        try await expectUnblocked { client in try await client.retry { try await client.put(order[0], "new") } }
        let found = try await values(of: order)
        // The dead client's transaction may also take effect after the other one.
        if [["new", "", ""], ["new", "old", "old"], ["old", "old", "old"]].contains(found) { return }
        let failure = LabFailure(
            .notIsolated, nodes: clients.map(\.machineNumber),
            message: """
                \(writer.name) began a transaction to put "old" at x, y and z, and another client committed "new" at \
                \(order[0]). Afterwards \(order.joined(separator: ", ")) held \(found).
                """, question: "Does a transaction that meets a lock finish that key as the lock's primary has decided?"
        ).about(order)
        throw notingCrashes(failure)
    }

    /// A client dies a few messages into its commit. While a second client cleans up, that client or a server crashes
    /// too.
    package func cleanUpWithCrash() async throws {
        try await settle()
        let isCommitting = Flag()
        let writer = spawn { client in
            try await client.attempt {
                for key in Self.keys { try await client.append(key) }
                isCommitting.isSet = true
            }
        }
        let sent = RequestLog(of: writer.machineNumber)
        let last = 1 + world.random(below: 5)
        sent.didSend = { [world, weak sent] in
            if !isCommitting.isSet { sent?.requests = [] }
            if sent?.requests.count == last { world.spawn { writer.leave() } }
        }
        world.messages.add(sent)
        try await world.sleep(for: .seconds(3))
        writer.leave()
        markDeathDuringCommit()
        let cleaner = makeClient()
        let order = shuffled(Self.keys)
        try await atEveryCrashPoint([.serverCrash, .clientCrash], of: cleaner, outage: .milliseconds(200)) {
            start(cleaner) { client in
                try await client.attempt { for key in order { try await client.read(key) } }
            }
        }
        try await world.sleep(for: .milliseconds(200))
    }

    func markDeathDuringCommit() {
        world.mark("a client dies during its commit").reach(if: clients.contains { !$0.isRunning && $0.isCommitting })
    }

    /// Gives the keys a first version, and waits for the messages that a clerk may send after its commit.
    private func settle() async throws {
        try await append(to: Self.keys)
        try await world.sleep(for: .milliseconds(100))
    }

    /// Injects a fault at one message per run, from `begin` until 100 ms after the client finishes. Waits at most half
    /// a second for the client.
    private func atEveryCrashPoint(
        _ faults: [PointFault], of client: TransactionClient, outage: Duration, begin: () -> Void
    ) async throws {
        try await world.atEveryCrashPoint(faults, outage: outage) {
            begin()
            try await wait(within: .milliseconds(500), for: jobs.filter { $0.client === client })
            try await world.sleep(for: .milliseconds(100))
        }
    }
}
