import LabRPC
import Simulation

/// Sees the lives of a group's servers. A group has any number of observers; servers are told by their place in the
/// group.
package protocol LifeObserver: AnyObject {
    /// A server is about to be created from its disk.
    func serverWillStart(_ server: Int)
    /// A server has been created; its `run()` has not begun.
    /// - Parameter isRestart: whether it has lived before.
    func serverDidStart(_ server: Int, isRestart: Bool)
    /// In the middle of a step, right after a save, a server loses its power: nothing that follows leaves the machine.
    func serverWillLosePower(_ server: Int)
    /// A server has crashed.
    func serverDidCrash(_ server: Int)
    /// A server that doesn't run has got a new disk: it will know nothing of its earlier lives.
    func diskWasReplaced(of server: Int)
}

// What an observer doesn't care for.
extension LifeObserver {
    package func serverWillStart(_ server: Int) {}
    package func serverDidStart(_ server: Int, isRestart: Bool) {}
    package func serverWillLosePower(_ server: Int) {}
    package func serverDidCrash(_ server: Int) {}
    package func diskWasReplaced(of server: Int) {}
}

/// Sees the steps and the messages of a group's servers, at every one of them. A group has any number of observers;
/// servers are told by their place in the group.
package protocol StepObserver: AnyObject {
    /// A step of a running server is over, and nobody's code is running: the place to look at what it did.
    /// - Parameters:
    ///   - server: the server.
    ///   - isIsolated: whether the step was isolated to an actor. Others can't have changed an actor's state, and are
    ///     told of only if somebody has asked for it, see `Simulator.lookAfterThisStep`.
    func serverDidStep(_ server: Int, isIsolated: Bool)
    /// The step in which a server lost its power is over.
    func stepWithoutPowerDidEnd()
    /// A request or a reply leaves a server.
    func messageDidLeave(_ server: Int, _ message: LeavingMessage)
    /// In the step that is going on, a server begins to handle a request.
    /// - Parameters:
    ///   - server: the server.
    ///   - caller: who sent the request; nil if that is no server of the group.
    ///   - method: the procedure that is called.
    ///   - arguments: its encoded arguments.
    func handlerWillBegin(at server: Int, from caller: Int?, _ method: any Method.Type, arguments: [UInt8])
    /// A request reaches a server.
    /// - Returns: what the observer wants to be told with the reply to this request; nil for nothing. One observer of a
    ///   group at most has a postmark.
    func postmark(at server: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int?
    /// A reply of another server of the group, to a request with a postmark, reaches one that still waits for it, and
    /// that sent the request when it `asked`. One without any field says nothing, and nobody is told of it.
    func replyDidArrive(at server: Int, from other: Int, postmark: Int, asked: VirtualTime)
}

// What an observer doesn't care for.
extension StepObserver {
    package func stepWithoutPowerDidEnd() {}
    package func messageDidLeave(_ server: Int, _ message: LeavingMessage) {}
    package func handlerWillBegin(at server: Int, from caller: Int?, _ method: any Method.Type, arguments: [UInt8]) {}
    package func postmark(at server: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int? { nil }
    package func replyDidArrive(at server: Int, from other: Int, postmark: Int, asked: VirtualTime) {}
}

/// Looks at a server whenever it has sent something, as soon as that step is over: what it has by then counts.
package final class SenderObserver: StepObserver {
    private let world: World
    private let look: (_ server: Int) -> Void
    private var sender: Int?

    /// - Parameters:
    ///   - world: the run.
    ///   - look: looks at a server.
    package init(in world: World, look: @escaping (_ server: Int) -> Void) {
        self.world = world
        self.look = look
    }

    /// It may leave in a task that belongs to no actor, whose steps nobody looks at otherwise.
    package func messageDidLeave(_ server: Int, _ message: LeavingMessage) {
        sender = server
        world.simulator.lookAfterThisStep()
    }

    package func serverDidStep(_ server: Int, isIsolated: Bool) {
        guard sender == server else { return }
        sender = nil
        look(server)
    }
}
