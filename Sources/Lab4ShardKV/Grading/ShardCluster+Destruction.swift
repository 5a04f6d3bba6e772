import Diagnosis
import Foundation
import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit
import Linearizability

// A group that waits for a destroyed shard serves no wrong value, so its clients see only a stall. To tell the two
// apart, the graders look for the shard's data in the servers' variables.

extension ShardCluster {
    /// Learns whether this solution keeps a shard that it has set aside where reflection can read it.
    func noteDeparture(of shard: Int, from server: Int, in group: Int) {
        guard showsShards, !showsDepartures, departuresSeen < 3, let write = lastingWrites(to: shard).first else {
            return
        }
        departuresSeen += 1
        showsDepartures = holds(write.value, on: server, in: group) == true
    }

    /// The failure if a group waits for a shard whose data no server has any more; nil if that is not certain.
    func findDestroyedShard() -> LabFailure? {
        let states: [ShardKVState] = groupNumbers.compactMap(stateOfCompleteLeader)
        guard showsDepartures, states.count == groupNumbers.count else { return nil }
        for (group, state) in zip(groupNumbers, states) {
            for (shard, owner) in state.configuration.shards.enumerated()
            where owner == group && !state.serves.contains(shard) {
                guard let write = lastingWrites(to: shard).first(where: { isGone($0.value) }) else { continue }
                return LabFailure(
                    .shardDestroyed, nodes: machines(of: groupNumbers), index: state.configuration.number,
                    message: """
                        group \(group) waits for shard \(shard) in configuration \(state.configuration.number), but \
                        that shard's data is gone. A client's write of \(oneLine(bytes: Array(write.value.utf8))) to \
                        key '\(write.key)' had completed. Every group has committed its whole log, and no server has \
                        that value in its state. \(situation)
                        """,
                    question: """
                        Does the old owner delete a shard only after the new owner has executed its installation? Does \
                        a deletion name its configuration, so that a late one cannot hit a newer copy? Does a snapshot \
                        include the shards that are set aside?
                        """
                ).concerning(shard: shard, key: write.key)
            }
        }
        return nil
    }

    /// The state of a group's leader, if it has committed its whole log and is in the group's newest configuration.
    /// Otherwise the log may hold data that the state lacks, and so may a server that is down.
    private func stateOfCompleteLeader(of group: Int) -> ShardKVState? {
        guard self[group].runningServers.count == self[group].size, let leader = self[group].leader,
            let raft = raftRules[group]?.lastSeen(leader),
            raft.commitIndex == raft.lastIndex, let state = self[group].look(at: leader, { $0.inspect() }),
            state.configuration.number == reached(by: group)
        else { return nil }
        return state
    }

    /// For each key of a shard, its latest completed write, unless that is empty or a put may have replaced it.
    private func lastingWrites(to shard: Int) -> [(key: String, value: String)] {
        let configuration: ShardConfig = master.configurations.log.latest
        var writes: [String: (value: String, call: Int)] = [:]
        var puts: [(key: String, call: Int, end: Int)] = []
        for operation in clients.history.operations where configuration.shard(of: operation.input.key) == shard {
            switch operation.input {
            case .get: continue
            case .put(let key, let value):
                puts.append((key, operation.call, operation.end ?? .max))
                fallthrough
            case .append(let key, let value):
                if operation.end != nil { writes[key] = (value, operation.call) }
            }
        }
        return writes.filter { key, write in
            !write.value.isEmpty && !puts.contains { $0.key == key && $0.call != write.call && $0.end > write.call }
        }.map { ($0.key, $0.value.value) }.sorted { $0.key < $1.key }
    }

    private func isGone(_ value: String) -> Bool {
        groupNumbers.allSatisfy { group in
            self[group].runningServers.allSatisfy { holds(value, on: $0, in: group) == false }
        }
    }

    /// Whether a server has a value outside its Raft; nil if its state is too large to search.
    private func holds(_ value: String, on server: Int, in group: Int) -> Bool? {
        // A long value may be stored in pieces.
        let ends: [Data] = [Data(value.utf8.prefix(8)), Data(value.utf8.suffix(8))]
        return self[group].look(at: server) { replica -> Bool? in
            let traversal = Traversal(of: replica, budget: 100_000)
            traversal.visited.insert(ObjectIdentifier(replica.raft))
            return traversal.contains(in: replica) { bytes in ends.contains { bytes.range(of: $0) != nil } }
        } ?? nil
    }
}

extension Traversal {
    /// Whether any text or bytes within a value satisfy a condition; nil if the budget is spent first.
    fileprivate func contains(in root: Any, where condition: (Data) -> Bool) -> Bool? {
        var pending: [Any] = [root]
        while let value = pending.popLast() {
            switch open(value) {
            case .scalar:
                let bytes: Data? = (value as? String).map { Data($0.utf8) } ?? (value as? [UInt8]).map { Data($0) }
                if (bytes ?? value as? Data).map(condition) == true { return true }
            case .optional(let wrapped): pending += wrapped.map { [$0] } ?? []
            case .fields(let properties, _): pending += properties.map(\.value)
            case .enumeration(_, let payload): pending.append(payload)
            case .list(let children): pending += children.map(\.value)
            case .table(_, let rows): pending += rows().compactMap(\.value)
            case .opaque, .visited: break
            case .overBudget: return nil
            }
        }
        return false
    }
}
