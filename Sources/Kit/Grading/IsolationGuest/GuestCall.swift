import Simulation

/// An outgoing RPC. It ends with its reply, its cancellation or the machine's crash, whichever comes first. It mirrors
/// `LabRPC.Call`, so that a run takes the same steps with and without isolation.
final class GuestCall: BoundToMachine, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let machine: Machine
    private let isActorWaiting: Bool
    private var continuation: UnsafeContinuation<[UInt8]?, Never>?
    private var isOver = false

    init(by machine: Machine, isActorWaiting: Bool) {
        self.machine = machine
        self.isActorWaiting = isActorWaiting
    }

    /// - Returns: false if the call was over before it began.
    func begin(_ continuation: UnsafeContinuation<[UInt8]?, Never>) -> Bool {
        guard !isOver, machine.bind(self) else {
            continuation.resume(returning: nil)
            return false
        }
        self.continuation = continuation
        return true
    }

    /// Completes the RPC. Only the first completion has an effect.
    func end(_ reply: [UInt8]?) {
        isOver = true
        guard let continuation else { return }
        self.continuation = nil
        machine.release(self)
        machine.resume(isActorWaiting: isActorWaiting) { continuation.resume(returning: reply) }
    }

    override func machineDidCrash() { end(nil) }
}
