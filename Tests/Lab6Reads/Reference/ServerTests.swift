import Harness
import LabKit
import XCTest

@testable import Lab2Raft
@testable import Lab2RaftGrading
@testable import Lab6Reads
@testable import Lab6ReadsGrading

/// How the reference's server ends work that it cannot finish.
final class ServerTests: XCTestCase {
    private typealias Store = ReadCluster<ReadServer, Clerk>

    private func failure(_ body: @escaping @Sendable (Store) async throws -> Void) -> LabFailure? {
        Scenario(Store.self, .init(servers: 3), timeLimit: .seconds(60), body: body).run(seed: 1).failure
    }

    private static func raft(of server: Int, in cluster: Store) -> Raft {
        cluster.servers.group.running[server]!.replica.raft
    }

    func testACommandThatCannotBeDecodedStopsTheServer() {
        let failure = failure { cluster in
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            _ = await Self.raft(of: leader, in: cluster).start([])
            try await cluster.sleep(for: .seconds(1))
            _ = await Self.raft(of: leader, in: cluster).start([255])
            try await cluster.sleep(for: .seconds(1))
        }
        XCTAssertEqual(failure?.kind, .runThrew)
        XCTAssert(failure?.message.contains("at log index 3 as Write") == true, failure?.message ?? "")
    }

    /// The vote request alone must end the read, because no new leader ever contacts this server.
    func testAWaitingReadEndsWhenAVoteRequestDeposesTheLeader() {
        let hasEnded = Flag()
        let failure = failure { cluster in
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            let raft = Self.raft(of: leader, in: cluster)
            let others = Set(cluster.others(than: leader))
            // Without replies, no server can be confirmed or elected.
            cluster.messages.drop(.replies(from: Set(0..<3), to: Set(0..<3)))
            cluster.messages.drop(.requests(from: [leader], to: others))
            let isRefused = Flag()
            Task { isRefused.isSet = await raft.readIndex() == nil }
            hasEnded.isSet = try await cluster.wait(within: .seconds(2)) { isRefused.isSet }
            cluster.messages.endAll()
        }
        XCTAssertNil(failure)
        XCTAssert(hasEnded.isSet)
    }
}
