import Wire

/// A node's disk. It holds three values that survive a crash: Raft's state, a snapshot, and the service's own state.
///
/// Another protocol keeps its state where Raft does.
///
/// A save is atomic, is durable when the call returns, and takes no virtual time. A call that saves two values changes
/// both or neither. A save does nothing once the node has crashed. Save structs and enums: a value can be encoded long
/// after its save, so an object inside it must not change.
///
/// ```swift
/// node.disk.save(PersistentState(term: term, vote: vote, log: log))
/// let restored = node.disk.load(PersistentState.self)   // nil on a new disk
/// ```
public struct Disk: Sendable {
    let platform: any Platform

    /// The Raft state that was saved last. It is empty on a new disk.
    public var raftState: [UInt8] { bytes(of: platform.storage.raftState) }
    /// The snapshot that was saved last. It is empty on a new disk.
    public var snapshot: [UInt8] { bytes(of: platform.storage.snapshot) }

    /// Replaces Raft's state and keeps the snapshot.
    public func save(raftState: [UInt8]) {
        change { $0.raftState = Block(bytes: raftState) }
    }

    /// Replaces Raft's state and the snapshot atomically.
    public func save(raftState: [UInt8], snapshot: [UInt8]) {
        change {
            $0.raftState = Block(bytes: raftState)
            $0.snapshot = Block(bytes: snapshot)
        }
    }

    /// Saves a value as Raft's state and keeps the snapshot. Later changes to the value do not affect the disk.
    ///
    /// If the value cannot be encoded, the test fails when the disk is read.
    public func save(_ state: some Encodable & Sendable) {
        change { $0.raftState = platform.block(saving: state) }
    }

    /// Saves a value as Raft's state, together with a snapshot. After a crash, the disk holds both or neither.
    ///
    /// If the value cannot be encoded, the test fails when the disk is read.
    public func save(_ state: some Encodable & Sendable, snapshot: [UInt8]) {
        change {
            $0.raftState = platform.block(saving: state)
            $0.snapshot = Block(bytes: snapshot)
        }
    }

    /// Saves service state that must survive a crash but is not in the log, such as a witness's records in Lab 8.
    /// Raft's state and the snapshot do not change.
    ///
    /// If the value cannot be encoded, the test fails when the disk is read.
    public func save(serviceState: some Encodable & Sendable) {
        change { $0.serviceState = Block(encoding: serviceState, of: platform.life) }
    }

    /// Decodes Raft's state.
    ///
    /// The test fails if the saved bytes cannot be decoded as this type.
    /// - Returns: nil if nothing was saved yet.
    public func load<State: Decodable>(_ type: State.Type) -> State? { decode(type, from: raftState) }

    /// Decodes the state that was saved with `save(serviceState:)`.
    ///
    /// The test fails if the saved bytes cannot be decoded as this type.
    /// - Returns: nil if nothing was saved yet.
    public func load<State: Decodable>(serviceState type: State.Type) -> State? {
        decode(type, from: bytes(of: platform.storage.serviceState))
    }

    private func decode<State: Decodable>(_ type: State.Type, from bytes: [UInt8]) -> State? {
        guard !bytes.isEmpty else { return nil }
        do {
            return try WireDecoder().decode(type, from: bytes)
        } catch {
            platform.refuse("\(platform.name) can't decode what is on its disk as \(type): \(error)")
            return nil
        }
    }

    private func change(_ body: (inout Storage) -> Void) {
        var storage = platform.storage
        body(&storage)
        platform.store(storage)
    }

    private func bytes(of block: Block) -> [UInt8] {
        block.bytes { platform.refuse("\(platform.name) can't encode what it saved: \($0)") }
    }
}
