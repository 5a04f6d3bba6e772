import LabKit

/// Adapts a lab's server to `GuestProcess`, which knows no lab.
package struct GuestServer {
    let actor: any LabActor
    /// Encodes what the invariants inspect. It is called after each step, and the result is sent if it has changed.
    let encodeState: () -> [UInt8]
    /// Decodes a call of the lab's contract, such as Raft's `start`, performs it between two steps, and encodes the
    /// result.
    let handleCall: (inout ByteReader) throws -> [UInt8]

    package init(
        actor: any LabActor, encodeState: @escaping () -> [UInt8],
        handleCall: @escaping (inout ByteReader) throws -> [UInt8]
    ) {
        self.actor = actor
        self.encodeState = encodeState
        self.handleCall = handleCall
    }
}
