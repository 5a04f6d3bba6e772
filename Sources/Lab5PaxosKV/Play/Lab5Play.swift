import Harness
import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import Play
import PlayProtocol

final class Lab5Play: PlayableLab {
    static let parts: [String] = ["Lab5A"]

    static func newCluster(for part: String, servers: Int?) -> NewCluster {
        NewCluster(PaxosCluster<PaxosServer, Clerk>.self, .init(servers: servers ?? 3))
    }
}

extension PaxosCluster: Playable {
    /// Gives the player's clients and direct proposals separate keys. Direct proposals are not in the clients' history,
    /// so reading one would look like a violation of linearizability.
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        var rules = PlayRules()
        rules.operations = [makeClient(), makeClient()].flatMap {
            PlayOperation.store(
                on: $0.machineNumber, keys: ["red", "blue"], get: $0.get, put: $0.put, append: $0.append)
        }
        let slot = PlayOperation.Parameter("slot", "1", choices: ["1", "2", "3"])
        let instance = { (slot: String) in Instance(key: "slot", version: Int(slot) ?? 1) }
        for server in 0..<size {
            rules.operations += [
                PlayOperation("propose", on: server, slot, .init("value", "a")) { [self] in
                    await propose($0[1], at: instance($0[0]), by: server).result
                },
                PlayOperation("read", on: server, slot) { [self] in
                    await read(instance($0[0]), by: server).result
                },
            ]
        }
        return rules
    }
}

extension Proposal {
    fileprivate var result: String {
        get async {
            await PlayOperation.result { finish in
                didEnd = { [unowned self] in finish(isOver ? value?.content.debugDescription ?? "nil" : "crashed") }
            }
        }
    }
}
