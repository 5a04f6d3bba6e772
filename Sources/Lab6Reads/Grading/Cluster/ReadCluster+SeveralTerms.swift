import Harness
import LabKit

// What a server knew or did in one term is worth nothing in another.

extension ReadCluster {
    /// A leader that has answered gets is deposed, follows its successor, and leads again when that one has crashed.
    /// What is committed it must find out anew. Others have waited there for entries that were never committed, with
    /// higher indexes than its log has now: they hold up nobody.
    public func readAtALeaderThatReturns(by mode: ReadMode) async throws {
        let writer = makeClient()
        let leader = try await settle(writer, "1")
        try await makeClient(mode, nearest: leader).expect("1", at: "x")
        let others = others(than: leader)
        servers.partition([[leader], others])
        setReach(of: writer, to: others)
        let stranded = (0..<30).map { _ in makeClient(nearest: leader) }
        for client in stranded { setReach(of: client, to: [leader]) }
        let readings = stranded.map { $0.begin("x") }
        try await writer.put("x", "2")
        // They would make the log longer if they could ask again.
        for client in stranded { setReach(of: client, to: []) }
        mend([writer])
        let successor = try await settle(writer, "3")
        try await crash(successor, afterCommitting: "4", for: writer)
        // Nobody else can be elected.
        let unheard = messages.drop(.requests(from: Set(others), to: Set(0..<size)))
        try await wait(within: .seconds(10)) { servers.status(of: leader)?.isLeader == true }
        unheard.end()
        try await expect(makeClient(mode, nearest: leader).begin("x"), "4")
        try await expectToTakeWrites(
            leader, though: "was cut off with clients that read through the log, and deposed",
            question: """
                Who waits for the entry of this put, and who for entries that S\(leader) had when it was cut off? Does \
                one wait for the other?
                """)
        servers.start(successor)
        mend(stranded)
        try await wait(within: .seconds(5)) { readings.allSatisfy { $0.value != nil } }
    }

    /// A leader that leads again takes writes like any other.
    /// - Parameters:
    ///   - past: what happened to it, to follow its name.
    ///   - question: what a tutor asks if it doesn't.
    /// - Throws: `notRecovered`.
    func expectToTakeWrites(_ leader: Int, though past: String, question: String) async throws {
        let writer = makeClient(nearest: leader)
        world.enforces(.seconds(5), .notRecovered)
        guard try await !world.ends(within: .seconds(5), { try await writer.put("x", "again") }) else { return }
        throw LabFailure(
            .notRecovered, nodes: [leader], term: servers.inspect(leader)?.term, section: "8",
            message: """
                S\(leader) \(past). Now it leads again, and a put has had no answer for 5 s, though a majority can \
                talk to it. \(situation)
                """,
            question: question)
    }

    /// Gets come to a new leader that was deposed and doesn't know it. While they wait there, the server begins to
    /// follow its successor, and hears of that one's first write, but not yet of the second. By then it is in the term
    /// of all others, and never led that one. And where its own first entry was, by which it was to learn what is
    /// committed, there is another.
    public func readWhileALeaderBeginsToFollow() async throws {
        let writer = makeClient()
        let first = try await settle(writer, "1")
        servers.crash(first)
        guard let leader = try await servers.waitForLeader(among: others(than: first), within: .seconds(5)) else {
            return
        }
        servers.start(first)
        for reading in try await beginGets(by: [.clientDriven, .readIndex], atDeposed: leader, writer) {
            try await expect(reading, "3")
        }
    }

    /// A leader hands over, and has its leadership back at once the same way. No majority answers it in the new term,
    /// so it has no lease, however slow its clock is: what was answered in the earlier term doesn't count. Then it is
    /// deposed, and gets come as in `readWhileALeaderBeginsToFollow`.
    /// - Parameter isAnswered: whether one server answers it, and then another one's answer of the earlier term comes.
    /// - Throws: `staleRead`.
    public func readAtALeaderThatIsBackAtOnce(isAnswered: Bool) async throws {
        defer { messages.endAll() }
        let writer = makeClient()
        let leader = try await settle(writer, "1")
        let others = others(than: leader)
        let (between, slow) = (others[0], others[1])
        let old = messages.hold(.replies(from: [slow], to: [leader]))
        try await wait(within: .milliseconds(200)) { old.heldCount > 0 }
        // Its later answers go their way.
        messages.delay(.replies(from: [slow], to: [leader]), by: .zero)
        for (from, to) in [(leader, between), (between, leader)] {
            transferLeadership(from: from, to: to)
            // Who waits for the answer that is held has not handed over, and there is nothing to see.
            guard try await wait(within: .milliseconds(500), until: { servers.status(of: to)?.isLeader == true })
            else { return }
        }
        messages.drop(.replies(from: Set(others.dropFirst(isAnswered ? 1 : 0)), to: [leader]))
        // So a lease that it should not have lasts until another is elected.
        servers.setClockRate(0.02, of: leader)
        try await sleep(for: latency * 2.2)
        if isAnswered { old.end() }
        let reading = try await beginGets(by: [.lease], atDeposed: leader, writer)[0]
        servers.setClockRate(1, of: leader)
        do {
            try await expect(reading, "3")
        } catch var failure as LabFailure where failure.kind == .staleRead {
            failure.message = """
                S\(leader) had handed over and was elected again at once. No majority answered it in its new term, so \
                it had no lease, and it doesn't matter that its clock was slow. \(failure.message)
                """
            failure.question = """
                Which answers does a leader count for its lease: also those to what it sent in an earlier term, be it \
                that it still remembers them, or that they come late?
                """
            throw failure
        }
    }

    /// Nobody hears a new leader any more, and the others write '2' and '3' to 'x'. Then gets come to it, and it hears
    /// of the first write. At the end all rules about messages are over.
    private func beginGets(
        by modes: [ReadMode], atDeposed leader: Int, _ writer: ReadClient<Clerk>
    ) async throws -> [Reading] {
        let others = Set(others(than: leader))
        messages.drop(.requests(from: [leader], to: others))
        let late = messages.hold(.requests(from: others, to: [leader]))
        setReach(of: writer, to: others.sorted())
        try await writer.put("x", "2")
        // The next heartbeats say that it is committed.
        for _ in 0..<2 { try await waitForQuiet() }
        messages.drop(.requests(from: others, to: [leader]))
        try await writer.put("x", "3")
        let readings = modes.map { makeClient($0, nearest: leader).begin("x") }
        try await sleep(for: latency * 4)
        late.release()
        try await sleep(for: latency * 10)
        messages.endAll()
        setReach(of: writer, to: Array(0..<size))
        return readings
    }
}
