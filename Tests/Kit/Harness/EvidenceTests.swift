import KeyValueClients
import Linearizability
import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore

/// Tests the evidence and the solution's variables in the report of a failed run.
final class EvidenceTests: XCTestCase {
    private struct Ask: RPC {
        var text: String

        enum Decision: Codable { case rolledBack }
        struct Reply: Codable { var decision: Decision? }
    }

    private actor Server: LabActor {
        nonisolated let node: Node
        private let world: World
        private(set) var asked: Int = 0

        init(node: Node, world: World) {
            self.node = node
            self.world = world
        }

        func run() { node.serve(Ask.self) { await self.handle($0) } }

        private func handle(_ request: Ask) -> Ask.Reply {
            asked += 1
            if request.text == "unsafe" { world.violate(LabFailure(.votedTwice, nodes: [0], message: "")) }
            if request.text == "slip" { world.violate(LabFailure(.tooSoon, nodes: [0], message: "")) }
            return Ask.Reply(decision: request.text == "decide" ? .rolledBack : nil)
        }
    }

    private actor Client: NodeActor {
        nonisolated let node: Node
        private let server: Peer

        init(node: Node, peers: [Peer]) {
            self.node = node
            server = peers[0]
        }

        func ask(_ text: String) async { _ = await server.call(Ask(text: text)) }
    }

    private func run(
        _ texts: [String], isRecorded: Bool = true, then end: @escaping @Sendable (World) throws -> Void = { _ in }
    ) -> RunResult {
        let judge = Judge(test: "Lab9ATests.T/testTimers", rubric: .sample, profile: .standard)
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9), judge: judge) { cluster in
            let world = cluster.world
            let servers = cluster.addServers(["S0", "S1"]) { node, _, _ in Server(node: node, world: world) }
            let client = cluster.addClient("C0", of: servers) { Client(node: $0, peers: $1) }
            for text in texts { await client.ask(text) }
            try end(world)
        }
        return isRecorded ? Explainer(of: scenario).record(seed: 1) : scenario.run(seed: 1)
    }

    func testAViolationNamesTheRequestBeingHandledAndShowsTheVariables() {
        let result = run(["a", "decide", "unsafe"])
        XCTAssertEqual(result.failure?.evidence.messages, [5])
        let report = result.reportOfPlay(named: "T")
        XCTAssert(report.hasSuffix("    S0: asked = 3"), report)
        XCTAssert(report.contains("replies (decision: nil)"), report)
        XCTAssert(report.contains("replies (decision: rolledBack)"), report)
        XCTAssert(String(decoding: result.fullRecord(of: "T") ?? [], as: UTF8.self).contains(#"["S0: asked = 3"]"#))
    }

    func testVariablesAreCapturedOnlyForRecordedFailuresWithoutChangingDigest() {
        XCTAssertNil(run(["a"]).recording?.variables)
        XCTAssertNil(run(["unsafe"], isRecorded: false).recording?.variables)
        XCTAssertEqual(run(["unsafe"], isRecorded: false).digest, run(["unsafe"]).digest)
    }

    func testVariablesAreCapturedAtTimeOfNonFatalFailure() {
        XCTAssertEqual(run(["a", "slip", "b", "c"]).recording?.variables?.lines, ["S0: asked = 2"])
    }

    func testClientFailureShowsVariablesOfReplyingServer() {
        let result = run(["a"]) { _ in throw LabFailure(.noLeader, nodes: [2], message: "") }
        XCTAssertEqual(result.recording?.variables?.lines, ["S0: asked = 1"])
    }

    func testAKeyedStateIsRecordedInTheStepThatChangesIt() {
        let result = Scenario(CustomCluster.self, (), timeLimit: .seconds(9)) { cluster in
            let servers = cluster.addServers(["S0"]) { node, _, _ in Server(node: node, world: cluster.world) }
            let record = KeyedStateRecord<String, Int>(
                of: servers, inspect: { server, _ in servers.look(at: server) { $0.asked } },
                variable: { ($0, .number($1)) })
            record?.look(at: 0, "asked")
            await cluster.addClient("C0", of: servers) { Client(node: $0, peers: $1) }.ask("a")
        }.run(seed: 1, isRecorded: true)
        let lines = String(decoding: result.recording?.record ?? [], as: UTF8.self)
        XCTAssert(lines.contains(#""state":{"asked":1},"handling":1"#), lines)
    }

    func testLargestMessagesExcludeTrafficBeforeMeasuredPeriod() {
        let result = run([9000, 1, 5000, 1].map { String(repeating: "x", count: $0) }) { world in
            throw LabFailure(.noLeader, message: "").showing(
                messages: world.recorder?.largestMessages(inLast: 5000) ?? [])
        }
        XCTAssertEqual(result.failure?.evidence.messages, [5])
    }

    func testWritesWithCommonValuePrefixAreDistinguished() {
        func writes(contradictedBy result: String) -> [Int] {
            var history = ClientHistory<KeyValueModel>()
            for value in [" 6.1", " 6.2", " 6.11"] {
                history.end(history.begin(.append(key: "6", value: value), by: 0, at: .zero), .done, at: .zero)
            }
            history.end(history.begin(.get(key: "6"), by: 0, at: .zero), .value(result), at: .zero)
            return KeyValueModel.writes(contradictedBy: history.operations[3], in: history.operations)
        }
        XCTAssertEqual(writes(contradictedBy: " 6.1 6.2 6.11"), [])
        XCTAssertEqual(writes(contradictedBy: " 6.1 6.2 6.11 6.11"), [2])
        XCTAssertEqual(writes(contradictedBy: " 6.2 6.11"), [0])
    }

    func testPropertyDumpShowsTheEntryThatAFailureIsAbout() {
        struct Entry { let term: Int }
        struct Server {
            let log = (100...120).map(Entry.init)
            let limit = Int.max
        }
        func line(snapshotIndex: Int) -> String {
            let entry = PropertyDump.LogEntry(index: 114, lastIndex: 120, snapshotIndex: snapshotIndex)
            return PropertyDump(of: Server(), named: "S0", showing: entry).lines[0]
        }
        let expected = """
            S0: log = [… 13 more …, #113 (term: 113), #114 (term: 114), … 5 more …, #120 (term: 120)]; \
            limit = \(Int.max)
            """
        XCTAssertEqual(line(snapshotIndex: 99), expected)
        XCTAssertEqual(line(snapshotIndex: 100), expected, "the first element is a placeholder")
        XCTAssertFalse(line(snapshotIndex: 50).contains("#"), "a list of another length is not the log")
    }

    func testPropertyDumpKeepsUnusualElementsAndTheSubjectsRow() {
        enum Work { case done, running(worker: Int) }
        struct Server {
            let tasks = (0..<18).map { $0 == 9 ? Work.running(worker: 1) : .done }
            let rows = Dictionary(uniqueKeysWithValues: (10..<40).map { ("k\($0)", $0) })
        }
        let expected = """
            S0: tasks = [done, … 8 more …, running(worker: 1), … 6 more …, done, done]; \
            rows = [… 5 more …, "k15": 15, … 24 more …]
            """
        XCTAssertEqual(PropertyDump(of: Server(), named: "S0", about: ["k15"]).lines, [expected])
    }

    func testIndexesOfAnyIntegerTypeAreRead() {
        final class Leader {
            let next: [Int32] = [4, 5]
            let match: [UInt8: UInt64] = [1: 3]
        }
        let values = ["next", "match"].map { PeerVariable.find([$0], in: Leader(), peers: 2)?.read(in: Leader()) }
        XCTAssertEqual(values, [[4, 5], [nil, 3]])
    }

    func testPropertyDumpIsBoundedForCyclicAndHugeState() {
        final class Link {
            var next: Link?
            let log: [Int]
            var table: [Int: String] = [10: "b", 9: "a"]
            let callback: () -> Void = {}

            init(log: [Int]) { self.log = log }
        }
        let link = Link(log: Array(repeating: 7, count: 1_000_000))
        link.next = link
        XCTAssertEqual(
            PropertyDump(of: link, named: "S0").lines,
            [#"S0: next = <Link>; log = [7, … 999997 more …, 7, 7]; table = [9: "a", 10: "b"]"#])
        link.table = Dictionary(uniqueKeysWithValues: (0..<5000).map { ($0, "") })
        var last = link
        for _ in 0..<500 {
            let next = Link(log: link.log)
            last.next = next
            last = next
        }
        let lines = PropertyDump(of: link, named: "S0").lines
        XCTAssert(lines[0].hasSuffix("table = [5000 items]"), lines[0])
        XCTAssertEqual(lines.last, "S0: further variables are left out")
        XCTAssertLessThan(lines.joined().count, 4000)
    }
}
