import Harness
import LabKit

// Lab 6B: scenarios in which a lease could last too long.

extension ReadCluster {
    /// Cuts off a leader that has just been confirmed, with the largest allowed clock errors in both directions.
    package func outliveALease() async throws {
        let writer = makeClient()
        let slow = 1 - clockError
        let fast = 1 + clockError
        for (round, (own, theirs)) in [(slow, fast), (fast, slow), (slow, fast), (slow, fast)].enumerated() {
            let leader = try await settle(writer, "before")
            let reader = try await makeLeaseReader(leader, "before")
            try await waitForQuiet()
            setClockRates(of: leader, own, andOthers: theirs)
            try await cutOff(leader, reader, "round \(round)")
            setClockRates(of: leader, 1, andOthers: 1)
        }
    }

    /// Checks that a leader does not build a lease from replies that are far apart in time. One of four followers
    /// replies and then helps to elect a new leader. When a second one replies, the first one's promise has long
    /// expired.
    package func answerInTurn() async throws {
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
        heal([reader, writer])
        try await expect(reading, "after")
    }

    /// Waits for a number of replies, but at most a second, because a leader without a majority may step down.
    func waitForAnswers(_ count: Int, of follower: Int, to leader: Int) async throws {
        let answers = messages.count(.replies(from: [follower], to: [leader]))
        try await wait(within: .seconds(1)) { answers.count >= count }
        answers.end()
        try await sleep(for: latency)
    }

    /// Sets the rates of the leader's clock and of all other clocks.
    func setClockRates(of leader: Int, _ own: Double, andOthers theirs: Double) {
        for server in 0..<size { servers.setClockRate(server == leader ? own : theirs, of: server) }
    }

    /// Makes clocks much worse than `clockError`. Gets by lease may then be stale, but gets by ReadIndex must not be.
    /// - Returns: the number of stale gets by lease.
    @discardableResult
    package func driftTooFar() async throws -> Int {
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
        // While the lease lasts, each get returns in one round trip.
        let read = leaseRead(by: careless, counting: stale)
        while try await world.ends(within: .milliseconds(40), read) {}
        heal([careful, writer])
        try await expect(reading, "2")
        return stale.count
    }

    /// Measures how long a leader keeps answering gets after it is cut off.
    func lengthOfLease(_ reader: ReadClient<Clerk>) async throws -> Duration {
        let start = world.now
        var length = Duration.zero
        while length < .seconds(2) {
            let reading = reader.begin("x")
            guard try await wait(within: .milliseconds(50), until: { reading.value != nil }) else { break }
            // The leader checked its clock when the get arrived.
            length = reading.start + latency - start
        }
        return length
    }

    /// Creates a client that reads by lease at the leader, and performs its first get.
    /// - Parameters:
    ///   - leader: the server that it asks first.
    ///   - value: the expected value of 'x'.
    package func makeLeaseReader(_ leader: Int, _ value: String) async throws -> ReadClient<Clerk> {
        let reader = makeClient(.lease, nearest: leader)
        try await reader.expect(value, at: "x")
        return reader
    }
}
