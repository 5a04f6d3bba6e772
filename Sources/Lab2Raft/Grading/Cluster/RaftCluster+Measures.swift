import Experiments
import Harness
import Simulation

// Measures Raft's time and traffic on a reliable network, for `labs compare`. A round trip is 10 ms, and the harness's
// service takes no time.

extension RaftCluster: MeasuredCluster {
    package static var measuredSetups: [Setup] { [Setup(servers: 5, stage: nil)] }

    /// The number of commands in a burst, and the number that a lagging server misses.
    private static var crowd: Int { 100 }

    package func measure(with meter: Meter) async throws {
        world.setLatency(.milliseconds(5) ... .milliseconds(5))
        for server in 0..<size { setServicePause(.zero, of: server) }
        var leader = try await electLeader(among: Array(0..<size)) { meter.note($0, as: Raft5.elect) }
        if meter.wants(Raft5.commit) {
            try await measureSingleCommands(meter, leader)
            try await measureTraffic(meter, leader)
            try await measureCrowd(meter, leader)
        }
        try await measureIdling(meter)
        if meter.wants(Raft5.catchUp) { try await measureCatchUp(meter, leader) }
        for _ in 0..<3 {
            let old = leader
            disconnect(old)
            leader = try await electLeader(among: (0..<size).filter { $0 != old }) {
                meter.note($0, as: Raft5.elect2)
            }
            connect(old)
            // Let the old leader learn of the new term, and the cluster settle.
            try await sleep(for: .seconds(1))
        }
        if meter.wants(Raft5.repair) { try await measureRepair(meter) }
        if meter.wants(Raft5.recovery) { try await measureRecovery(meter) }
    }

    /// Waits for a leader, and passes the elapsed time to `tell`.
    private func electLeader(among servers: [Int], _ tell: (Duration) -> Void) async throws -> Int {
        let start = world.now
        var leader: Int?
        try await world.wait(within: .seconds(30), lookingEvery: .milliseconds(1)) {
            leader = servers.filter { status(of: $0)?.isLeader == true }.max {
                (status(of: $0)?.term ?? 0) < (status(of: $1)?.term ?? 0)
            }
            return leader != nil
        }
        guard let leader else { throw given(up: "there was no leader within 30 seconds") }
        tell(world.now - start)
        return leader
    }

    /// Submits commands at one moment, and waits until the leader has applied them.
    /// - Returns: how long that took.
    @discardableResult
    private func commit(_ count: Int = 1, at leader: Int) async throws -> Duration {
        let start = world.now
        var last = 0
        for number in 0..<count {
            // The command is long enough to make a message's other fields negligible.
            let command = "command \(number) at \(start) " + String(repeating: "x", count: 70)
            guard let submission = submit(command, to: leader), submission.isLeader else {
                throw given(up: "S\(leader) was no longer the leader, though nothing had failed")
            }
            last = submission.index
        }
        let isDone = try await world.wait(within: .seconds(30), lookingEvery: .milliseconds(1)) {
            lastApplied(on: leader) >= last
        }
        guard isDone else { throw given(up: "\(count) commands were not committed within 30 seconds") }
        return world.now - start
    }

    /// Measures isolated commands, submitted at varying times between two heartbeats.
    private func measureSingleCommands(_ meter: Meter, _ leader: Int) async throws {
        for _ in 0..<40 {
            try await sleep(for: .milliseconds(50 + random(below: 150)))
            meter.note(try await commit(at: leader), as: Raft5.commit)
        }
    }

    /// Measures the traffic for sequential commands.
    private func measureTraffic(_ meter: Meter, _ leader: Int) async throws {
        let disks = group.disks
        for disk in disks { disk.savedBytes = 0 }
        let before = world.network.traffic
        let count = 50
        for _ in 0..<count { try await commit(at: leader) }
        let traffic = world.network.traffic
        meter.note(Double(traffic.calls - before.calls) / Double(count), as: Raft5.requests)
        meter.note(Double(traffic.bytes - before.bytes) / Double(count), as: Raft5.bytes)
        let saved = disks.reduce(0) { $0 + ($1.savedBytes ?? 0) }
        meter.note(Double(saved) / Double(count) / 1024, as: Raft5.saved)
        for disk in disks { disk.savedBytes = nil }
    }

    private func measureCrowd(_ meter: Meter, _ leader: Int) async throws {
        let before = world.network.traffic.calls
        meter.note(try await commit(Self.crowd, at: leader), as: Raft5.crowd)
        meter.note(Double(world.network.traffic.calls - before), as: Raft5.crowdRequests)
        try await sleep(for: .milliseconds(500))
    }

    /// Measures how a server catches up on commands that were committed while it was down.
    private func measureCatchUp(_ meter: Meter, _ leader: Int) async throws {
        let late = (leader + 1) % size
        crash(late)
        try await commit(Self.crowd, at: leader)
        start(late)
        let start = world.now
        let isDone = try await world.wait(within: .seconds(60), lookingEvery: .milliseconds(1)) {
            lastApplied(on: late) >= lastApplied(on: leader)
        }
        guard isDone else { throw given(up: "S\(late) did not catch up within a minute") }
        meter.note(world.now - start, as: Raft5.catchUp)
    }

    private func measureIdling(_ meter: Meter) async throws {
        // A slow Raft may still be replicating the last commands.
        try await sleep(for: .seconds(1))
        let saves = group.disks.reduce(0) { $0 + $1.saves }
        let calls = world.network.traffic.calls
        try await sleep(for: .seconds(1))
        meter.note(Double(group.disks.reduce(0) { $0 + $1.saves } - saves), as: Raft5.idleSaves)
        meter.note(Double(world.network.traffic.calls - calls), as: Raft5.idleRequests)
    }

    /// Measures log repair when a deposed leader returns with uncommitted entries.
    private func measureRepair(_ meter: Meter) async throws {
        let stale = try await electLeader(among: connectedServers) { _ in }
        disconnect(stale)
        for number in 0..<Raft5.conflictLength { _ = submit("lost \(number)", to: stale) }
        let second = try await electLeader(among: connectedServers) { _ in }
        try await commit(Raft5.conflictLength, at: second)
        // Elect a third leader, whose nextIndex starts past the conflicting entries, so that it has to backtrack.
        disconnect(second)
        try await commit(at: electLeader(among: connectedServers) { _ in })
        let term = inspect(stale)?.lastTerm ?? 0
        let before = world.network.traffic.requestsReceived[stale]
        connect(stale)
        let isDone = try await world.wait(within: .seconds(60), lookingEvery: .milliseconds(1)) {
            (inspect(stale)?.lastTerm ?? 0) > term
        }
        guard isDone else { throw given(up: "S\(stale)'s conflicting entries were not replaced within a minute") }
        meter.note(Double(world.network.traffic.requestsReceived[stale] - before), as: Raft5.repair)
        connect(second)
        try await sleep(for: .seconds(1))
    }

    /// Measures recovery after all servers crash.
    private func measureRecovery(_ meter: Meter) async throws {
        for server in 0..<size { crash(server) }
        startAll()
        let start = world.now
        let leader = try await electLeader(among: Array(0..<size)) { _ in }
        try await commit(at: leader)
        meter.note(world.now - start, as: Raft5.recovery)
    }

    private func given(up reason: String) -> LabFailure {
        LabFailure(.noAgreement, message: "\(reason), so the rest was not measured.")
    }
}
