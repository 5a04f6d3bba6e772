import Harness
import LabKit

// Scenarios in which the messages between servers for a get are late or lost.

extension ReadCluster {
    /// Reads at a follower that has executed nothing yet, just after the first entry is committed.
    package func readAtAFollowerThatHasNothing() async throws {
        let leader = try await servers.checkOneLeader()
        let follower = (leader + 1) % size
        let late = messages.hold(.requests(from: [leader], to: [follower]))
        try await makeClient(nearest: leader).put("x", "first")
        let reading = makeClient(.followerReadIndex, nearest: follower).begin("x")
        try await sleep(for: latency * 10)
        late.end()
        try await expect(reading, "first")
    }

    /// Reads at a follower that lacks several entries, which arrive late and in any order.
    ///
    /// Two gets begin after the last write, and must see it. The follower must not reuse the read index of either of
    /// two earlier gets: one that is already waiting, and one whose index arrives late.
    package func readAtAFollowerThatLags(by modes: [ReadMode]) async throws {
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
                answered, to: asked, from: [follower], since: "no message to S\(follower) has been held",
                question: "When several gets wait for the same log index, does the server wake all of them?")
        }
    }

    /// Completes a write while the leader is confirming one get, and then sends another get to a lagging follower. The
    /// second get must not reuse the first one's read index, which precedes the write.
    package func readWhileTheLeaderAsks() async throws {
        let overlap = world.mark("a write completes while replies to the leader are held")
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
        // By now the replies for the write have left, but those for the confirmation have not.
        let answers = messages.hold(.replies(from: Set(others(than: leader)), to: [leader]))
        let isInTime = try await wait(within: latency * 10) { isWritten.isSet }
        overlap.reach(if: isInTime)
        if !isInTime { answers.end() }
        try await write
        let reading = readers[1].begin("x")
        try await sleep(for: latency * 3)
        answers.end()
        try await sleep(for: latency * 6)
        late.end()
        try await expect(reading, "after")
        try await wait(within: .seconds(5)) { early.value != nil }
    }

    /// Delays the replies to earlier heartbeats until the leader is deposed and a new get has reached it.
    ///
    /// One get has been waiting since before the cut, and its confirmation must not count for later gets. A third get
    /// arrives after the late replies, which must not count for it either.
    /// - Parameter isAlone: whether the leader is cut off alone. Otherwise one follower stays and sends fresh replies.
    package func readAmongOldAnswers(by modes: [ReadMode], isAlone: Bool = true) async throws {
        let lateReplies = world.mark("old replies reach a deposed leader while a get is in progress")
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
            // Give the remaining follower time to answer a newer heartbeat.
            try await sleep(for: latency * (isAlone ? 4 : 30))
            lateReplies.reach(if: late.heldCount > 0)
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

    /// Deposes a leader between two of its heartbeats, so its latest requests have all been answered when a get
    /// arrives. One follower stays with it, so a single old reply would complete a majority.
    package func readBetweenHeartbeats() async throws {
        let writer: ReadClient<Clerk> = makeClient()
        // The leader's very last request must go to a server that leaves, in whichever order it sends them.
        for place in [0, size - 2] {
            let leader: Int = try await settle(writer, "1")
            let minority: [Int] = [leader, others(than: leader)[place]]
            let majority: [Int] = (0..<size).filter { !minority.contains($0) }
            let reader: ReadClient<Clerk> = makeClient(.readIndex, nearest: leader)
            try await reader.expect("1", at: "x")
            // After a pause, an overdue heartbeat could leave before the get is handled.
            for server in minority { servers.setClockRate(0.001, of: server) }
            try await sleep(for: latency * 3)
            servers.partition([minority, majority])
            setReach(of: reader, to: minority)
            setReach(of: writer, to: majority)
            try await writer.put("x", "2")
            let reading: Reading = reader.begin("x")
            try await sleep(for: latency * 2)
            for server in minority { servers.setClockRate(1, of: server) }
            try await sleep(for: latency * 18)
            heal([reader, writer])
            try await expect(reading, "2")
        }
    }

    /// Drops the requests or the replies that confirm one get. After that, the network works and the get must return.
    package func loseQuestions(by modes: [ReadMode]) async throws {
        let leader = try await settle(makeClient(), "1")
        for mode in modes {
            let reader = makeClient(mode, nearest: mode.isAtFollower ? (leader + 1) % size : leader)
            try await reader.expect("1", at: "x")
            // In this mode the client asks the other servers.
            let askers = mode == .clientDriven ? [reader.machine] : Set(0..<size)
            let asked = mode == .clientDriven ? Set(others(than: leader)) : Set(0..<size)
            for lost in [MessageMatch.requests(from: askers, to: asked), .replies(from: asked, to: askers)] {
                try await waitForQuiet()
                let loss = messages.drop(lost)
                let reading = reader.begin("x")
                try await sleep(for: latency * 8)
                loss.end()
                // A call may take seven seconds to detect that its message was lost.
                try await expect(reading, "1", within: .seconds(10))
                try await expectUsualSpeed(
                    of: reader,
                    though: """
                        the confirmation for a get \(mode.words) was lost once. That get has returned and no more \
                        messages are lost, but later gets
                        """,
                    question: """
                        Does a lost round of confirmation ever end? If the leader believes that it is still in flight, \
                        the next round never starts.
                        """)
            }
        }
    }

    /// Crashes two of five servers, and then the other two followers instead. A majority remains, so gets must be as
    /// fast as usual.
    package func readWithoutTwoServers(by modes: [ReadMode]) async throws {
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
                        \(servers.names(Array(dead))) are down, and the leader S\(leader) reaches all other servers, \
                        but gets \(mode.words)
                        """,
                    question: """
                        Does the leader send its heartbeats to all followers, and continue as soon as any majority has \
                        replied?
                        """)
            }
            for server in dead { servers.start(server) }
        }
    }

    /// Commits one write while the leader is confirming a get, so the leader has executed past the read index when the
    /// confirmation arrives. Followers learn of the commit from the next heartbeat.
    /// - Throws: `tooSlow` if more than two of ten gets take over eight round trips.
    package func readAmongWrites(by mode: ReadMode) async throws {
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
                    \(slow.count) of ten gets \(mode.words) were slow, taking up to \(longest.inMilliseconds) ms, when \
                    another client's write was committed at the same time. A message takes \(latency.inMilliseconds) \
                    ms.
                    """,
                question: "Does a get continue at once if the log is already executed up to its index or beyond it?"))
    }

    /// Checks that a past or irrelevant fault does not slow down gets.
    /// - Parameters:
    ///   - reader: a client that already knows which server to ask.
    ///   - circumstances: the fault and the gets, as a phrase that precedes "took".
    ///   - question: what the student should check.
    /// - Throws: `tooSlow` if three gets in a row take longer than a get may without faults.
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
        let taken = fastest / (latency * 2)
        let least = reader.mode.cost(servers: size).roundTrips
        world.enforces(0.5, "round trips", .tooSlow)
        guard taken > least + 0.5 else { return }
        try report(
            slow: reader.mode,
            LabFailure(
                .tooSlow, nodes: [reader.machine], section: "8",
                message: """
                    \(circumstances) took at least \(taken.formatted(.number.precision(.fractionLength(1)))) round \
                    trips, when \(least.formatted()) are enough.
                    """,
                question: question))
    }
}
