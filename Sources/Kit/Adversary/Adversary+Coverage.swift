import LabRPC
import SimulatedWorld
import Simulation

extension Adversary {
    /// Records the abstract state of the attacked group, if a search wants it. The state leaves out the servers' names
    /// and all absolute terms and indexes, so that runs which differ only in those have the same states.
    func noteState() {
        guard world.states != nil else { return }
        let views = target.servers.compactMap(target.view)
        let newest = views.max { ($0.term, $0.role.rawValue) < ($1.term, $1.role.rawValue) }
        let servers = target.servers.map { server -> UInt64 in
            guard target.runs(server) else { return 0 }
            let view = target.view(of: server).flatMap { view in newest.map { view.relation(to: $0) } } ?? []
            return Self.digest(of: view + (target.details?(target.index(of: server)) ?? []))
        }
        // How many servers share a state matters little.
        var digest = Digest()
        for server in servers.sorted().uniqued() { digest.mix(server) }
        for isReply in [false, true] {
            let isWaiting = messages.late.contains {
                $0.message.isReply == isReply && target.contains($0.message.receiver)
            }
            digest.mix(isWaiting ? 1 : 0)
        }
        // Other tools read JSON numbers as doubles.
        world.states?.insert(digest.value >> 16)
    }

    private static func digest(of numbers: [Int]) -> UInt64 {
        var digest = Digest()
        for number in numbers { digest.mix(UInt64(truncatingIfNeeded: number)) }
        return digest.value
    }
}

extension ServerView {
    /// How the server relates to the one with the newest term.
    fileprivate func relation(to newest: ServerView) -> [Int] {
        [
            role.rawValue, min(newest.term - term, 1), (logEnd.term - newest.logEnd.term).signum(),
            (logEnd.index - newest.logEnd.index).signum(), commitIndex < logEnd.index ? 1 : 0,
            snapshotIndex > newest.commitIndex ? 2 : logEnd.index < newest.snapshotIndex ? 1 : 0,
            role == .follower && hasVoted && term == newest.term && newest.role != .leader ? 1 : 0,
        ]
    }
}
