import Harness
import LabKit

/// Four types as one `ShardedSolution`, for the deprecated form of `shardKV`.
public enum ShardedTypes<
    Master: ShardMasterServer, MasterClerk: ShardMasterClerk, Server: ShardKVServer, Clerk: ShardKVClerk
>: ShardedSolution {}

extension LabTestCase {
    /// Runs a scenario against a sharded service that is given as four separate types.
    @available(*, deprecated, message: "name the four types in a ShardedSolution, and pass that")
    public func shardKV<
        Master: ShardMasterServer, MasterClerk: ShardMasterClerk, Server: ShardKVServer, Clerk: ShardKVClerk
    >(
        _ master: Master.Type, _ masterClerk: MasterClerk.Type, _ server: Server.Type, _ clerk: Clerk.Type,
        isUnreliable: Bool = false, maxRaftState: Int? = nil, isTimed: Bool = false, points: Int,
        timeLimit: Duration = .seconds(120), file: StaticString = #filePath, line: UInt = #line,
        _ body:
            @escaping @Sendable (ShardCluster<ShardedTypes<Master, MasterClerk, Server, Clerk>>) async throws -> Void
    ) {
        shardKV(
            ShardedTypes<Master, MasterClerk, Server, Clerk>.self, isUnreliable: isUnreliable,
            maxRaftState: maxRaftState, isTimed: isTimed, points: points, timeLimit: timeLimit, file: file, line: line,
            body)
    }
}
