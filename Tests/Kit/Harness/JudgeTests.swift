import Experiments
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// How each profile classifies the findings of a run.
final class JudgeTests: XCTestCase {
    private static let early = LabFailure(.tooSoon, message: "early")
    private static let slow = LabFailure(.tooSlow, message: "slow")
    private static let stuck = LabFailure(.noLeader, message: "stuck")
    private static let unsafe = LabFailure(.votedTwice, message: "unsafe")

    func testMinorViolationFailsOnlyItsDedicatedTest() {
        let body: Body = { cluster in
            for _ in 0..<3 { cluster.world.violate(Self.early) }
            try cluster.world.report(Self.slow)
            try await cluster.world.sleep(for: .seconds(1))
        }
        XCTAssertEqual(verdict("testPlain", body), "passed; 9A.2, 9A.3")
        XCTAssertEqual(verdict("testTimers", body), "9A.2; tooSlow")
        XCTAssertEqual(verdict("testSpeed", body), "9A.3; 9A.2")
        XCTAssertEqual(scenario("testSpeed", body).run(seed: 1).virtualSeconds, 1)
        XCTAssertEqual(verdict("testPlain", in: .mit, body), "9A.3; 9A.2")
        XCTAssertEqual(verdict("testPlain", in: .strict, body), "9A.2; ")
    }

    func testMinorViolationDoesNotMaskSafetyViolation() {
        let body: Body = { cluster in
            cluster.world.violate(Self.early)
            try await cluster.world.sleep(for: .seconds(1))
            cluster.world.violate(Self.unsafe)
        }
        for profile in [Profile.standard, .mit] {
            XCTAssertEqual(verdict("testTimers", in: profile, body), "9A.10; 9A.2")
        }
    }

    func testExplicitCheckAlwaysFailsInstructorAddedTest() {
        for target in ["Lab9AHidden", "Lab9ATests"] {
            XCTAssertEqual(verdict("testAdded", of: target) { $0.world.violate(Self.early) }, "passed; 9A.2")
            XCTAssertEqual(verdict("testAdded", of: target) { try $0.world.report(Self.slow) }, "tooSlow; ")
            XCTAssertEqual(verdict("testAdded", of: target) { $0.world.fail(Self.early) }, "9A.2; ")
            XCTAssertEqual(verdict("testAdded", of: target) { _ in throw Self.early }, "9A.2; ")
        }
        XCTAssertEqual(verdict("testTimers", of: "Lab9AHidden") { $0.world.violate(Self.early) }, "passed; 9A.2")
    }

    func testAScenarioThatEndsEarlyMustStillRecover() {
        let body: Body = { cluster in
            cluster.failureOfRecovery = Self.stuck
            throw cluster.world.endScenario(with: Self.slow)
        }
        XCTAssertEqual(verdict("testPlain", body), "9A.1; 9A.3")
    }

    func testMITProfileFailsOnlyOnMITChecksAndSafetyViolations() {
        XCTAssertEqual(verdict("testPlain", in: .mit) { $0.failureOfRecovery = Self.stuck }, "passed; 9A.1")
        XCTAssertEqual(verdict("testPlain", in: .mit) { try $0.world.report(Self.stuck) }, "passed; 9A.1")
        XCTAssertEqual(verdict("testPlain") { try $0.world.report(Self.stuck) }, "9A.1; ")
        XCTAssertEqual(verdict("testPlain", in: .mit) { _ in throw Self.stuck }, "9A.1; ")
        XCTAssertEqual(verdict("testPlain", in: .mit) { $0.failureOfRecovery = Self.unsafe }, "9A.10; ")
        XCTAssertEqual(
            verdict("testPlain", in: .mit) {
                $0.failureOfRecovery = Self.stuck
                $0.verdict = Self.unsafe
            },
            "9A.10; 9A.1")
    }

    func testMITProfilePenalisesOnlyAdviceThatMITEnforces() {
        let rubric: Rubric = Rubric(
            lab: "Lab9Sample", buildsOn: [.kit], requirements: Rubric.sample.requirements,
            mitTests: ["testTimers", "testSpeed"], advice: ["9A.2", "9A.3"])
        func ruling(_ test: String, on finding: LabFailure) -> Ruling {
            Judge(test: "Lab9ATests.T/\(test)", rubric: rubric, profile: .mit).ruling(on: finding, in: [])
        }
        XCTAssertEqual(ruling("testTimers", on: Self.early), .warning)
        XCTAssertEqual(ruling("testSpeed", on: Self.slow), .charged)
    }

    func testPointsDependOnProfile() {
        func points(_ method: String) -> [Int?] {
            [Profile.mit, .standard, .strict].map {
                Rubric.sample.points(of: TestName("Lab9ATests.T/\(method)"), declared: 4, in: $0)
            }
        }
        XCTAssertEqual(points("testPlain"), [4, 4, 4])
        XCTAssertEqual(points("testSpeed"), [nil, 4, 4])
        XCTAssertEqual(points("testAdded"), [4, 4, 4])
    }

    func testExperimentStopsAtMinorViolationThatFailsTest() {
        let body: Body = { cluster in
            try await cluster.world.sleep(for: .seconds(1))
            cluster.world.violate(Self.early)
            try await cluster.world.sleep(for: .seconds(5))
        }
        let outcome = scenario("testTimers", body).run(Experiment(seed: 1))
        XCTAssertEqual(outcome.failure?.rule, "tooSoon")
        XCTAssertEqual(outcome.end, 1_000_000_000)
        XCTAssertNil(scenario("testPlain", body).run(Experiment(seed: 1)).failure)
    }

    func testTimeLimitFailureNamesRepeatedRequest() throws {
        let result = Scenario(CustomCluster.self, (), timeLimit: .seconds(10)) { cluster in
            let servers = cluster.addServers(["S0"]) { node, _, _ in Refuser(node: node) }
            try await cluster.addClient("C0", of: servers) { Asker(node: $0, peer: $1[0]) }.ask()
        }.run(seed: 1)
        let message = try XCTUnwrap(result.failure?.message)
        XCTAssert(
            message.contains("C0 sent Ask(id: 7) 10 times, and the last reply was Reply(isDone: false)"),
            message)
        XCTAssertEqual(result.finding?.citation.requirement, "Kit.5")
    }

    private typealias Body = @Sendable (Scripted) async throws -> Void

    private func scenario(
        _ method: String, of target: String = "Lab9ATests", in profile: Profile = .standard, _ body: @escaping Body
    ) -> Scenario<Scripted> {
        let judge = Judge(test: "\(target).T/\(method)", rubric: .sample, profile: profile)
        return Scenario(Scripted.self, (), timeLimit: .seconds(10), judge: judge, body: body)
    }

    /// Returns the requirement or failure kind of the test's failure and of each warning.
    private func verdict(
        _ method: String, of target: String = "Lab9ATests", in profile: Profile = .standard, _ body: @escaping Body
    ) -> String {
        func name(_ finding: Finding) -> String { finding.citation.requirement ?? finding.citation.kind }
        let result = scenario(method, of: target, in: profile, body).run(seed: 1)
        return "\(result.finding.map(name) ?? "passed"); \(result.warnings.map(name).joined(separator: ", "))"
    }
}

/// A cluster without servers, whose findings the test chooses.
private final class Scripted: Cluster, @unchecked Sendable {
    static let hasOwnService = true
    let world: World
    let figures = Figures(servers: 0, commits: 0, paper: "")
    var failureOfRecovery, verdict: LabFailure?

    init(_ setup: Void, in world: World) { self.world = world }
    func start() {}
    func recover() async throws { if let failureOfRecovery { throw failureOfRecovery } }
}

private struct Ask: RPC {
    struct Reply: Codable, Sendable { let isDone: Bool }
    let id: Int
}

private actor Refuser: LabActor {
    nonisolated let node: Node
    init(node: Node) { self.node = node }
    func run() async throws { node.serve(Ask.self) { _ in Ask.Reply(isDone: false) } }
}

private actor Asker: NodeActor {
    nonisolated let node: Node
    private let peer: Peer
    init(node: Node, peer: Peer) {
        self.node = node
        self.peer = peer
    }

    func ask() async throws {
        while await peer.call(Ask(id: 7))?.isDone != true { try await node.clock.sleep(for: .seconds(1)) }
    }
}
