import KitSupport
import Lab2Raft
import LabKit
import ProgramHost
import SimulatedWorld

/// What a key/value server adds to Raft's part of the protocol. See Sources/Docs/protocol-stores.md.
final class StoreAdapter: HostedService, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private(set) var state: KeyValueServerState = KeyValueServerState(duplicateTableEntries: 0, waitingRequests: 0)
    private let platform: SimulatedPlatform
    private let maxRaftState: Int?

    init(on node: Node, maxRaftState: Int?) {
        platform = node.platform as! SimulatedPlatform
        self.maxRaftState = maxRaftState
    }

    var fieldsOfStart: [JSON.Field] { PlainService.fields("store", maxRaftState: maxRaftState) }

    /// Measuring encodes the whole log, which is short only if there are snapshots.
    var commonFields: [JSON.Field] {
        maxRaftState == nil ? [] : [("savedBytes", .integer(platform.storage.raftState.bytes { _ in }.count))]
    }

    func finishStep(_ done: Effect) throws(ProgramFault) {
        guard !Limitation.storeSizes.applies else { return }
        // Such a program can go on with the tests that need only Raft.
        guard done.has("store") else { return platform.world.fail(missingStore) }
        let form: String = "an object with the counts \"duplicateTableEntries\" and \"waitingRequests\""
        state = try done.get("store", as: form) { figures in
            guard let entries = figures["duplicateTableEntries"]?.integer,
                let requests = figures["waitingRequests"]?.integer, min(entries, requests) >= 0
            else { return nil }
            return KeyValueServerState(duplicateTableEntries: entries, waitingRequests: requests)
        }
    }

    private var missingStore: LabFailure {
        LabFailure(
            .misuse, nodes: [platform.machine.number],
            message: "\(platform.name) was started as a key/value server, but its done has no field \"store\".",
            question: """
                Does the command start your store, such as store.py, or only your Raft? See \
                \(TestedProgram.path("Sources/Docs/protocol-stores.md")).
                """)
    }
}
