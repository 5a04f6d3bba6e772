import Adversary
import Harness
import Lab2RaftGrading
import MITKit
import RunRecord
import Simulation

extension LabTestCase {
    /// Runs a scenario against three servers that replicate a counter, once for each seed.
    /// - Parameters:
    ///   - machine: the replicated state machine under test.
    ///   - maxRaftState: the size of Raft's state, in bytes, at which to take a snapshot; nil disables snapshots.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - body: the scenario, which throws a `LabFailure` when a check fails.
    public func replicatedCounter<Machine>(
        _ machine: Machine.Type, maxRaftState: Int? = nil, points: Int, file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (RSMCluster<Machine>) async throws -> Void
    ) {
        grade(
            RSMCluster<Machine>.self, .init(servers: 3, maxRaftState: maxRaftState), points: points, file: file,
            line: line, body)
    }
}

extension RSMCluster: Cluster {
    /// The parameters of a cluster that a scenario chooses.
    package struct Setup: Sendable {
        var servers: Int
        let maxRaftState: Int?

        package init(servers: Int, maxRaftState: Int?) {
            self.servers = servers
            self.maxRaftState = maxRaftState
        }
    }

    package static var rubric: Rubric { .replicatedStore }
    package static var hasOwnService: Bool { true }
    package static var answersThroughLog: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package convenience init(_ setup: Setup, in world: World) {
        self.init(size: setup.servers, world: world, maxRaftState: setup.maxRaftState)
        // MIT's steps assume that leaders change only when the test makes them.
        world.begin(oneOf: [.fair, .duplicates], isTimed: true)
    }

    package func start() {
        servers.group.recordState { [unowned self] server in
            counter(of: server).map { [("counter", .number($0.value))] }
        }
        servers.startAll()
    }

    package func recover() async throws {
        servers.endFaults()
        _ = try await servers.waitForLeader(within: .seconds(5))
        try await expectReturns(after: "all faults had ended")
        try await perform(.increment)
        try await expectEqualCounters()
    }

    package var verdict: LabFailure? { servers.missingCompaction }

    package var figures: Figures {
        Figures(
            servers: servers.size, commits: servers.commitCount, paper: raftPaper,
            parts: [.election, .log, .stateMachine], begun: servers.begunServiceParts)
    }

    /// The adversary submits increments, mostly to leaders and former leaders.
    package static func searchTarget(hasSnapshots: Bool) -> SearchTarget {
        SearchTarget(RSMCluster.self) { random in
            let servers: Int = random.pick(3, 3, 3, 5, 5)
            return Setup(servers: servers, maxRaftState: hasSnapshots ? random.pick(100, 200, 400) : nil)
        } attack: { cluster in
            let world = cluster.world
            if !hasSnapshots, world.random.chance(0.3) {
                try await cluster.reelectWhileCallsWait()
            }
            var model: FaultModel = FaultModel(.service)
            model.asksCandidates = true
            let adversary = Adversary(against: [cluster.servers.target], within: model, in: world)
            let demand = ProgressRequirement(
                .unanswered, citing: Rubric.quorumsAnswer, lack: "no call returned a response to a new increment",
                question: questionOfProgress, situation: { cluster.situation },
                work: { connected in
                    _ = try await cluster.retry(.increment, among: connected, until: world.now + .seconds(120))
                })
            world.enforces(.seconds(30), .unanswered, citing: Rubric.quorumsAnswer)
            try await adversary.run(demanding: demand) { server, _ in
                for _ in 0..<adversary.dice.pick(1, 1, 1, 3) { cluster.submit(.increment, to: server) }
            }
        }
    }
}
