import Harness
import LabKit

// Leases, and what may end them too late: Lab 6B.

extension ReadCluster {
    /// The leader is cut off when it has just been confirmed, and from then on clocks are as wrong as they may be, in
    /// both directions.
    public func outliveALease() async throws {
        let (writer, slow, fast) = (makeClient(), 1 - clockError, 1 + clockError)
        for (round, (own, theirs)) in [(slow, fast), (fast, slow), (slow, fast), (slow, fast)].enumerated() {
            let leader = try await settle(writer, "before")
            let reader = try await makeLeaseReader(leader, "before")
            try await waitForQuiet()
            setClockRates(of: leader, own, andOthers: theirs)
            try await cutOff(leader, reader, "round \(round)")
            setClockRates(of: leader, 1, andOthers: 1)
        }
    }

    /// Of five servers, one follower alone answers the leader, and then helps to elect another. After that a second
    /// follower answers. With the leader they are three, but the first has long been free of its promise.
    public func answerInTurn() async throws {
        let writer = makeClient()
        let leader = try await settle(writer, "before")
        let reader = try await makeLeaseReader(leader, "before")
        let others = others(than: leader)
        let (early, late) = (others[0], others[1])
        let silence = messages.drop(.replies(from: Set(others.dropFirst()), to: [leader]))
        try await waitForAnswers(2, of: early, to: leader)
        let majority = others.filter { $0 != late }
        servers.partition([[leader, late], majority])
        setReach(of: writer, to: majority)
        setReach(of: reader, to: [leader])
        try await writer.put("x", "after")
        silence.end()
        try await waitForAnswers(1, of: late, to: leader)
        let reading = reader.begin("x")
        try await sleep(for: .milliseconds(200))
        mend([reader, writer])
        try await expect(reading, "after")
    }

    /// Waits until so many more answers have come, or for a second: a leader that hears no majority may resign.
    private func waitForAnswers(_ count: Int, of follower: Int, to leader: Int) async throws {
        let answers = messages.count(.replies(from: [follower], to: [leader]))
        try await wait(within: .seconds(1)) { answers.count >= count }
        answers.end()
        try await sleep(for: latency)
    }

    /// Makes clocks run at other rates from now on.
    func setClockRates(of leader: Int, _ own: Double, andOthers theirs: Double) {
        for server in 0..<size { servers.setClockRate(server == leader ? own : theirs, of: server) }
    }

    /// Clocks are much worse than the servers were told. A lease then promises too much; what asks a majority holds.
    /// - Returns: how many gets by lease were stale.
    @discardableResult
    public func driftTooFar() async throws -> Int {
        let writer = makeClient()
        let leader = try await settle(writer, "1")
        let careful = makeClient(.readIndex, nearest: leader)
        try await careful.expect("1", at: "x")
        let (careless, machine) = makeUnrecordedClerk(nearest: leader)
        _ = try await careless.get("x", by: .lease)
        setClockRates(of: leader, 0.4, andOthers: 1.6)
        let others = others(than: leader)
        servers.partition([[leader], others])
        setReach(of: writer, to: others)
        setReach(of: careful, to: [leader])
        setReach(ofMachine: machine, to: [leader])
        try await writer.put("x", "2")
        let reading = careful.begin("x")
        let stale = Counter()
        // As long as there is a lease, each has its answer in one round trip.
        let read = { @Sendable in if try await careless.get("x", by: .lease) == "1" { stale.count += 1 } }
        while try await world.ends(within: .milliseconds(40), read) {}
        mend([careful, writer])
        try await expect(reading, "2")
        return stale.count
    }

    /// Nobody may stand for election while a lease could last that it has confirmed, by the worst clocks, and who
    /// starts doesn't know whether it has. How long leases last, a leader shows that is cut off and goes on answering;
    /// then all servers start again and again, each alone.
    /// - Throws: `leasePromiseBroken`.
    public func expectPatienceAfterStarts() async throws {
        let leader = try await settle(makeClient(), "1")
        let reader = try await makeLeaseReader(leader, "1")
        try await waitForQuiet()
        servers.partition((0..<size).map { [$0] })
        setReach(of: reader, to: [leader])
        let lease = try await lengthOfLease(reader)
        let shortest = lease * ((1 + clockError) / (1 - clockError))
        for _ in 0..<6 {
            let start = world.now
            for server in 0..<size { servers.restart(server) }
            let terms = (0..<size).map { servers.inspect($0)?.term ?? 0 }
            let hasStood = { (0..<self.size).first { self.servers.inspect($0)?.term ?? 0 > terms[$0] } }
            guard try await wait(within: shortest, until: { hasStood() != nil }), let hasty = hasStood() else {
                continue
            }
            throw LabFailure(
                .leasePromiseBroken, nodes: [hasty, leader], section: "5.2",
                message: """
                    S\(leader) was cut off, and answered gets by its lease for \(lease.inMilliseconds) ms more. Where \
                    clocks may be wrong by \((clockError * 100).formatted()) %, that is right only if nobody who has \
                    confirmed it stands for election within \(shortest.inMilliseconds) ms. S\(hasty) stood \
                    \((world.now - start).inMilliseconds) ms after it had started, and a server that starts may have \
                    confirmed a leader just before it crashed.
                    """,
                question: """
                    Does a server wait for as long after a start as after it has heard the leader? And is the lease \
                    shorter than the shortest time-out by enough, if one clock is slow and another fast?
                    """)
        }
        mend([reader])
    }

    /// For how long a leader still answers gets that has just been cut off.
    func lengthOfLease(_ reader: ReadClient<Clerk>) async throws -> Duration {
        let start = world.now
        var length = Duration.zero
        while length < .seconds(2) {
            let reading = reader.begin("x")
            guard try await wait(within: .milliseconds(50), until: { reading.value != nil }) else { break }
            // It looked at its clock when the get came.
            length = reading.start + latency - start
        }
        return length
    }

    /// A new client that reads by lease at a leader, and has done so.
    /// - Parameters:
    ///   - leader: the server that it asks first.
    ///   - value: what 'x' holds.
    public func makeLeaseReader(_ leader: Int, _ value: String) async throws -> ReadClient<Clerk> {
        let reader = makeClient(.lease, nearest: leader)
        try await reader.expect(value, at: "x")
        return reader
    }
}
