import Adversary
import Harness
import LabKit

extension LabTestCase {
    /// Lets an adversary search for a schedule in which Raft is unsafe, or does not recover when the faults end.
    /// - Parameters:
    ///   - type: the Raft implementation under test.
    ///   - stage: the adversary submits commands from `replication` on, and crashes servers from `persistence` on.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchRaft<Raft: RaftPeer>(
        _ type: Raft.Type, stage: Stage, steps: Int, points: Int, file: StaticString = #filePath, line: UInt = #line
    ) {
        search([RaftCluster<Raft>.searchTarget(stage: stage)], steps: steps, points: points, file: file, line: line)
    }
}

extension RaftCluster {
    package static func searchTarget(stage: Stage, hasSnapshots: Bool = false, renumbering: [String: String] = [:])
        -> SearchTarget
    {
        SearchTarget(RaftCluster.self) { random in
            let isTiny = stage > .election && random.chance(0.06)
            var setup = Setup(servers: isTiny ? 2 : random.pick(3, 3, 3, 4, 5, 5, 5, 5, 7), stage: stage)
            setup.renumbering = renumbering
            return setup
        } attack: { cluster in
            var model = FaultModel(.log, crashes: stage == .persistence)
            (model.hasRivals, model.hasSnapshots) = (!hasSnapshots, hasSnapshots)
            let adversary = Adversary(against: [cluster.target], within: model, in: cluster.world)
            if hasSnapshots { cluster.snapshotInterval = adversary.dice.pick(1, 2, 3, 5, 10) }
            let submit = cluster.randomCommands(adversary.dice)
            let demand =
                stage > .election
                ? cluster.newCommand(citing: cluster.number(of: "2B.1")) { cluster.situation } : cluster.leader
            try await adversary.run(demanding: demand) { server, _ in if stage > .election { submit(server) } }
        }
    }

    /// The servers, as the adversary sees them.
    package var target: Target {
        let target = Target(group, watchedBy: rules)
        target.takeSnapshot = { [unowned self] in snapshotNow(at: $0) }
        var interval: Int?
        target.holdSnapshots = { [unowned self] areHeld in
            if areHeld { interval = snapshotInterval }
            snapshotInterval = interval.map { areHeld ? .max : $0 }
        }
        return target
    }

    /// Takes an extra snapshot on one server, so that the servers' snapshot indexes differ.
    private func snapshotNow(at server: Int) {
        guard snapshotInterval != nil, let running = group.running[server] else { return }
        running.platform.machine.spawn(on: running.replica.raft) { [self] in
            let index = lastApplied(on: server)
            guard running.platform.machine.isRunning, index > rules.lastSeen(server).snapshotIndex else { return }
            await running.replica.raft.snapshot(upTo: index, state: applied.state(at: index))
        }
    }

    /// The leader of the highest term among these servers, if any.
    private func newestTermsLeader(among servers: [Int]) -> Int? {
        let term = servers.map { rules.lastSeen($0).term }.max()
        return servers.first { rules.lastSeen($0).role == .leader && rules.lastSeen($0).term == term }
    }

    private var leader: ProgressRequirement {
        ProgressRequirement(
            .noLeader, citing: "2A.1", lack: "none of them was elected",
            question: """
                Does a candidate win with a bare majority, without waiting for the other servers? Does every follower \
                and candidate start a new election after a timeout?
                """, situation: { self.situation }
        ) { [self] connected in
            while newestTermsLeader(among: connected) == nil { try await sleep(for: .milliseconds(20)) }
        }
    }

    /// The requirement that a quorum commits a new command. The check resubmits it, as a client would.
    package func newCommand(citing requirement: String, situation: @escaping () -> String) -> ProgressRequirement {
        ProgressRequirement(
            .noAgreement, citing: requirement,
            lack: "none of the 2-second attempts to get a new command applied succeeded",
            question: """
                If there is a leader, it needs every connected follower. In the timeline, read the replies of the one \
                that makes no progress: does the leader act on each of its rejections? If there is no leader, why \
                does the server with the best log not win?
                """, situation: situation
        ) { [self] connected in
            for server in 0..<size { setServicePause(nil, of: server) }
            for attempt in 1... {
                while newestTermsLeader(among: connected) == nil { try await sleep(for: .milliseconds(20)) }
                let command = "with a bare quorum \(attempt)"
                guard let leader = newestTermsLeader(among: connected), let entry = hand(command, to: leader),
                    entry.isLeader
                else {
                    try await sleep(for: .milliseconds(50))
                    continue
                }
                let isApplied = { self.command(at: entry.index) == command }
                try await world.wait(within: .seconds(2)) { isApplied() || rules.lastSeen(leader).term > entry.term }
                if isApplied() { return }
            }
        }
    }

    /// Returns a function that submits commands to a server. Most runs keep their logs short, so that indexes collide.
    package func randomCommands(_ dice: Dice) -> (_ server: Int) -> Void {
        let hasSlowServices = dice.chance(0.4)
        var oddLengths = dice.chance(0.12) ? dice.sample(4, of: [0, 0, 0, 20_000, 40_000, 70_000]) : []
        var flood = dice.chance(0.04) ? dice.pick(80, 150, 1200) : 0
        if flood > 150 { oddLengths = [] }
        var number = 0
        return { [unowned self] server in
            if hasSlowServices, dice.chance(0.3) {
                setServicePause(dice.chance(0.6) ? dice.milliseconds(in: 1...400) : nil, of: random(below: size))
            }
            var count = dice.chance(0.2) ? dice.number(in: 2...5) : 1
            if flood > 0, !hasSlowServices || flood < 100, status(of: server)?.isLeader == true, dice.chance(0.2) {
                count = flood
                flood = 0
            }
            for _ in 0..<count {
                number += 1
                let length = dice.chance(oddLengths.isEmpty ? 0 : 0.3) ? oddLengths.popLast() : nil
                _ = submit(length.map { String(repeating: "x", count: $0) } ?? "command \(number)", to: server)
            }
        }
    }
}

extension Target {
    /// A group of Raft servers. The adversary sees what the invariants have seen, which costs no further inspection.
    package convenience init<Replica>(_ group: ReplicaGroup<Replica>, watchedBy rules: RaftRules) {
        rules.expectAdversary()
        self.init(group) { server in
            let state = rules.lastSeen(server)
            return ServerView(
                role: state.role == .leader ? .leader : state.role == .candidate ? .candidate : .follower,
                term: state.term, logEnd: (state.lastTerm, state.lastIndex), commitIndex: state.commitIndex)
        }
    }
}
