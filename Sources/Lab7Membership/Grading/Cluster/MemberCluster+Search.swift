import Adversary
import Harness
import Lab2RaftGrading
import LabKit

extension LabTestCase {
    /// Lets an adversary that also changes the membership search for a schedule in which the cluster is unsafe, or does
    /// not recover when the faults end.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - hasHierarchies: whether memberships include hierarchical quorums.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchMembers<Server: MemberPeer>(
        _ server: Server.Type, hasHierarchies: Bool, steps: Int, points: Int, file: StaticString = #filePath,
        line: UInt = #line
    ) {
        let target = SearchTarget(MemberCluster<Server>.self) { random in
            let size = hasHierarchies ? random.pick(5, 6, 7) : random.pick(4, 5, 5, 6)
            let first: Voters =
                hasHierarchies && random.chance(0.6)
                ? .most([.majority([0]), .majority([1]), .majority([2, 3, 4])])
                : .majority(Array(0..<random.pick(1, 2, 3, 3, 3, 4)))
            return .init(
                servers: size, first: first, learners: first.contains(size - 1) ? [] : random.pick([], [size - 1]))
        } attack: {
            try await $0.attack(hasHierarchies: hasHierarchies)
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension MembershipEntry {
    /// The latest membership of these servers, if they all agree on it and form a quorum of its voters. Only then is
    /// progress certain: otherwise they may follow a leader that needs other servers.
    package static func shared(byQuorum servers: [Int], _ last: (Int) -> MembershipEntry?) -> MembershipEntry? {
        guard let entry = servers.first.flatMap(last), entry.membership.voters.canDecide(servers.contains),
            servers.allSatisfy({ entry.membership.voters.contains($0) && last($0) == entry })
        else { return nil }
        return entry
    }
}

extension MemberCluster {
    fileprivate func attack(hasHierarchies: Bool) async throws {
        let target = servers.target
        target.voters = { [unowned self] in
            membership(of: $0)?.membership.voters.servers.filter((0..<size).contains) ?? []
        }
        target.mustProgress = { [unowned self] in MembershipEntry.shared(byQuorum: $0, membership(of:)) != nil }
        let adversary = Adversary(against: [target], within: FaultModel(.service), hasAdministration: true, in: world)
        let dice = adversary.dice
        servers.snapshotInterval = dice.pick(nil, 1, 2, 3, 6)
        let submit = servers.randomCommands(dice)
        let reads = dice.pick(0, 0.3, 0.6)
        let goals = dice.pick(0, 0.5, 1)
        let demand = servers.newCommand(citing: "7A.1") { self.situation }
        try await adversary.run(demanding: demand) { [unowned self] server, kind in
            if kind == .any ? dice.chance(reads) : kind == .read { checkRead(at: server) } else { submit(server) }
        } administer: { [unowned self] server in
            guard let current = membership(of: server)?.membership else { return }
            let next = randomMembership(after: current, dice, hasHierarchies: hasHierarchies)
            if dice.chance(goals) { return change(to: next, at: server) }
            let informant = dice.chance(0.3) ? servers.random(below: size) : server
            if let index = membership(of: informant)?.index { checkProposal(next, at: server, after: index) }
        }
    }

    /// A leader must refuse to replace a membership that is not its last one.
    private func checkProposal(_ next: Membership, at server: Int, after index: Int) {
        let last = membership(of: server)?.index
        let answer = propose(next, at: server, after: index)
        guard case .accepted = answer, last != index else { return }
        world.fail(
            wrongAnswer(
                answer, ProposalAnswer.outdated.words, kind: .changeOverwritten, to: next, at: server,
                for: "it names the membership at index \(index), which was not the last one"))
    }

    /// A read index must cover everything that any server had applied before the read began.
    package func checkRead(at server: Int, didEnd: @escaping @Sendable (_ index: Int?) -> Void = { _ in }) {
        guard let whole = servers.group.running[server]?.replica.whole as? Server else { return }
        let last = servers.lastApplied
        let didReturn = world.recordCall("readIndex()", on: server)
        world.spawn { [self] in
            let index = await whole.readIndex()
            didReturn?(index.map(String.init) ?? "nil")
            didEnd(index)
            guard let index, servers.group.running[server]?.replica.whole === whole else {
                return
            }
            do { try expect(index, toReach: last, at: server) } catch { (error as? LabFailure).map(world.fail) }
        }
    }

    /// Returns a random membership to propose after `current`. The change may be unsafe, and the leader must then
    /// refuse it.
    private func randomMembership(after current: Membership, _ dice: Dice, hasHierarchies: Bool) -> Membership {
        let all = Array(0..<size)
        let old = current.voters.servers
        let other = Voters.majority(dice.sample(dice.number(in: 1...min(size, 5)), of: all).sorted())
        let changed = dice.pick(from: all) ?? 0
        let neighbours = old.contains(changed) ? old.filter { $0 != changed } : (old + [changed]).sorted()
        var voters = dice.pick(other, neighbours.isEmpty ? other : .majority(neighbours), current.voters)
        if hasHierarchies, dice.chance(0.6) {
            let count = dice.pick(3, 3, 2, 4)
            let members = dice.sample(dice.number(in: 4...size), of: all)
            voters = .most(
                (0..<count).map { group in
                    .majority(members.indices.filter { $0 % count == group }.map { members[$0] }.sorted())
                })
        }
        if case .all(let groups) = current.voters {
            if dice.chance(0.5) { voters = dice.pick(from: groups) ?? voters }
        } else if voters != current.voters, dice.chance(0.3) {
            voters = .all([current.voters, voters])
        }
        return Membership(
            voters: voters, learners: dice.some(of: all.filter { !voters.contains($0) }, dice.pick(0, 0.5)))
    }
}
