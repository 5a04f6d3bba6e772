import Harness
import Lab7Membership
import LabKit
import XCTest

@testable import Lab2Raft
@testable import Lab7MembershipGrading

/// Tests that each check of Lab 7 detects its violation and explains it, using servers with injected faults.
final class MembershipCheckTests: XCTestCase {
    private func expect<Server: MemberPeer>(
        _ kind: LabFailure.Kind?, says words: String = "", of server: Server.Type, file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (MemberCluster<Server>) async throws -> Void
    ) {
        let failure = Scenario(
            MemberCluster<Server>.self, .init(servers: 6), timeLimit: .seconds(60), body: body
        ).run(seed: 1).failure
        XCTAssertEqual(failure?.kind, kind, failure?.message ?? "the run passed", file: file, line: line)
        let text = "\(failure?.message ?? "") \(failure?.question ?? "")"
        XCTAssert(words.isEmpty || text.contains(words), text, file: file, line: line)
    }

    private let old = Voters.majority([0, 1, 2])
    private let new = Voters.majority([3, 4, 5])

    func testVoterThatIsNoServerIsAMisuse() {
        for voter in [.min, -1, 6, .max] {
            AddsVoter.voter = voter
            expect(.misuse, says: "membership() reports \(voter) as a voter", of: Liar<AddsVoter>.self) { cluster in
                let leader = try await cluster.settle()
                _ = cluster.propose(Membership(voters: .majority([0, 1, 2]), learners: [3]), at: leader)
                try await cluster.write()
            }
        }
    }

    func testReferenceSolutionPassesMembershipChecks() {
        expect(nil, of: MemberServer.self) { [old, new] cluster in
            _ = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.change(to: Membership(voters: new))
        }
    }

    /// The new leader commits its predecessor's membership within `start`, and may compact it in its next step.
    func testSoleVoterMayCompactMembershipImmediatelyAfterCommit() {
        let setup: MemberCluster<MemberServer>.Setup = .init(servers: 2, first: .majority([0, 1]))
        let scenario = Scenario(MemberCluster<MemberServer>.self, setup, timeLimit: .seconds(60)) { cluster in
            cluster.servers.snapshotInterval = 1
            let leader = try await cluster.settle()
            _ = cluster.propose(Membership(voters: .majority([1 - leader])), at: leader)
            // The follower has the entry, but the leader has not received its reply.
            try await cluster.sleep(for: .milliseconds(7))
            cluster.servers.crash(leader)
            _ = try await cluster.leader(among: [1 - leader])
            _ = cluster.servers.submit("x", to: 1 - leader)
            try await cluster.sleep(for: .milliseconds(300))
        }
        for seed: UInt64 in 1...30 { XCTAssertNil(scenario.run(seed: seed).failure?.message) }
    }

    // MARK: - Servers that skip checks

    func testChangeWithDisjointQuorumsIsDetected() {
        expect(
            .incoherentChange,
            says: "A quorum of these voters can be disjoint from a quorum of the previous ones: 2 of S0, S1 and S2.",
            of: Liar<SkipsChecks>.self
        ) { [new] in _ = $0.propose(Membership(voters: new), at: try await $0.settle()) }
    }

    func testTwoUncommittedVoterChangesAreDetected() {
        expect(.twoChanges, says: "previous one, at index 2, is not", of: Liar<SkipsChecks>.self) { [old] cluster in
            let leader = try await cluster.settle()
            for voters in [.majority([0, 1, 2, 3]), old] { _ = cluster.propose(Membership(voters: voters), at: leader) }
        }
    }

    func testLearnerChangeDoesNotMaskUncommittedVoterChange() {
        expect(.wrongProposalAnswer, says: "at index 2, is not", of: Liar<SkipsChecks>.self) { [old] cluster in
            let leader = try await cluster.settle()
            for learner in [3, 4] { _ = cluster.propose(Membership(voters: old, learners: [learner]), at: leader) }
        }
        expect(.twoChanges, says: "at index 3, is not", of: Liar<SkipsChecks>.self) { [old] cluster in
            let leader = try await cluster.settle()
            let four = Voters.majority([0, 1, 2, 3])
            cluster.world.findings.circumstances = .underAdversary
            for next in [Membership(voters: four), Membership(voters: four, learners: [4]), Membership(voters: old)] {
                _ = cluster.propose(next, at: leader)
            }
        }
    }

    func testChangeBeforeCommitInCurrentTermIsDetected() {
        expect(.changedTooSoon, says: "has committed nothing of its own term yet", of: Liar<SkipsChecks>.self) {
            _ = $0.propose(Membership(voters: .majority([0, 1, 2, 3])), at: try await $0.leader())
        }
        expect(.wrongProposalAnswer, says: "has committed nothing of its own term yet", of: Liar<SkipsChecks>.self) {
            [old] in _ = $0.propose(Membership(voters: old, learners: [3]), at: try await $0.leader())
        }
    }

    func testElectionStartedByNonVoterIsDetected() {
        expect(.candidateWithoutVote, says: "S3 started an election in term", of: Liar<StartsElection>.self) {
            _ = try await $0.settle()
            $0.change(to: $0.first, at: 3)
        }
    }

    func testRepeatedRequestsToNonMemberAreDetected() {
        expect(
            .outsiderDisturbed, says: "keeps sending RequestVote to S5", of: Liar<AsksOutsider>.self
        ) {
            let leader = try await $0.settle()
            try await $0.sleep(for: .seconds(1))
            $0.change(to: $0.first, at: leader)
            try await $0.sleep(for: .seconds(1))
        }
    }

    // MARK: - Servers that give wrong answers

    func testServerUsingStaleMembershipIsDetected() {
        expect(
            .wrongMembership,
            says: "uses the membership that the cluster began with, 2 of S0, S1 and S2. The last one in "
                + "its log is the one at index 2: 2 of S0, S1 and S2, with S3 as a learner.", of: Liar<IsOneBehind>.self
        ) { [old] in
            _ = try await $0.settle()
            try await $0.commit(Membership(voters: old, learners: [3]))
            try await $0.write()
        }
    }

    func testRefusalOfValidProposalIsDetected() {
        expect(
            .wrongProposalAnswer, says: "It answered that the change is not coherent",
            of: Liar<RefusesAll>.self
        ) { [old] in
            _ = try await $0.settle()
            try await $0.accept(Membership(voters: old, learners: [3]))
        }
    }

    func testIgnoredMembershipChangeFailsAsGoalNotReached() {
        expect(.goalNotReached, says: "It was not committed after 20 s.", of: Liar<RefusesAll>.self) {
            [new] in try await $0.change(to: Membership(voters: new))
        }
    }

    // MARK: - Scenarios that expect too much

    func testUnsatisfiableExpectationsFailWithExplanation() {
        expect(.noLeader, says: "none of S3 was elected in 5 s.", of: MemberServer.self) {
            _ = try await $0.leader(among: [3])
        }
        expect(.tooSlow, says: "to commit a command. The limit is 1 ms.", of: MemberServer.self) {
            try await $0.write(at: try await $0.settle(), within: .milliseconds(1))
        }
        expect(.unexpectedCommit, says: "without a quorum: it is Monday.", of: MemberServer.self) {
            try await $0.expectNoWrite(at: try await $0.settle(), because: "it is Monday")
        }
    }
}

/// Replaces some of a server's methods with faulty ones.
protocol Lie: Sendable {
    static func membership(of server: MemberServer) -> MembershipEntry
    static func propose(_ membership: Membership, after index: Int, to server: MemberServer) -> ProposalAnswer
    static func change(to goal: Membership, by server: MemberServer)
}

// By default, each method behaves correctly.
extension Lie {
    static func membership(of server: MemberServer) -> MembershipEntry { server.assumeIsolated { $0.membership() } }
    static func propose(_ membership: Membership, after index: Int, to server: MemberServer) -> ProposalAnswer {
        server.assumeIsolated { $0.propose(membership, after: index) }
    }
    static func change(to goal: Membership, by server: MemberServer) { server.assumeIsolated { $0.change(to: goal) } }
}

enum SkipsChecks: Lie {
    static func propose(_ membership: Membership, after index: Int, to server: MemberServer) -> ProposalAnswer {
        .accepted(index: server.raft.assumeIsolated { raft in raft.step { $0.append(membership) } })
    }
}

enum StartsElection: Lie {
    static func change(to goal: Membership, by server: MemberServer) {
        server.raft.assumeIsolated { raft in raft.step { $0.startElection() } }
    }
}

enum AsksOutsider: Lie {
    static func change(to goal: Membership, by server: MemberServer) {
        let outsider = server.raft.assumeIsolated { $0.peers[5] }
        // The term is so old that the request has no effect.
        let question = RequestVote(term: -1, candidateID: 0, lastLogIndex: 0, lastLogTerm: 0)
        Task { for _ in 0..<5 { _ = await outsider.call(question) } }
    }
}

enum IsOneBehind: Lie {
    static func membership(of server: MemberServer) -> MembershipEntry {
        let entry = server.assumeIsolated { $0.membership() }
        let first = MembershipEntry(index: 0, membership: Membership(voters: entry.membership.voters))
        return server.raft.assumeIsolated { $0.status().isLeader } ? entry : first
    }
}

enum AddsVoter: Lie {
    /// Used on the run's thread only, which is the test's own.
    nonisolated(unsafe) static var voter = 0

    static func membership(of server: MemberServer) -> MembershipEntry {
        var entry = server.assumeIsolated { $0.membership() }
        if entry.index > 0 { entry.membership.voters = .majority([0, 1, 2, voter]) }
        return entry
    }
}

enum RefusesAll: Lie {
    static func propose(_ membership: Membership, after index: Int, to server: MemberServer) -> ProposalAnswer {
        .notCoherent
    }
    static func change(to goal: Membership, by server: MemberServer) {}
}

/// The reference server, with one injected fault.
actor Liar<Injected: Lie>: MemberPeer {
    nonisolated let node: Node
    private nonisolated let server: MemberServer

    init(node: Node, peers: [Peer], me: Int, first: Membership, apply: @escaping Apply) {
        self.node = node
        server = MemberServer(node: node, peers: peers, me: me, first: first, apply: apply)
    }

    nonisolated var raft: Raft { server.raft }
    func run() async throws { try await server.run() }
    // The wrapped server shares this actor's node, so the two never run concurrently.
    func membership() -> MembershipEntry { Injected.membership(of: server) }
    func propose(_ membership: Membership, after index: Int) -> ProposalAnswer {
        Injected.propose(membership, after: index, to: server)
    }
    func change(to goal: Membership) { Injected.change(to: goal, by: server) }
}
