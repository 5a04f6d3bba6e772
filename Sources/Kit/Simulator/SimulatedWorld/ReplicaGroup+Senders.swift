import LabKit

extension ReplicaGroup where Replica: LabActor {
    /// Inspects a server at the end of each step in which it has sent a message, since its state is then visible to
    /// others. Call it before the servers start. Unlike `look(at:)`, it finds the server's types only once.
    /// - Parameter makeCheck: returns the function that receives the states of one incarnation of a server.
    package func observeSenders<State>(
        inspecting inspect: @escaping (isolated Replica, Void) -> State,
        _ makeCheck: @escaping (_ server: Int) -> (State) -> Void
    ) {
        let incarnations: Incarnations = Incarnations(count: size) { [unowned self] server in
            guard let running = running[server] else { return nil }
            let state: (()) -> State = world.visitor(of: running.replica, on: running.platform, inspect)
            let check: (State) -> Void = makeCheck(server)
            return { check(state(())) }
        }
        observeLifecycle(by: incarnations)
        observeSteps(by: SenderObserver(in: world, look: incarnations.check))
    }
}

/// Keeps a check for each running server.
private final class Incarnations: LifecycleObserver {
    private let makeCheck: (_ server: Int) -> (() -> Void)?
    private var checks: [(() -> Void)?]

    init(count: Int, makeCheck: @escaping (_ server: Int) -> (() -> Void)?) {
        self.makeCheck = makeCheck
        checks = Array(repeating: nil, count: count)
    }

    func check(_ server: Int) { checks[server]?() }
    func serverDidStart(_ server: Int, isRestart: Bool) { checks[server] = makeCheck(server) }
    func serverDidCrash(_ server: Int) { checks[server] = nil }
}
