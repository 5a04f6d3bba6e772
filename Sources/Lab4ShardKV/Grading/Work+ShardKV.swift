import Harness
import Lab2RaftGrading
import Lab4ShardMasterGrading
import LabKit

extension Work {
    static let migration: Work = Work(absence: "no shard moved from one group to another")
    static let deletion: Work = Work(absence: "the disks still held the shards that had been handed over")
}

extension ShardCluster {
    package func hasShown(_ work: Work) -> Bool {
        // Without the invariants, nothing observes the servers.
        guard isChecked else { return true }
        return switch work {
        // A run that has passed has read every shard after its moves.
        case .migration: showsShards ? rules.hasMovedShard : hasReassignedShard
        case .deletion: hasMetSizeLimit
        case .snapshot: hasTakenSnapshot
        default: true
        }
    }

    package func hasNeeded(_ work: Work) -> Bool {
        switch work {
        case .migration: hasReassignedShard
        case .snapshot: needsSnapshot
        default: true
        }
    }

    private var hasReassignedShard: Bool {
        master.configurations.log.hasChange { before, after in
            zip(before.shards, after.shards).contains { $0 != $1 && ![$0, $1].contains(ShardConfig.nobody) }
        }
    }

    private var hasTakenSnapshot: Bool {
        groupNumbers.contains { group in (0..<self[group].size).contains { self[group].snapshotSize(of: $0) > 0 } }
    }

    private var needsSnapshot: Bool {
        groupNumbers.contains { group in
            (0..<self[group].size).contains { self[group].raftStateSize(of: $0) >= maxRaftState ?? .max }
        }
    }
}
