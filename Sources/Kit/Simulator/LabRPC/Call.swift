import Simulation

extension Network {
    /// Calls a procedure on another machine.
    /// - Parameters:
    ///   - caller: the machine that calls.
    ///   - server: the number of the machine that is called.
    ///   - method: the procedure.
    ///   - arguments: its encoded arguments.
    ///   - timeout: the longest time to wait on the caller's clock, or nil for no timeout.
    ///   - isolation: the caller's actor, on which the call runs.
    /// - Returns: the encoded reply, or nil if the request or the reply was lost, the server is down or unreachable,
    ///   the timeout expired, or the calling task was cancelled. The caller cannot distinguish these cases.
    public func call(
        from caller: Machine, to server: Int, method: any Method.Type, arguments: [UInt8], timeout: Duration? = nil,
        isolation: isolated (any Actor)? = #isolation
    ) async -> [UInt8]? {
        guard caller.isOnRunThread() else { return nil }
        guard caller.isRunning, !Task.isCancelled else {
            // Always yield, so that an endless retry loop takes steps and is stopped by the step limit.
            await Task.yield()
            return nil
        }
        let call = Call(
            caller: caller, server: server, method: method, arguments: arguments, number: nextMessageNumber(),
            start: simulator.now, isActorWaiting: isolation != nil)
        return await withTaskCancellationHandler {
            _ = isolation  // Capturing it keeps the closure on the caller's actor.
            return await withUnsafeContinuation { continuation in
                guard call.begin(continuation) else { return }
                Delivery.send(call, over: self)
                if let timeout { call.end(after: timeout, in: simulator) }
            }
        } onCancel: {
            if caller.isOnRunThread() { call.end(nil) }
        }
    }

    /// Calls a procedure on behalf of a machine whose code runs in a separate process.
    /// - Parameters:
    ///   - caller: the machine that calls.
    ///   - server: the number of the machine that is called.
    ///   - method: the procedure.
    ///   - arguments: its encoded arguments.
    ///   - timeout: the longest time to wait on the caller's clock, or nil for no timeout.
    ///   - didEnd: called once with the encoded reply, or nil if there is none.
    /// - Returns: the call; nil if the caller's machine has crashed.
    public func callFromElsewhere(
        _ caller: Machine, to server: Int, method: any Method.Type, arguments: [UInt8], timeout: Duration?,
        didEnd: @escaping ([UInt8]?) -> Void
    ) -> CallElsewhere? {
        guard caller.isRunning else { return nil }
        let call = Call(
            caller: caller, server: server, method: method, arguments: arguments, number: nextMessageNumber(),
            start: simulator.now, isActorWaiting: false)
        call.begin(didEnd)
        Delivery.send(call, over: self)
        if let timeout { call.end(after: timeout, in: simulator) }
        return CallElsewhere(call: call)
    }
}

/// The caller's side of a call: a task that waits for the reply, the time-out, its cancellation or its machine's
/// crash, whichever comes first.
final class Call: BoundToMachine, @unchecked Sendable {
    let caller: Machine
    let server: Int
    let method: any Method.Type
    let arguments: [UInt8]
    /// The request's unique message number, which its duplicates share.
    let number: Int
    /// When it was sent.
    let start: VirtualTime
    /// Copies of the request that may still bring a reply.
    private var copiesUnderWay = 1
    /// Copies of the request that no handler has answered yet.
    var copiesUnanswered = 1
    /// Counts the call until it is over.
    var backlog: Backlog?

    private let isActorWaiting: Bool
    private var continuation: UnsafeContinuation<[UInt8]?, Never>?
    /// The completion handler that replaces the continuation if the caller runs in a separate process.
    private var didEnd: (([UInt8]?) -> Void)?
    private var timeout: Timeout?
    private(set) var isOver = false

    init(
        caller: Machine, server: Int, method: any Method.Type, arguments: [UInt8], number: Int, start: VirtualTime,
        isActorWaiting: Bool
    ) {
        self.number = number
        self.start = start
        self.caller = caller
        self.server = server
        self.method = method
        self.arguments = arguments
        self.isActorWaiting = isActorWaiting
    }

    /// - Returns: false if the call was already cancelled, or its machine has crashed.
    func begin(_ continuation: UnsafeContinuation<[UInt8]?, Never>) -> Bool {
        guard !isOver, caller.bind(self) else {
            continuation.resume(returning: nil)
            return false
        }
        self.continuation = continuation
        return true
    }

    /// Begins a call for a caller in a separate process.
    func begin(_ didEnd: @escaping ([UInt8]?) -> Void) {
        guard caller.bind(self) else { return }
        self.didEnd = didEnd
    }

    /// Ends the call after a time on its caller's clock, unless it is over by then.
    func end(after duration: Duration, in simulator: Simulator) {
        let timeout = Timeout(machine: caller)
        if !isOver { (timeout.call, self.timeout) = (self, timeout) }
        simulator.schedule(timeout, at: caller.trueTime(ofLocal: caller.localTime + duration))
    }

    /// Completes the call. Only the first completion has an effect.
    func end(_ reply: [UInt8]?) {
        markAsOver()
        if let didEnd {
            self.didEnd = nil
            caller.release(self)
            return didEnd(reply)
        }
        guard let continuation else { return }
        self.continuation = nil
        caller.release(self)
        caller.resume(isActorWaiting: isActorWaiting) { continuation.resume(returning: reply) }
    }

    /// Ends the call without invoking its completion handler.
    func cancel() {
        didEnd = nil
        markAsOver()
        caller.release(self)
    }

    private func markAsOver() {
        isOver = true
        backlog.take()?.removeCall()
        timeout.take()?.call = nil
    }

    /// One more copy of the request is about to leave.
    func willBeRepeated() {
        copiesUnderWay += 1
        copiesUnanswered += 1
    }

    /// One copy of the request will bring no reply.
    func copyFailed() {
        copiesUnderWay -= 1
        if copiesUnderWay == 0 { end(nil) }
    }

    override func machineDidCrash() { end(nil) }
}

/// A call's time-out. It stays scheduled after the call has ended, and must not keep the arguments in memory then.
final class Timeout: Event {
    let machine: Machine?
    /// Nil once the call is over.
    fileprivate(set) var call: Call?

    init(machine: Machine) { self.machine = machine }

    func happen() { call?.end(nil) }
}

/// A call made by code in a separate process.
public struct CallElsewhere {
    let call: Call

    /// Cancels the call. Its completion handler is not called.
    public func cancel() { call.cancel() }
}
