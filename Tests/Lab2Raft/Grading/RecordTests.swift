import Experiments
import Foundation
import Lab2Raft
import LabKit
import RunRecord
import Simulation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// Recording captures every event of a run without changing the run.
final class RecordTests: XCTestCase {
    /// A run with an election, a command, a partition, a crash and, for even seeds, lost messages.
    private func run(seed: UInt64, isRecorded: Bool) -> RunResult {
        Scenario(
            RaftCluster<Raft>.self, .init(servers: 3, stage: .persistence), isUnreliable: seed % 2 == 0,
            timeLimit: .seconds(120)
        ) { cluster in
            let leader = try await cluster.checkOneLeader()
            _ = cluster.submit("a", to: leader)
            try await cluster.sleep(for: .milliseconds(300))
            cluster.partition([[leader], (0..<3).filter { $0 != leader }])
            try await cluster.sleep(for: .seconds(1))
            cluster.crash((leader + 1) % 3)
            cluster.heal()
            try await cluster.sleep(for: .milliseconds(200))
            cluster.start((leader + 1) % 3)
        }
        .run(seed: seed, isRecorded: isRecorded)
    }

    func testRecordingDoesNotChangeRun() {
        for seed in 1...10 as ClosedRange<UInt64> {
            let recorded = run(seed: seed, isRecorded: true)
            let plain = run(seed: seed, isRecorded: false)
            XCTAssertEqual(recorded.digest, plain.digest, "seed \(seed)")
            XCTAssertEqual(recorded.steps, plain.steps, "seed \(seed)")
            XCTAssertNotNil(recorded.recording)
            XCTAssertNil(plain.recording)
        }
    }

    func testRecordContainsAllEventsInCausalOrder() throws {
        for seed in 1...4 as ClosedRange<UInt64> {
            let result = run(seed: seed, isRecorded: true)
            let record = try RecordedRun(reading: try XCTUnwrap(result.fullRecord(of: "T.C/m")))
            XCTAssertEqual(record.header["test"], .text("T.C/m"))
            XCTAssertEqual(record.verdict?["passed"], .flag(true))
            XCTAssertEqual(record.verdict?["digest"], .text(result.digest))
            let kinds = Set(record.events.compactMap(\.kind))
            for kind in [RecordKind.start, .crash, .send, .receive, .state, .apply, .cut, .mend, .test, .call] {
                XCTAssert(kinds.contains(kind), "seed \(seed): \(kind)")
            }
            XCTAssertEqual(record.messages.values.count { !$0.isReply }, result.rpcs)
            XCTAssert(zip(record.events, record.events.dropFirst()).allSatisfy { $0.time <= $1.time })
            try expectCausesFirst(record)
        }
    }

    /// Checks that no message arrives before it is sent, or has a newer term than its sender's recorded state.
    private func expectCausesFirst(_ record: RecordedRun) throws {
        var terms: [String: Int] = [:]
        for (place, event) in record.events.enumerated() {
            if event.kind == .crash { terms[event.machine!] = nil }
            if let term = event["state"]?["term"]?.number { terms[event.machine!] = term }
            guard let message = record.message(of: event) else { continue }
            XCTAssertLessThanOrEqual(message.sending, place)
            guard event.kind == .send, let term = message.body["term"]?.number else { continue }
            XCTAssertLessThanOrEqual(term, try XCTUnwrap(terms[message.from]), "\(event)")
        }
    }

    func testRecordedStateChangesReproduceFinalState() throws {
        let found = Findings<[RaftState]>()
        let result = Scenario(
            RaftCluster<Raft>.self, .init(servers: 3, stage: .persistence), timeLimit: .seconds(120)
        ) { cluster in
            let leader = try await cluster.checkOneLeader()
            for command in 0..<5 { _ = cluster.submit("\(command)", to: leader) }
            try await cluster.sleep(for: .seconds(1))
            found.values.append((0..<3).compactMap(cluster.inspect))
            throw LabFailure(.testError, message: "enough")
        }
        .run(seed: 3, isRecorded: true)
        let record = try RecordedRun(reading: try XCTUnwrap(result.fullRecord(of: "T.C/m")))
        for (server, state) in found.values[0].enumerated() {
            var variables: [String: RecordValue] = [:]
            var log: [RecordValue] = []
            for event in record.events where event.machine == "S\(server)" {
                guard case .fields(let changes)? = event["state"] else { continue }
                for (name, value) in changes { variables[name] = value }
                if let change = event["state"]?["log"] {
                    log = log.prefix(change["from"]!.number! - 1) + change["terms"]!.list!
                }
            }
            XCTAssertEqual(variables["role"], .text(state.role.rawValue))
            XCTAssertEqual(variables["term"], .number(state.term))
            XCTAssertEqual(variables["commitIndex"], .number(state.commitIndex))
            XCTAssertEqual(variables["lastApplied"], .number(5))
            XCTAssertEqual(log, Array(repeating: .number(state.lastTerm), count: state.lastIndex))
        }
        XCTAssertEqual(record.failure?["message"], .text("enough"))
    }

    // MARK: - Record files and timelines

    private let folder = temporaryPath()

    override func tearDown() { try? FileManager.default.removeItem(atPath: folder) }

    /// A run that kills the process cannot be repeated for recording, so its partial record is written on exit.
    func testCrashedOrBlockedRunIsRecorded() throws {
        for (method, kind) in [("testTraps", "crashed"), ("testBlocksThread", "blocked")] {
            // Give the crashing run a long watchdog limit, because printing its backtrace can be slow.
            let patience = kind == "blocked" ? "2" : "60"
            let child = try Child(method, ["LAB_SEED": "1", "LAB_WATCHDOG": patience, "LAB_TRACE": folder])
            let file = "\(folder)/GradingRaftTests.ChildFixtures.\(method)-0x1.jsonl"
            let record = try RecordedRun(reading: Array(try Data(contentsOf: URL(fileURLWithPath: file))))
            XCTAssertEqual(record.failure?["kind"], .text(kind), child.output)
            XCTAssertEqual(record.failure?["on"], .list([.text("S1")]))
            XCTAssert(record.events.contains { $0.kind == .start && $0.machine == "S1" })
        }
    }

    func testFailureWritesTimelineAndReportNamesIt() throws {
        let child = try Child("testFails", ["LAB_SEEDS": "2", "LAB_PICTURES": folder])
        let files = try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
        XCTAssertEqual(files, ["0x1", "0x2"].map { "GradingRaftTests.ChildFixtures.testFails-\($0).html" })
        XCTAssert(child.output.contains("  The timeline of this run:\n\(folder)/\(files[0])\n"), child.output)
        XCTAssert(
            child.output.contains("labs replay GradingRaftTests.ChildFixtures/testFails --seed 0x1"), child.output)
        let page = try String(contentsOfFile: "\(folder)/\(files[0])", encoding: .utf8)
        XCTAssert(page.contains("\"failure\":{\"kind\":\"noLeader\""))
    }

    /// The seed alone would not reproduce the run in the file.
    func testReportOfReplayedFileNamesThatFile() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let file = "\(folder)/smallest.json"
        try RunFile(
            test: "GradingRaftTests.ChildFixtures/testFails", rule: "noLeader", seed: 1, choices: ChoiceScript()
        ).write(to: file)
        let child = try Child("testFails", ["LAB_REPLAY": file])
        XCTAssert(child.output.contains("labs replay \(file)\n"), child.output)
    }

    func testUncreatableTraceFolderIsRejectedBeforeTestsRun() throws {
        let child = try Child("testPasses", ["LAB_TRACE": "/dev/null/records"])
        XCTAssertEqual(child.status, 2)
        XCTAssert(
            child.errors.contains("LAB_TRACE=/dev/null/records is not a writable folder"), child.errors)
        XCTAssertFalse(child.output.contains("passed:"))
    }
}
