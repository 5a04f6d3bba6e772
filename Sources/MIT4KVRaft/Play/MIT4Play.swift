import Harness
import MIT4KVRaftGrading
import MIT4KVRaftSolution
import Play

final class MIT4Play: PlayableLab {
    static let parts: [String] = ["MIT4B", "MIT4A", "MIT4C"]

    static func newCluster(for part: String, servers: Int?) -> NewCluster {
        let size = servers ?? 3
        let limit = part == "MIT4C" ? 400 : nil
        return part == "MIT4A"
            ? NewCluster(RSMCluster<RSM<ReplicatedCounter>>.self, .init(servers: size, maxRaftState: nil))
            : NewCluster(StoreCluster<KVServer, Clerk>.self, .init(servers: size, maxRaftState: limit, isTimed: true))
    }
}

extension RSMCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        var rules = servers.beginPlay()
        rules.operations = world.names.numbers.filter(world.names.isServer).map { server in
            PlayOperation("increment", on: server) { [self] _ in
                guard let call = submit(.increment, to: server) else { return "not submitted" }
                return await PlayOperation.result { finish in
                    call.didEnd = { [unowned call] in finish(call.value.map(String.init) ?? "wrongLeader") }
                }
            }
        }
        return rules
    }
}

extension StoreCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        var rules = servers.beginPlay()
        rules.add([makeClient(), makeClient()])
        return rules
    }
}
