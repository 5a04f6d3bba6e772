import Harness
import Lab2RaftGrading
import Lab7MembershipGrading
import Lab7MembershipSolution
import Play
import PlayProtocol

final class Lab7Play: PlayableLab {
    static let parts: [String] = ["Lab7A", "Lab7B"]

    static func newCluster(for part: String, servers: Int?) -> NewCluster {
        let size = servers ?? 5
        return NewCluster(
            MemberCluster<MemberServer>.self, .init(servers: size, first: .majority(Array(0..<min(3, size))))
        )
    }
}

extension MemberCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        var rules = servers.makeRules(for: part, in: world)
        let voters = PlayOperation.Parameter("voters", servers.group.names.prefix(4).joined(separator: ","))
        let learners = PlayOperation.Parameter("learners", "none")
        let hasHierarchies = part.description == "Lab7B"
        for server in 0..<size {
            rules.operations += [
                PlayOperation("change", on: server, voters, learners) { [self] in
                    change(to: try membership(in: $0, hasHierarchies: hasHierarchies), at: server)
                    return "asked"
                },
                PlayOperation("propose", on: server, voters, learners) { [self] in
                    "\(propose(try membership(in: $0, hasHierarchies: hasHierarchies), at: server))"
                },
                PlayOperation("read", on: server) { [self] _ in
                    await PlayOperation.result { finish in
                        checkRead(at: server) { finish($0.map { "index \($0)" } ?? "nil") }
                    }
                },
            ]
        }
        return rules
    }

    /// Reads voters and learners. `S0,S1+S1,S2` is a joint configuration, and `S0/S1/S2,S3,S4` a hierarchical quorum.
    private func membership(in words: [String], hasHierarchies: Bool) throws -> Membership {
        func list(_ text: Substring) throws -> [Int] {
            let names = text.split(separator: ",", omittingEmptySubsequences: false)
            let numbers = Set(names.compactMap { servers.group.names.firstIndex(of: String($0)) })
            guard numbers.count == names.count else {
                throw Misfit("name different servers from S0 to S\(size - 1), as in S0,S1,S2 or, jointly, S0,S1+S1,S2.")
            }
            return numbers.sorted()
        }
        let joint = try words[0].split(separator: "+", omittingEmptySubsequences: false).map { text -> Voters in
            let groups = try text.split(separator: "/", omittingEmptySubsequences: false).map(list)
            guard groups.count > 1 else { return .majority(groups[0]) }
            guard hasHierarchies, Set(groups.joined()).count == groups.joined().count else {
                throw Misfit("a hierarchical quorum needs Lab7B, and groups that share no server.")
            }
            return .most(groups.map(Voters.majority))
        }
        guard joint.count <= 2 else { throw Misfit("a joint configuration has two parts.") }
        let voters = joint.count == 1 ? joint[0] : .all(joint)
        let learners = words[1] == "none" ? [] : try list(words[1][...])
        guard !learners.contains(where: voters.contains) else { throw Misfit("a learner cannot be a voter.") }
        return Membership(voters: voters, learners: learners)
    }
}
