import SimulatedWorld

/// Derives what the adversary needs to know from a test's closure that says only whether a server leads.
///
/// Terms are numbered in the order in which servers begin to lead. Logs are unknown, so all count as equal.
package final class ObservedLeaders: LifecycleObserver, StepObserver {
    private let numbers: [Int]
    private unowned let world: World
    private let isLeader: (_ server: Int) -> Bool
    private let secondTerm: Mark
    /// Nil for each server that does not lead.
    private var terms: [Int?]
    private var latestTerm: Int = 0

    package init(of numbers: [Int], in world: World, isLeader: @escaping (_ server: Int) -> Bool) {
        self.numbers = numbers
        self.world = world
        self.isLeader = isLeader
        secondTerm = world.mark("a second leader takes over")
        terms = Array(repeating: nil, count: numbers.count)
        for server in numbers.indices { inspect(server) }
    }

    package func view(of server: Int) -> ServerView {
        ServerView(
            role: terms[server] == nil ? .follower : .leader, term: terms[server] ?? latestTerm, logEnd: (0, 0),
            commitIndex: 0)
    }

    package func serverDidStart(_ server: Int, isRestart: Bool) { inspect(server) }
    package func serverDidStep(_ server: Int) { inspect(server) }
    package func serverDidCrash(_ server: Int) { terms[server] = nil }

    private func inspect(_ server: Int) {
        let leads: Bool = isLeader(server)
        world.recorder?.look(at: numbers[server], [("isLeader", .flag(leads))])
        guard leads != (terms[server] != nil) else { return }
        if leads { latestTerm += 1 }
        terms[server] = leads ? latestTerm : nil
        secondTerm.reach(if: latestTerm > 1)
    }
}
