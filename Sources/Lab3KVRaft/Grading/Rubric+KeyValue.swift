import Harness
import Lab2RaftGrading

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let keyValue: Rubric = Rubric(
        lab: "Lab3KVRaft", buildsOn: [.raft], requirements: storeRequirements + snapshotRequirements,
        mitTests: [
            "testBasic", "3A/testSpeed", "testConcurrent", "testUnreliable", "testUnreliableOneKey", "testOnePartition",
            "testManyPartitionsOneClient", "testManyPartitionsManyClients", "testPersistOneClient",
            "testPersistConcurrent", "testPersistConcurrentUnreliable", "testPersistPartition",
            "testPersistPartitionUnreliable", "testPersistPartitionUnreliableLinearizable", "testSnapshotBasic",
            "testSnapshotInstall", "testSnapshotInstallUnreliable", "testSnapshotInstallCrash",
            "testSnapshotInstallUnreliableCrash", "testSnapshotAllCrash", "testSnapshotInit", "testSnapshotRPC",
            "testSnapshotSize", "3B/testSpeed", "testSnapshotRecover", "testSnapshotRecoverManyClients",
            "testSnapshotUnreliable", "testSnapshotUnreliableRecover",
            "testSnapshotUnreliableRecoverConcurrentPartition",
            "testSnapshotUnreliableRecoverConcurrentPartitionLinearizable",
        ],
        advice: ["3B.13"],
        work: ["3A": .replication, "3B": .snapshot])
}
