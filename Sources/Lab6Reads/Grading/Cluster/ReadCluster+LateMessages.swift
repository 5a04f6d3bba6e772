import Harness
import LabKit

// What servers say to each other for a get comes late, or never.

extension ReadCluster {
    /// The very first entry is committed, and a follower that is asked for it has executed nothing yet.
    public func readAtAFollowerThatHasNothing() async throws {
        let leader = try await servers.checkOneLeader()
        let follower = (leader + 1) % size
        let late = messages.hold(.requests(from: [leader], to: [follower]))
        try await makeClient(nearest: leader).put("x", "first")
        let reading = makeClient(.followerReadIndex, nearest: follower).begin("x")
        try await sleep(for: latency * 10)
        late.end()
        try await expect(reading, "first")
    }

    /// A follower lags behind by some entries, which come late and in any order. Two gets that it is asked for wait for
    /// them. One that came earlier waits there already, and another learns its index late: these say nothing about gets
    /// that came since.
    public func readAtAFollowerThatLags(by modes: [ReadMode]) async throws {
        let writer = makeClient()
        for mode in modes {
            let leader = try await settle(writer, "before")
            let follower = (leader + 1) % size
            let readers = (0..<4).map { _ in makeClient(mode, nearest: follower) }
            for reader in readers { try await reader.expect("before", at: "x") }
            let askers = Set(readers.map(\.machine))
            let asked = messages.count(.requests(from: askers, to: [follower]))
            let answered = messages.count(.replies(from: [follower], to: askers))
            let late = messages.hold(.requests(from: [leader], to: [follower]))
            for number in 1...2 { try await writer.put("x", "\(number)") }
            let first = readers[0].begin("x")
            try await writer.put("x", "3")
            try await sleep(for: latency * 2)
            let answers = messages.hold(.replies(from: [leader], to: [follower]))
            let second = readers[1].begin("x")
            try await wait(within: latency * 8) { answers.heldCount > 0 }
            try await writer.put("x", "4")
            let readings = readers[2...].map { $0.begin("x") }
            try await sleep(for: latency * 4)
            answers.end()
            try await sleep(for: latency * 6)
            late.end()
            for reading in readings { try await expect(reading, "4") }
            try await wait(within: .seconds(5)) { first.value != nil && second.value != nil }
            try await expectAnswers(
                answered, to: asked, from: [follower], since: "S\(follower) has had all entries",
                question: "Several gets wait for the log, two of them for the same entry. Who wakes each of them?")
        }
    }

    /// The leader still asks for one get, when a write is done and another get comes to a follower that lags behind.
    /// Each needs the index of its own time.
    public func readWhileTheLeaderAsks() async throws {
        let writer = makeClient()
        let leader = try await settle(writer, "before")
        let follower = (leader + 1) % size
        let readers = [makeClient(.readIndex, nearest: leader), makeClient(.followerReadIndex, nearest: follower)]
        for reader in readers { try await reader.expect("before", at: "x") }
        try await waitForQuiet()
        let late = messages.hold(.requests(from: [leader], to: [follower]))
        let isWritten = Flag()
        async let write: Void = {
            try await writer.put("x", "after")
            isWritten.isSet = true
        }()
        try await sleep(for: latency * 0.4)
        let early = readers[0].begin("x")
        try await sleep(for: latency * 1.8)
        // The answers to the write have left by now, those to the question haven't.
        let answers = messages.hold(.replies(from: Set(others(than: leader)), to: [leader]))
        if try await !wait(within: latency * 10, until: { isWritten.isSet }) { answers.end() }
        try await write
        let reading = readers[1].begin("x")
        try await sleep(for: latency * 3)
        answers.end()
        try await sleep(for: latency * 6)
        late.end()
        try await expect(reading, "after")
        try await wait(within: .seconds(5)) { early.value != nil }
    }

    /// Answers are late that followers gave before a get came; meanwhile the leader is cut off, another is elected and
    /// writes, and the get comes to the old one. Another waits there since before: what is asked for that one says
    /// nothing about the time since, either. A third comes when the answers are there, which say no more by that.
    /// - Parameter isAlone: whether it is cut off alone. Else one follower stays with it, whose answers are new.
    public func readAmongOldAnswers(by modes: [ReadMode], isAlone: Bool = true) async throws {
        let writer = makeClient()
        for mode in modes {
            let leader = try await settle(writer, "1")
            let minority: Set = isAlone ? [leader] : [leader, (leader + 2) % size]
            let others = Set(0..<size).subtracting(minority)
            let readers = (0..<3).map { _ in makeClient(mode, nearest: leader) }
            for reader in readers { try await reader.expect("1", at: "x") }
            try await waitForQuiet()
            let late = messages.hold(.replies(from: others, to: [leader]))
            let early = readers[0].begin("x")
            try await wait(within: .seconds(1)) { late.heldCount >= others.count }
            messages.drop(.requests(from: minority, to: others))
            messages.drop(.requests(from: others, to: minority))
            setReach(of: writer, to: others.sorted())
            try await writer.put("x", "2")
            let reading = readers[1].begin("x")
            // Who stays is to answer a heartbeat that was sent since.
            try await sleep(for: latency * (isAlone ? 4 : 30))
            late.release()
            try await sleep(for: latency * 2)
            let last = readers[2].begin("x")
            try await sleep(for: latency * 18)
            messages.endAll()
            setReach(of: writer, to: Array(0..<size))
            for reading in [reading, last] { try await expect(reading, "2") }
            try await wait(within: .seconds(5)) { early.value != nil }
        }
    }

    /// What servers ask each other for a get is lost, or the answers are: once, at the wrong moment. Then the network
    /// is as good as ever, and the get must have its answer.
    public func loseQuestions(by modes: [ReadMode]) async throws {
        let leader = try await settle(makeClient(), "1")
        for mode in modes {
            let reader = makeClient(mode, nearest: mode.isAtFollower ? (leader + 1) % size : leader)
            try await reader.expect("1", at: "x")
            // The client itself asks the others.
            let askers = mode == .clientDriven ? [reader.machine] : Set(0..<size)
            let asked = mode == .clientDriven ? Set(others(than: leader)) : Set(0..<size)
            for lost in [MessageMatch.requests(from: askers, to: asked), .replies(from: asked, to: askers)] {
                try await waitForQuiet()
                let loss = messages.drop(lost)
                let reading = reader.begin("x")
                try await sleep(for: latency * 8)
                loss.end()
                // A call whose message got lost may take seven seconds to notice.
                try await expect(reading, "1", within: .seconds(10))
                try await expectUsualSpeed(
                    of: reader,
                    though: """
                        what servers asked each other for a get \(mode.words) was lost once. That get has its answer \
                        by now, but those that came after it, when nothing was lost any more,
                        """,
                    question: """
                        When is a question over that got lost? As long as the leader believes that it is under way, \
                        the next one doesn't leave.
                        """)
            }
        }
    }

    /// Two of five servers are down, and then the two others that don't lead. The rest is a majority, so gets are as
    /// fast as ever.
    public func readWithoutTwoServers(by modes: [ReadMode]) async throws {
        for round in 0..<2 {
            let leader = try await settle(makeClient(), "1")
            let others = others(than: leader)
            let (dead, running) = round == 0 ? (others[..<2], others[2...]) : (others[2...], others[..<2])
            for server in dead { servers.crash(server) }
            for mode in modes {
                let reader = makeClient(mode, nearest: mode.isAtFollower ? running.first : leader)
                try await reader.expect("1", at: "x")
                try await expectUsualSpeed(
                    of: reader,
                    though: """
                        \(servers.names(Array(dead))) are down, S\(leader) leads, and all others hear it. Gets \
                        \(mode.words)
                        """,
                    question: """
                        Whom does the leader ask whether it still leads? Not everybody may be there to answer, and any \
                        majority will do.
                        """)
            }
            for server in dead { servers.start(server) }
        }
    }

    /// While the leader asks for a get, a write is committed, and no other comes after it: the leader has executed more
    /// than the get needs when its turn comes. (A follower hears of the write with the next heartbeat.)
    /// - Throws: `tooSlow`, if more than two of ten take over eight round trips.
    public func readAmongWrites(by mode: ReadMode) async throws {
        let writer = makeClient()
        let reader = makeClient(mode, nearest: try await settle(writer, "1"))
        try await reader.expect("1", at: "x")
        var slow: [Duration] = []
        for number in 0..<10 {
            try await waitForQuiet()
            async let write: Void = writer.put("y", "\(number)")
            try await sleep(for: latency * Double(number) / 4)
            let start = world.now
            try await reader.expect("1", at: "x")
            if world.now - start > latency * 16 { slow.append(world.now - start) }
            try await write
        }
        world.enforces(8, "round trips", .tooSlow)
        guard slow.count > 2, let longest = slow.max() else { return }
        try world.report(
            LabFailure(
                .tooSlow, section: "8",
                message: """
                    \(slow.count) of ten gets \(mode.words) took up to \(longest.inMilliseconds) ms, since another \
                    client's write was committed at the same time; a message takes \(latency.inMilliseconds) ms.
                    """,
                question: """
                    A get needs the log executed up to an index, or further: what wakes it, and what if the server is \
                    past that index when the get begins to wait?
                    """))
    }

    /// What is past or beside the point holds up no get.
    /// - Parameters:
    ///   - reader: a client that knows whom to ask.
    ///   - circumstances: what might hold it up, and whose gets these are, to go before "took".
    ///   - question: what a tutor asks then.
    /// - Throws: `tooSlow`, if each of three takes longer than a get may when nothing goes wrong.
    private func expectUsualSpeed(
        of reader: ReadClient<Clerk>, though circumstances: String, question: String
    ) async throws {
        var fastest = Duration.seconds(10)
        for _ in 0..<3 {
            try await waitForQuiet()
            let start = world.now
            try await reader.expect("1", at: "x")
            fastest = min(fastest, world.now - start)
        }
        let (taken, least) = (fastest / (latency * 2), reader.mode.cost(servers: size).roundTrips)
        world.enforces(0.5, "round trips", .tooSlow)
        guard taken > least + 0.5 else { return }
        try report(
            slow: reader.mode,
            LabFailure(
                .tooSlow, nodes: [reader.machine], section: "8",
                message: """
                    \(circumstances) took \(taken.formatted(.number.precision(.fractionLength(1)))) round trips or \
                    more; \(least.formatted()) are enough.
                    """,
                question: question))
    }
}
