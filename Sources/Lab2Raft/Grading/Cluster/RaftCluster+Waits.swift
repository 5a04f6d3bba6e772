import Harness
import Simulation

/// Something that a scenario waits for.
struct Wait: Equatable {
    enum Goal: Equatable {
        case leader
        case agreement(command: String, servers: Int)
        case index(Int, servers: Int)
    }

    let goal: Goal
    let since: VirtualTime
}

extension RaftCluster {
    /// Records what the scenario waits for, until `endWait`.
    func beginWait(for goal: Wait.Goal) -> Wait {
        let wait = Wait(goal: goal, since: world.now)
        waits.append(wait)
        return wait
    }

    func endWait(_ wait: Wait) {
        if let position = waits.firstIndex(of: wait) { waits.remove(at: position) }
    }

    package var timeLimitFailure: LabFailure? {
        guard let wait = waits.first else { return nil }
        let goal =
            switch wait.goal {
            case .leader: "a leader"
            case .agreement(let command, let servers):
                "\(serverCount(servers)) to apply \(oneLine(bytes: Array(command.utf8)))"
            case .index(let index, let servers): "\(serverCount(servers)) to apply index \(index)"
            }
        return LabFailure(
            LabFailure.Kind(rawValue: SimulationFailure.Kind.timeLimit.rawValue), nodes: connectedServers,
            since: wait.since,
            message: """
                the test reached its time limit, and has been waiting since \(wait.since) for \(goal). \(situation)
                """,
            question: """
                No single wait timed out, but together they took too long. Does each election need several rounds, or \
                each command several heartbeats?
                """)
    }
}
