import Harness
import LabKit
import Simulation

// A split vote is bad luck, which a slow network makes likely. These checks tell it from an election that a bug spoils.

extension RaftCluster {
    /// The longest time that a request between two of these servers can now take; nil if there is no bound.
    private func longestRequestTime(among servers: [Int]) -> Duration? {
        let times: [Duration?] = servers.flatMap { from in
            servers.map { world.network.longestRequestTime(from: from, to: $0) }
        }
        return times.contains(nil) ? nil : times.compactMap(\.self).max()
    }

    /// The terms in which these servers have started elections since a time, the oldest first. A vote is split if the
    /// first two candidates started before a request could pass between them, and no candidate got a majority.
    private func elections(among servers: [Int], since start: VirtualTime) -> [(candidates: Int, isSplit: Bool)] {
        guard hasFixedMembers, let cluster = rules.monitor?.cluster, let delay = longestRequestTime(among: servers)
        else { return [] }
        // A design that polls can send or handle a request this much later.
        let polling: Duration = .milliseconds(50)
        let recent: [(server: Int, term: Int, time: VirtualTime)] = cluster.candidacies.filter {
            $0.time >= start && servers.contains($0.server)
        }
        return Dictionary(grouping: recent, by: \.term).sorted { $0.key < $1.key }.map { term, rivals in
            let mostVotes: Int = rivals.map { cluster.voters(for: $0.server, in: term).count }.max() ?? 0
            let isSplit: Bool =
                rivals.count > 1 && rivals[1].time - rivals[0].time <= delay + polling && mostVotes <= size / 2
                && rules.lastHeard(by: rivals[1].server, from: rivals[0].server) ?? .zero >= rivals[1].time
            return (rivals.count, isSplit)
        }
    }

    /// The number of split votes since a time, or 0 unless they explain the lack of a leader. The first and the last
    /// election need not be split, because they may be seen only in part.
    private func splitVotes(among servers: [Int], since start: VirtualTime) -> Int {
        let areSplit: [Bool] = elections(among: servers, since: start).map(\.isSplit)
        return silence == nil && !areSplit.dropFirst().dropLast().contains(false) ? areSplit.count { $0 } : 0
    }

    /// Whether the split votes since a time are too few to show that timeouts are fixed, or a server's timeouts have
    /// both grown and shrunk by 50 ms, as those of a coarse timer do.
    private func mayTimeoutsBeRandom(among servers: [Int], since start: VirtualTime) -> Bool {
        if splitVotes(among: servers, since: start) < 7 { return true }
        return servers.contains { server in
            let times: [VirtualTime] = (rules.monitor?.cluster.candidacies ?? [])
                .filter { $0.server == server && $0.time >= start }.map(\.time)
            let timeouts: [Duration] = zip(times.dropFirst(), times).map { $0 - $1 }
            let changes: [Duration] = zip(timeouts.dropFirst(), timeouts).map { $0 - $1 }
            return changes.contains { $0 >= .milliseconds(50) } && changes.contains { $0 <= .milliseconds(-50) }
        }
    }

    /// Waits for as long as votes keep being split, up to `grace` in a run, if the network is slower than usual or the
    /// timeouts may be random. Servers start at one instant, so timers that tick can collide on any network.
    /// - Parameter start: when the wait for a leader began.
    /// - Returns: the leader, if one was elected meanwhile.
    func waitOutSplitVotes(among servers: [Int], since start: VirtualTime) async throws -> Int? {
        guard let delay = longestRequestTime(among: servers), timeForSplitVotes < Self.grace,
            splitVotes(among: servers, since: start) > 0
        else { return nil }
        let isSlow: Bool = delay > world.faults.latency.upperBound
        guard isSlow || mayTimeoutsBeRandom(among: servers, since: start) else {
            return nil
        }
        let cause: String = isSlow ? "on a slow network" : "by what may be bad luck"
        world.note("votes were split \(cause), so the test waits longer", by: MachineNames.tester)
        let extended: VirtualTime = world.now
        defer { timeForSplitVotes += world.now - extended }
        try await world.wait(within: Self.grace - timeForSplitVotes, lookingEvery: .milliseconds(500)) {
            try newestLeader(among: servers) != nil || splitVotes(among: servers, since: start) == 0
                || !isSlow && !mayTimeoutsBeRandom(among: servers, since: start)
        }
        return try newestLeader(among: servers)
    }

    /// The vote requests that split votes have cost so far, at one from each candidate to each other server.
    package var requestsOfSplitVotes: Int {
        elections(among: Array(0..<size), since: .zero).filter(\.isSplit).map { $0.candidates * (size - 1) }.reduce(
            0, +)
    }

    /// A sentence for a report, if repeated split votes explain why these servers have no leader.
    func repeatedSplitVotes(among servers: [Int]) -> String? {
        // A server that keeps its own old vote looks like a rival in each new term.
        guard rules.monitor?.keeperOfVote == nil else { return nil }
        let start: VirtualTime = .zero + max(.zero, world.now - .zero - .seconds(5))
        let count: Int = splitVotes(among: servers, since: start)
        guard count > 1, let delay = longestRequestTime(among: servers) else { return nil }
        return """
            The vote was split in \(count) elections in a row in the last 5 s, while a request took up to \
            \(delay.inMilliseconds) ms.
            """
    }
}
