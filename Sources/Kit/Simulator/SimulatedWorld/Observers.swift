import LabRPC
import Simulation

/// Observes the starts and crashes of a group's servers, which are identified by their index in the group.
package protocol LifecycleObserver: AnyObject {
    /// A server is about to be created from its disk.
    func serverWillStart(_ server: Int)
    /// A server has been created; its `run()` has not begun.
    func serverDidStart(_ server: Int, isRestart: Bool)
    /// A server loses power right after a save, in the middle of a step. Messages that it sends afterwards are dropped.
    func serverWillLosePower(_ server: Int)
    func serverDidCrash(_ server: Int)
    /// A server that is down has been given an empty disk.
    func diskWasReplaced(of server: Int)
}

// By default, events are ignored.
extension LifecycleObserver {
    package func serverWillStart(_ server: Int) {}
    package func serverDidStart(_ server: Int, isRestart: Bool) {}
    package func serverWillLosePower(_ server: Int) {}
    package func serverDidCrash(_ server: Int) {}
    package func diskWasReplaced(of server: Int) {}
}

/// Observes every step and message of a group's servers, which are identified by their index in the group.
package protocol StepObserver: AnyObject {
    /// A server's step has ended. No lab code is running, so its state can be inspected.
    func serverDidStep(_ server: Int)
    /// The step in which a server lost power has ended.
    func stepWithoutPowerDidEnd()
    func messageDidLeave(_ server: Int, _ message: LeavingMessage)
    /// A server begins to handle a request in the current step.
    /// - Parameter caller: the sender; nil if it is not a server of the group.
    func handlerWillBegin(at server: Int, from caller: Int?, _ method: any Method.Type, arguments: [UInt8])
    /// A request reaches a server.
    /// - Returns: a *postmark*, a value that `replyDidArrive` receives with this request's reply; nil for none. At most
    ///   one observer of a group may return postmarks.
    func postmark(at server: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int?
    /// The reply to a postmarked request reaches a server of the same group that is still waiting for it. Replies
    /// without any field carry no information, and are not reported.
    /// - Parameter asked: when the request was sent.
    func replyDidArrive(at server: Int, from other: Int, postmark: Int, asked: VirtualTime)
}

// By default, events are ignored.
extension StepObserver {
    package func stepWithoutPowerDidEnd() {}
    package func messageDidLeave(_ server: Int, _ message: LeavingMessage) {}
    package func handlerWillBegin(at server: Int, from caller: Int?, _ method: any Method.Type, arguments: [UInt8]) {}
    package func postmark(at server: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int? { nil }
    package func replyDidArrive(at server: Int, from other: Int, postmark: Int, asked: VirtualTime) {}
}

/// Inspects a server at the end of each step in which it has sent a message.
package final class SenderObserver: StepObserver {
    private let world: World
    private let look: (_ server: Int) -> Void
    private var sender: Int?

    package init(in world: World, look: @escaping (_ server: Int) -> Void) {
        self.world = world
        self.look = look
    }

    /// Requests a `serverDidStep` call, which the simulator would skip if the sending task is nonisolated.
    package func messageDidLeave(_ server: Int, _ message: LeavingMessage) {
        sender = server
    }

    package func serverDidStep(_ server: Int) {
        guard sender == server else { return }
        sender = nil
        look(server)
    }
}
