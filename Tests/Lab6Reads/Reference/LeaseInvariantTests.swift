import Harness
import LabKit
import XCTest

@testable import Lab2Raft
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import Lab6Reads
@testable import Lab6ReadsGrading

/// Checks the invariant of leases against the reference's internal state.
final class LeaseInvariantTests: XCTestCase {
    /// While a server has a lease, no leader of a newer term has committed an entry.
    func testNoNewerLeaderCommitsDuringALease() {
        let leases = Counter()
        for seed in 1...10 as ClosedRange<UInt64> {
            let result = Scenario(
                ReadCluster<ReadServer, Clerk>.self, .init(servers: 5, hasFaultProfile: true), timeLimit: .seconds(60)
            ) { cluster in
                async let load: Void = cluster.useAtRandom(modes: [.lease, .log], for: .seconds(5), isTimeWrong: true)
                let end = cluster.world.now + .seconds(5)
                while cluster.world.now < end {
                    try Self.check(cluster, leases)
                    try await cluster.sleep(for: .milliseconds(1))
                }
                try await load
            }
            .run(seed: seed)
            XCTAssertNil(result.failure, "seed \(seed)")
        }
        XCTAssertGreaterThan(leases.count, 1000)
    }

    private static func check(_ cluster: ReadCluster<ReadServer, Clerk>, _ leases: Counter) throws {
        let group = cluster.servers.group
        for server in group.runningServers {
            let running = group.running[server]!
            let (hasLease, term) = cluster.world.visit(running.replica.raft, on: running.platform) {
                ($0.hasLease, $0.status().term)
            }
            guard hasLease else { continue }
            leases.count += 1
            for other in group.runningServers where other != server {
                let rival = group.running[other]!
                let hasCommitted = cluster.world.visit(rival.replica.raft, on: rival.platform) {
                    $0.core.isLeader && $0.core.term > term && $0.logTerm(at: $0.core.commitIndex) == $0.core.term
                }
                guard hasCommitted else { continue }
                throw LabFailure(
                    .staleRead, nodes: [server, other], term: term,
                    message: "S\(server) has a lease in term \(term), and S\(other) has committed in a newer one.")
            }
        }
    }

    /// If clocks drift far beyond `clockError`, only gets by lease become stale.
    func testLeasesFailWithBadClocks() {
        let stale = Counter()
        for seed in 1...20 as ClosedRange<UInt64> {
            let result = Scenario(
                ReadCluster<ReadServer, Clerk>.self, .init(servers: 5), timeLimit: .seconds(60)
            ) { cluster in stale.count += try await cluster.driftTooFar() }
            .run(seed: seed)
            XCTAssertNil(result.failure, "seed \(seed)")
        }
        XCTAssertGreaterThan(stale.count, 0)
        print("\(stale.count) stale gets by lease in 20 runs with clocks that are 60 % wrong")
    }
}
