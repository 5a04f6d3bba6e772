import RunRecord

@testable import Diagnosis
import Lab3KVRaft
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab3KVRaftGrading

/// The report of a service names the variable or the entry at fault. `Tests/Project/Reports` has those of Lab 4.
final class DiagnosisTests: XCTestCase {
    private typealias Flat = KVCluster<FlatStore, FlatClerk>

    /// A client retries an append while all servers restart.
    private static func retryAcrossRestart<Server, Clerk>(_ cluster: KVCluster<Server, Clerk>) async throws {
        let client = cluster.makeClient()
        for number in 1...5 { try await client.append("other", "\(number)") }
        cluster.setReplies(to: client, areDropped: true)
        async let append: Void = client.append("k", "a")
        try await cluster.sleep(for: .seconds(2))
        cluster.servers.group.crashAll()
        cluster.servers.group.startAll()
        cluster.setReplies(to: client, areDropped: false)
        try await append
        try await cluster.sleep(for: .seconds(1))
        try await client.expect("a", at: "k")
    }

    private func scenario<Server, Clerk>(
        maxRaftState: Int? = 1, seconds: Int = 60,
        _ body: @escaping @Sendable (KVCluster<Server, Clerk>) async throws -> Void
    ) -> Scenario<KVCluster<Server, Clerk>> {
        Scenario(
            KVCluster.self, .init(servers: 3, maxRaftState: maxRaftState, isTimed: true), timeLimit: .seconds(seconds),
            body: body)
    }

    override func tearDown() {
        FlatStoreTrait.names = [:]
        FlatStoreTrait.isCluttered = false
    }

    /// Also checks the report against the run's record, and that neither names nor statistics change its main facts.
    private func assertReport(
        with trait: FlatStoreTrait, says phrases: [String], marks step: String, line: UInt = #line,
        in chosen: Scenario<Flat>? = nil
    ) throws {
        FlatStoreTrait.current = trait
        let scenario = chosen ?? scenario { try await Self.retryAcrossRestart($0) }
        let result = scenario.run(seed: 1, isRecorded: true)
        let diagnosis = try XCTUnwrap(Explainer(of: scenario).diagnosis(of: result), line: line)
        let report = FailureReport(of: result, test: "T.C/m", explanation: Explanation(diagnosis: diagnosis)).text
        let words = report.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        for phrase in phrases + [try XCTUnwrap(result.failure?.question)] {
            XCTAssert(words.contains(phrase), "\(phrase) is not in\n\(report)", line: line)
        }
        for text in ["AppendEntries", "votedFor", "-> ?."] { XCTAssertFalse(words.contains(text), report, line: line) }
        XCTAssert(try diagnosis.excerpt?.contains(Regex(step)) == true, diagnosis.excerpt ?? report, line: line)
        let lines = diagnosis.lines(width: 10_000, height: 10_000)
        let trimmed = diagnosis.lines(width: 10_000, height: 0)
        XCTAssertEqual(lines.filter { $0.hasPrefix("  *") && !trimmed.contains($0) }, [], line: line)

        let audit = try ReportAudit(of: lines, against: result.fullRecord(of: "T.C/m") ?? [])
        XCTAssertEqual(audit.falseClaims, [], report, line: line)
        XCTAssertGreaterThan(audit.claims, 4, report, line: line)

        let names = ["client": "serial", "seq": "cid", "data": "snapshotCache", "seen": "waiters"]
        FlatStoreTrait.names = names
        FlatStoreTrait.isCluttered = true
        let other = try XCTUnwrap(
            Explainer(of: scenario).diagnosis(of: scenario.run(seed: 1, isRecorded: true)), line: line)
        let facts = [diagnosis, other].map { $0.clues.flatMap { [$0.fact, $0.question] } + [$0.excerpt ?? ""] }
        XCTAssertEqual(facts[1].map { names.reduce($0) { $0.replacing($1.value, with: $1.key) } }, facts[0], line: line)
    }

    func testCorrectDesignsGetNoHint() throws {
        func check<Subject>(_ scenario: Scenario<Subject>) throws {
            for seed: UInt64 in 1...3 {
                let result = scenario.run(seed: seed)
                XCTAssertNil(result.failure)
                XCTAssertEqual(try XCTUnwrap(Explainer(of: scenario).diagnosis(of: result)).clues.map(\.fact), [])
            }
        }
        try check(scenario { (cluster: KVCluster<KVServer, Clerk>) in try await Self.retryAcrossRestart(cluster) })
        for trait: FlatStoreTrait in [.keepsLocalState, .appliesLate] {
            FlatStoreTrait.current = trait
            try check(scenario { (cluster: Flat) in try await Self.retryAcrossRestart(cluster) })
        }
    }

    private func facts(with trait: FlatStoreTrait, _ body: @escaping @Sendable (Flat) async throws -> Void) throws
        -> [String]
    {
        FlatStoreTrait.current = trait
        let scenario = scenario(maxRaftState: nil, body)
        let result = scenario.run(seed: 1)
        XCTAssertEqual(result.failure?.kind, .wrongValue)
        return try XCTUnwrap(Explainer(of: scenario).diagnosis(of: result)).clues.map(\.fact)
    }

    func testAServerThatIsCatchingUpIsNotCompared() throws {
        let facts = try facts(with: .catchesUpSlowly) { cluster in
            let client = cluster.makeClient()
            for number in 1...30 { try await client.append("k", " \(number)") }
            cluster.servers.group.crash((try await cluster.servers.waitForLeader(within: .seconds(5)) + 1) % 3)
            cluster.servers.group.startAll()
            try await cluster.sleep(for: .milliseconds(700))
            try await client.expect("never written", at: "k")
        }
        XCTAssertEqual(facts, [])
    }

    func testAnotherClientsResultIsNamed() throws {
        let facts = try facts(with: .sharesResults) { cluster in
            let (first, second) = (cluster.makeClient(), cluster.makeClient())
            try await first.append("a", "mine")
            async let writes: Void = { for number in 1...10 { try await second.append("b", " \(number)") } }()
            try await first.expect("mine", at: "a")
            try await writes
        }
        XCTAssertEqual(
            facts.first?.contains(#"C0's get("a") with a value of another key. C1's append("b""#), true, "\(facts)")
    }

    func testEqualIDsAreNamedAlthoughEntriesAreAppliedLate() throws {
        let facts = try facts(with: .hasEqualIDs) { cluster in
            let (first, second) = (cluster.makeClient(), cluster.makeClient())
            try await first.append("a", "1")
            try await second.append("b", "2")
            try await second.expect("2", at: "b")
        }
        XCTAssertEqual(facts.first?.hasSuffix("hold the same numbers: 7, 1."), true, "\(facts)")
    }

    func testStateThatAllServersLoseInARestartIsNamed() throws {
        try assertReport(
            with: .forgetsTableInSnapshot,
            says: ["differed in `tables.seen`.", "Does a snapshot hold `tables.seen`", "absent", "takes a snapshot"],
            marks: "snapshot of index .* tables.seen")
    }

    func testStateThatChangesOutsideTheLogIsNamed() throws {
        let chosen = scenario(maxRaftState: nil) { (cluster: Flat) in try await Self.retryAcrossRestart(cluster) }
        try assertReport(
            with: .recordsInHandler, says: ["differed in `tables.seen`.", "such as a handler"],
            marks: "without a new commit.* adds tables.seen", in: chosen)
    }

    func testSecondExecutionIsMarked() throws {
        try assertReport(
            with: .ignoresTable, says: ["took effect twice", "Is `tables.seen` consulted", "received, in order"],
            marks: #"entry 7.*"a" -> "aa""#)
    }

    func testReplacedEntryIsMarked() throws {
        let chosen = scenario(maxRaftState: nil) { (cluster: Flat) in
            let (first, second) = (cluster.makeClient(), cluster.makeClient())
            try await first.append("k", "a")
            let leader = try await cluster.servers.waitForLeader(within: .seconds(5))
            let others = (0..<3).filter { $0 != leader }
            for other in others { cluster.world.network.setLink(from: leader, to: other, isUp: false) }
            async let append: Void = first.append("k", "b")
            try await cluster.sleep(for: .seconds(3))
            try await second.append("other", "c")
            try await append
            cluster.servers.endFaults()
            try await second.expect("ab", at: "k")
        }
        try assertReport(
            with: .ignoresTerm,
            says: [
                "its entry 2 of term", "replaced by the entry of C1's append", "matched by its index alone",
                "stops leading",
            ],
            marks: "lost: another entry 2",
            in: chosen)
    }

    func testStallShowsTheFirstCopyWithoutAResult() throws {
        try assertReport(
            with: .ignoresRepeats,
            says: ["request was committed", "of the committed copies", "the replay stops here", "becomes the leader"],
            marks: "entry 7.*no change seen")
    }

    func testAServiceThatHasStoppedIsNamed() throws {
        let chosen = scenario(maxRaftState: nil, seconds: 25) { (cluster: Flat) in
            let client = cluster.makeClient()
            for number in 1...5 { try await client.append("k", "\(number)") }
            cluster.servers.group.crash(try await cluster.servers.waitForLeader(within: .seconds(5)))
            try await client.append("k", "a")
        }
        for trait: FlatStoreTrait in [.stopsEverywhere, .stopsOnFollowers] {
            FlatStoreTrait.names = [:]
            FlatStoreTrait.isCluttered = false
            try assertReport(
                with: trait, says: ["seems to have stopped executing after entry 2."],
                marks: "has committed entry 3.*no change seen", in: chosen)
        }
    }

    func testOutcomesAddUpToTheRequestsSent() throws {
        FlatStoreTrait.current = .keepsLocalState
        let scenario: Scenario<Flat> = scenario { cluster in
            cluster.servers.group.crashAll()
            try await cluster.makeClient().append("k", "a")
        }
        let diagnosis = try XCTUnwrap(Explainer(of: scenario).diagnosis(of: scenario.run(seed: 1)))
        let text: String = diagnosis.lines(width: 10_000, height: 10_000).joined(separator: "\n")
        let counts: [Int] = text.matches(of: /(\d+) (?:times|sent in the last)/).compactMap { Int($0.1) }
        XCTAssertEqual(counts.first, counts.dropFirst().reduce(0, +), text)
    }

    func testEachObjectIsReadOnceAndASampleKeepsItsBudget() {
        final class Part {
            var others: [Part] = []
            let small = 7
        }
        let parts = (0..<20).map { _ in Part() }
        for part in parts { part.others = parts }
        let reader = StateReader(of: parts[0])
        XCTAssertNotNil(reader.state(of: parts[0], without: self, inspected: 0))
        XCTAssertLessThan(reader.cost, 500)
        parts[0].others = (0..<20_000).map { _ in Part() }
        XCTAssertEqual(reader.state(of: parts[0], without: self, inspected: 0)?[[".small"]]?.text, "7")
        XCTAssertEqual(reader.unread, ["others"])
    }

    func testCrashOfTheReplayLeavesTheOrdinaryReport() throws {
        FlatStoreTrait.current = .hasDanglingReference
        let scenario = scenario { (cluster: Flat) in try await cluster.makeClient().expect("a", at: "k") }
        let result = scenario.run(seed: 1)
        let explanation = Explainer(of: scenario).explain(result)
        XCTAssertNil(explanation.diagnosis)
        XCTAssertNotNil(explanation.causes)
        XCTAssertEqual(explanation.note?.contains("crashed or took too long"), true)
        XCTAssertEqual(result.failure?.kind, .wrongValue)
    }
}
