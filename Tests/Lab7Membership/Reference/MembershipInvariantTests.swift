import Harness
import LabKit
import XCTest

@testable import Lab2Raft
@testable import Lab7Membership
@testable import Lab7MembershipGrading

/// White-box tests of the invariants that membership changes rely on.
final class MembershipInvariantTests: XCTestCase {
    /// At no moment could two servers be elected by disjoint quorums.
    func testDisjointQuorumsCanNeverElectTwoLeaders() {
        let looks = Counter()
        for seed in 1...5 as ClosedRange<UInt64> {
            let result = Scenario(
                MemberCluster<MemberServer>.self, .init(servers: 6, hasFaultProfile: true), timeLimit: .seconds(60)
            ) { cluster in
                let voters = [[0, 1, 2], [3, 4, 5], [0, 1, 2, 3], [2, 3, 4], [0, 2, 3, 4, 5]].map {
                    Voters.majority($0)
                }
                async let load: Void = cluster.changeAtRandom(among: voters, for: .seconds(4))
                let end = cluster.world.now + .seconds(4)
                while cluster.world.now < end {
                    try Self.check(cluster)
                    looks.count += 1
                    try await cluster.sleep(for: .milliseconds(10))
                }
                try await load
            }
            .run(seed: seed)
            XCTAssertNil(result.failure, "seed \(seed)")
        }
        XCTAssertGreaterThan(looks.count, 1000)
    }

    private static func check(_ cluster: MemberCluster<MemberServer>) throws {
        let states = (0..<cluster.size).map { cluster.servers.inspect($0) }
        /// The servers that would vote for a candidate, because their logs are not more up-to-date.
        func supporters(of candidate: RaftState) -> [Int] {
            states.indices.filter { voter in
                guard let state = states[voter] else { return false }
                return state.lastTerm != candidate.lastTerm
                    ? state.lastTerm < candidate.lastTerm : state.lastIndex <= candidate.lastIndex
            }
        }
        let candidates = states.indices.compactMap { server -> (server: Int, voters: Voters, supporters: [Int])? in
            guard let state = states[server], let voters = cluster.membership(of: server)?.membership.voters else {
                return nil
            }
            let supporters = supporters(of: state)
            return voters.canDecide(supporters.contains) ? (server, voters, supporters) : nil
        }
        for one in candidates {
            for other in candidates where other.server > one.server && other.voters != one.voters {
                let areApart = (0..<(1 << cluster.size)).contains { some in
                    one.voters.canDecide { some >> $0 & 1 == 1 && one.supporters.contains($0) }
                        && other.voters.canDecide { some >> $0 & 1 == 0 && other.supporters.contains($0) }
                }
                guard areApart else { continue }
                throw LabFailure(
                    .twoLeaders, nodes: [one.server, other.server],
                    message: """
                        S\(one.server) and S\(other.server) could both be elected, by servers of whom none votes for \
                        both. \(cluster.situation)
                        """)
            }
        }
    }

    /// Either half of a joint configuration fails permanently. The cluster must still reach a third set of voters, by
    /// way of the surviving half.
    func testChangeCompletesAfterHalfOfJointConfigurationFails() {
        for isNewLost in [true, false] {
            let setup = MemberCluster<MemberServer>.Setup(servers: 9)
            let result = Scenario(MemberCluster<MemberServer>.self, setup, timeLimit: .seconds(60)) { cluster in
                let trios = (0..<3).map { Voters.majority(Array(3 * $0..<3 * $0 + 3)) }
                let leader = try await cluster.settle()
                try await cluster.commit(Membership(voters: trios[0], learners: trios[1].servers))
                try await cluster.commit(Membership(voters: .all([trios[0], trios[1]])))
                for server in trios[isNewLost ? 1 : 0].servers where server != leader { cluster.servers.crash(server) }
                // Wait until the leader has missed some replies from the crashed servers.
                try await cluster.sleep(for: .milliseconds(300))
                try await cluster.change(to: Membership(voters: trios[2]))
            }
            .run(seed: 1)
            XCTAssertNil(result.failure, "the new voters are lost: \(isNewLost)")
        }
    }

    /// In a joint configuration, both the old and the new voters must confirm the leader before it answers a read (Lab
    /// 6).
    func testReadInJointConfigurationNeedsBothQuorums() {
        let result = Scenario(MemberCluster<MemberServer>.self, .init(servers: 6), timeLimit: .seconds(60)) { cluster in
            let old = Voters.majority([0, 1, 2])
            let new = Voters.majority([3, 4, 5])
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))
            let read = { () -> Flag in
                let isAnswered = Flag()
                _ = cluster.look(at: leader) { server in
                    Task { if await server.raft.readIndex() != nil { isAnswered.isSet = true } }
                }
                return isAnswered
            }
            var reading = read()
            try await cluster.sleep(for: .milliseconds(15))
            XCTAssert(reading.isSet)
            for server in [3, 4] { cluster.servers.disconnect(server) }
            reading = read()
            try await cluster.sleep(for: .milliseconds(200))
            XCTAssertFalse(reading.isSet, "two of the new voters didn't answer")
            for server in [3, 4] { cluster.servers.connect(server) }
            try await cluster.sleep(for: .milliseconds(200))
            XCTAssert(reading.isSet)
        }
        .run(seed: 1)
        XCTAssertNil(result.failure)
    }
}
