import Harness
import LabRPC
import Simulation

/// The kinds of random fault that a scenario can add to disconnections, partitions and slow servers.
public struct Chaos: OptionSet, Sendable {
    /// The bits of the selected kinds.
    public let rawValue: Int

    /// - Parameter rawValue: a sum of the values below.
    public init(rawValue: Int) { self.rawValue = rawValue }

    /// Servers crash and restart.
    public static let crashes = Chaos(rawValue: 1)
    /// Messages are lost, duplicated, reordered, and delivered in bursts.
    public static let messages = Chaos(rawValue: 2)
}

extension RaftCluster {
    /// Injects random faults, at most half a second apart. The last faults remain in effect until the test heals the
    /// cluster at the end of its scenario.
    /// - Parameters:
    ///   - duration: how long to continue.
    ///   - chaos: the additional kinds of fault.
    public func run(_ chaos: Chaos, for duration: Duration) async throws {
        let end = world.now + duration
        while world.now < end {
            injectRandomFault(chaos)
            try await sleep(for: .milliseconds(random(below: 500)))
        }
    }

    private func injectRandomFault(_ chaos: Chaos) {
        let server = random(below: size)
        let other = random(below: size)
        switch random(below: 12) {
        case 0, 1: disconnect(server)
        case 2, 3, 4: start(server)
        case 5: setLink(from: server, to: other, isUp: false)
        case 6: partitionAtRandom()
        case 7: heal()
        case 8: world.network.setSlowdown(chance(0.5) ? 20 : 1, of: server)
        case 9 where chaos.contains(.crashes): crash(server)
        case 10 where chaos.contains(.crashes): restart(server)
        case 11 where chaos.contains(.messages): changeMessages()
        default: for server in 0..<size { start(server) }
        }
    }

    private func changeMessages() {
        conditions.setUnreliable(chance(0.5))
        conditions.setLongReordering(chance(0.3))
        conditions.duplication = chance(0.5) ? 0.3 : 0
        conditions.arrivalInterval = chance(0.3) ? .milliseconds(20) : .zero
    }

    /// Submits a command to every server at random intervals, like a client that does not know the leader.
    /// - Parameters:
    ///   - duration: how long to continue.
    ///   - pause: the longest time between two commands.
    public func submitCommands(for duration: Duration, pause: Duration = .milliseconds(100)) async throws {
        try world.require("pause", pause, atLeast: .nanoseconds(1))
        let end = world.now + duration
        var number = 0
        while world.now < end {
            number += 1
            for server in 0..<size { _ = submit("command \(number) at S\(server)", to: server) }
            try await sleep(for: world.random.duration(in: .zero...pause))
        }
    }
}
