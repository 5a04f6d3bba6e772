import Harness
import KeyValueClients
import Linearizability
import Simulation

extension RecordedClients where Object == VersionedRegisterModel {
    /// A key at one of its versions. Keys are compared as bytes, as the model does.
    private struct KeyVersion: Hashable {
        let key: [UInt8]
        let version: Int

        init(_ key: String, _ version: Int) {
            self.key = Array(key.utf8)
            self.version = version
        }
    }

    /// Checks that no put returned `maybe` although the key kept the put's version throughout the call. No server can
    /// have executed such a put, so the clerk must have stopped retrying too early.
    /// - Throws: `needlessMaybe`, or the failure of a history that is not linearizable.
    package func expectNoAbandonedPut() throws {
        let operations = history.operations
        guard operations.contains(where: { $0.output == .maybe }) else { return }
        // Each version was current at least from `since` to `until`.
        var since: [KeyVersion: Int] = [:]
        var until: [KeyVersion: Int] = [:]
        for operation in operations {
            guard let end = operation.end else { continue }
            let (found, left): (Int, Int)
            switch (operation.input, operation.output) {
            case (.get, .value(_, let version)):
                found = version
                left = version
            case (.get, .noKey):
                found = 0
                left = 0
            case (.put(_, _, let version), .done):
                found = version
                left = version &+ 1
            default: continue
            }
            until[KeyVersion(operation.input.key, found)] = operation.call
            let reached: KeyVersion = KeyVersion(operation.input.key, left)
            since[reached] = min(since[reached] ?? end, end)
        }
        for (index, operation) in operations.enumerated() where operation.output == .maybe {
            guard case .put(let key, _, let version) = operation.input, let end = operation.end,
                version == 0 || since[KeyVersion(key, version), default: .max] < operation.call,
                until[KeyVersion(key, version), default: .min] > end
            else { continue }
            // This reasoning holds only if the history is linearizable.
            if let failure { throw failure }
            let machine: Int = history.machine(of: operation.client)
            var abandoned: LabFailure = LabFailure(
                .needlessMaybe, nodes: [machine], since: VirtualTime(nanoseconds: UInt64(operation.call)),
                message: """
                    \(world.names[machine])'s put of '\(key)' with version \(version) returned maybe, but a later \
                    operation found that version still current. No server had executed the put when it returned.
                    """,
                question: """
                    Does the clerk keep trying until a server has executed the put, however long that takes? Does it \
                    return maybe only after that server has rejected the put?
                    """)
            abandoned.lastEvent = VirtualTime(nanoseconds: UInt64(end))
            throw abandoned.showing(operations: [history.recordNumbers[index]])
        }
    }
}
