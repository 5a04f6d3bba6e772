import KitSupport
import LabKit
import SimulatedWorld
import Simulation

/// What the servers of a cluster have applied. It checks that all apply the same command at an index, that each applies
/// the indexes in order with no gap or repetition, and that a snapshot holds the state that its entries lead to.
package struct AppliedLog {
    /// The state of the harness's service: a digest of all commands up to an index.
    struct ServiceState: Codable {
        var index: Int
        var digest: UInt64
    }

    /// What the first server to apply an index applied there.
    private var commands: [Int: (bytes: [UInt8], server: Int)] = [:]
    /// Servers that applied an index, ever.
    private var appliers: [Int: Set<Int>] = [:]
    /// The last index that each server applied since it started.
    private var lastApplied: [Int]
    /// The snapshot that each server started with, until the server applies anything.
    private var restored: [Int: (index: Int, bytes: [UInt8])] = [:]
    /// The highest index that any server applied.
    package private(set) var lastIndex = 0
    /// The digest of all commands up to each index, from 0.
    private var digests: [UInt64] = [0]
    /// Whether the service takes snapshots (Lab 3B).
    package var hasSnapshots = false

    package init(servers: Int) {
        lastApplied = Array(repeating: 0, count: servers)
    }

    /// Raft's `lastApplied` is volatile (Figure 2), so a restarted server applies everything again.
    package mutating func serverDidStart(_ server: Int) {
        lastApplied[server] = 0
        restored[server] = nil
    }

    /// A server has started with a snapshot. Raft may hand it to the service. Or it may go on with the next command,
    /// and leave it to the service to read the snapshot from the disk, as in MIT's lab.
    /// - Parameters:
    ///   - bytes: the snapshot on its disk.
    ///   - index: the index after which its log begins.
    package mutating func serverDidRestore(_ server: Int, snapshot bytes: [UInt8], upTo index: Int) {
        restored[server] = (index, bytes)
    }

    /// Lets the service read the server's initial snapshot from the disk, unless Raft has already applied something.
    /// - Parameter mayOverlap: whether the log may still hold entries that the snapshot covers.
    /// - Throws: `wrongSnapshot` if that is not the snapshot that the log begins after.
    @_optimize(none)
    package mutating func readSnapshotFromDisk(on server: Int, mayOverlap: Bool = false) throws(LabFailure) {
        guard let (index, bytes) = restored.removeValue(forKey: server) else { return }
        // Accept bytes that cannot be decoded, because a solution may wrap the snapshot in its own format.
        let made = Self.index(ofSnapshot: bytes)
        if mayOverlap, let made, made > index { return advance(server, to: made) }
        guard bytes.isEmpty || made ?? index != index else { return advance(server, to: index) }
        let found = made.map { "the snapshot on its disk was made at index \($0)" } ?? "its disk has no snapshot"
        throw LabFailure(
            .wrongSnapshot, nodes: [server], index: index, section: "7",
            message: "S\(server) restarted with a log that begins after index \(index), but \(found).",
            question: Self.savingQuestion)
    }

    /// The index at which the service made a snapshot; nil if these are not the service's bytes.
    package static func index(ofSnapshot bytes: [UInt8]) -> Int? {
        (try? WireDecoder().decode(ServiceState.self, from: bytes))?.index
    }

    /// The last index that a server's service has, or can read from the snapshot that the server started with.
    package func lastAvailableIndex(on server: Int) -> Int {
        restored[server].map { max($0.index, Self.index(ofSnapshot: $0.bytes) ?? 0) } ?? lastApplied[server]
    }

    private static let savingQuestion: String = """
        Is every snapshot saved in one call with the log that follows it, including a snapshot from InstallSnapshot? \
        Do later saves keep it?
        """

    private mutating func advance(_ server: Int, to index: Int) {
        for passed in lastApplied[server]..<index { appliers[passed + 1, default: []].insert(server) }
        lastApplied[server] = index
    }

    /// Records what a server applies, and throws if that violates an invariant.
    package mutating func apply(_ message: ApplyMessage, on server: Int) throws(LabFailure) {
        switch message {
        case .command(let index, let term, let bytes):
            if index > 1, let start = restored[server]?.index {
                let followsSnapshot = lastAvailableIndex(on: server) == index - 1
                if followsSnapshot || start == index - 1 {
                    try readSnapshotFromDisk(on: server, mayOverlap: followsSnapshot)
                }
            }
            restored[server] = nil
            try checkOrder(index, on: server, term: term)
            try checkCommand(bytes, at: index, on: server, term: term)
            lastApplied[server] = index
            appliers[index, default: []].insert(server)
            lastIndex = max(lastIndex, index)
        case .snapshot(let index, let term, let bytes):
            try checkSnapshot(bytes, at: index, on: server, term: term)
            restored[server] = nil
            advance(server, to: index)
        }
    }

    /// The state of a service that has applied everything up to an index, as a snapshot holds it.
    package func state(at index: Int) -> [UInt8] {
        let state = ServiceState(index: index, digest: digests.indices.contains(index) ? digests[index] : 0)
        return (try? WireEncoder().encode(state)) ?? []
    }

    @_optimize(none)
    private func checkSnapshot(_ bytes: [UInt8], at index: Int, on server: Int, term: Int) throws(LabFailure) {
        func violation(_ kind: LabFailure.Kind, _ fact: String, _ question: String) -> LabFailure {
            LabFailure(
                kind, nodes: [server], term: term, index: index, section: "7", message: "S\(server) \(fact)",
                question: question)
        }
        guard hasSnapshots else {
            throw LabFailure(
                .misuse, nodes: [server], term: term, index: index,
                message: """
                    S\(server) applied a snapshot up to index \(index), but Lab 2 has no snapshots. Pass every command \
                    to \(word: .apply), in order.
                    """)
        }
        // A snapshot exactly at the last applied index is allowed, because it changes nothing.
        guard index >= lastApplied[server] else {
            throw violation(
                .applyOrder,
                """
                applied a snapshot up to index \(index), but its service has already applied everything up to \
                \(lastApplied[server]), so its state goes back in time.
                """, "Does the server ignore a late or duplicate snapshot that is older than lastApplied?")
        }
        let isFromDisk = restored[server].map { $0.index == index && $0.bytes == bytes } ?? false
        guard let state = try? WireDecoder().decode(ServiceState.self, from: bytes) else {
            throw violation(
                .wrongSnapshot, "applied \(bytes.count) bytes as a snapshot that the service never made.",
                isFromDisk && bytes.isEmpty
                    ? Self.savingQuestion
                    : "Are the bytes that \(word: .snapshot) received saved and sent unchanged?")
        }
        guard state.index == index, digests.indices.contains(index), state.digest == digests[index] else {
            let flaw: String =
                state.index == index
                ? "it does not hold the service's state at that index" : "the service made it at index \(state.index)"
            throw violation(
                .wrongSnapshot, "applied a snapshot as the state up to index \(index), but \(flaw).",
                isFromDisk
                    ? Self.savingQuestion + " Which index does a restarted server use for the snapshot on its disk?"
                    : "Are a snapshot and its index saved in one call, and sent in one request?")
        }
    }

    /// A server has saved a snapshot, and its log begins after an index.
    /// - Throws: `wrongSnapshot` if the service made the snapshot at another index. A snapshot that the solution has
    ///   wrapped in its own format is not checked.
    @_optimize(none)
    package func checkSaved(_ bytes: [UInt8], at index: Int, on server: Int) throws(LabFailure) {
        guard let state = try? WireDecoder().decode(ServiceState.self, from: bytes), state.index != index else {
            return
        }
        throw LabFailure(
            .wrongSnapshot, nodes: [server], index: index, section: "7",
            message: """
                S\(server) saved the snapshot that the service made at index \(state.index), but its log begins after \
                index \(index). After a restart, the snapshot and the log would not match.
                """,
            question: """
                Does the server save a snapshot that it should ignore, because it is older than the log or comes from \
                an older term? Are the shorter log and its snapshot saved in one call? Does the leader read the index \
                and the bytes of its newest snapshot together, even if it received that snapshot itself?
                """
        ).citing("3B.5")
    }

    private func checkOrder(_ index: Int, on server: Int, term: Int) throws(LabFailure) {
        let expected = lastApplied[server] + 1
        guard index != expected else { return }
        let place =
            expected == 1 ? "before anything else since it started" : "after everything up to \(expected - 1)"
        let question =
            if index < expected {
                """
                Does only one \(word: .task) apply entries? Does it raise lastApplied before the next \
                \(word: .suspension)?
                """
            } else if expected == 1, hasSnapshots {
                """
                Did a snapshot replace the earlier entries? A server that restarts with a snapshot must first apply \
                that snapshot, or the entry right after it.
                """
            } else {
                """
                Does the server apply every entry from lastApplied + 1 to commitIndex, in order? commitIndex can grow \
                after an \(word: .suspension). Does the applier set lastApplied from the index of the entry that it \
                applied?
                """
            }
        throw LabFailure(
            .applyOrder, nodes: [server], term: term, index: index, section: "5.3",
            message: "S\(server) applied index \(index) \(place), but index \(expected) was next.", question: question)
    }

    private mutating func checkCommand(_ bytes: [UInt8], at index: Int, on server: Int, term: Int) throws(LabFailure) {
        guard let first = commands[index] else {
            commands[index] = (bytes, server)
            var digest = Digest()
            digest.mix(digests[index - 1])
            digest.mix(bytes)
            digests.append(digest.value)
            return
        }
        guard first.bytes != bytes else { return }
        let isOwn = first.server == server
        throw LabFailure(
            .applyMismatch, nodes: isOwn ? [server] : [first.server, server], term: term, index: index,
            section: "5.4.3",
            message: """
                S\(server) applied \(oneLine(bytes: bytes)) at index \(index), where \
                \(isOwn ? "it had itself, before a restart," : "S\(first.server) had") applied \
                \(oneLine(bytes: first.bytes)).
                """,
            question: """
                Can a candidate that lacks a committed entry win an election? Does a leader commit an entry of an \
                older term by counting replicas (Figure 8)?
                """)
    }

    /// The command at an index, if any server has applied it.
    package func command(at index: Int) -> [UInt8]? { commands[index]?.bytes }

    /// The last index that a server applied since it started.
    package func lastIndex(on server: Int) -> Int { lastApplied[server] }

    /// How many servers have ever applied an index.
    package func count(at index: Int) -> Int { appliers[index]?.count ?? 0 }
}
