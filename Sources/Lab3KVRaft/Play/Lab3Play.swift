import Harness
import KeyValueClients
import Lab3KVRaftGrading
import Lab3KVRaftSolution
import Play

final class Lab3Play: PlayableLab {
    static let parts: [String] = ["Lab3A", "Lab3B"]

    static func newCluster(for part: String, servers: Int?) -> NewCluster {
        NewCluster(
            KVCluster<KVServer, Clerk>.self,
            .init(servers: servers ?? 3, maxRaftState: part == "Lab3B" ? 400 : nil, isTimed: true))
    }
}

extension KVCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        var rules = servers.beginPlay()
        rules.operations = [makeClient(), makeClient()].flatMap {
            PlayOperation.store(on: $0.machineNumber, get: $0.get, put: $0.put, append: $0.append)
        }
        return rules
    }
}
