import Harness
import Lab1WarmupGrading
import Lab1WarmupSolution
import Play
import PlayProtocol

final class Lab1Play: PlayableLab {
    static let parts: [String] = ["Lab1A"]

    static func newCluster(for part: String, servers: Int?) -> NewCluster {
        NewCluster(WarmupCluster<WarmupSolutionServer, WarmupSolutionClerk>.self, ())
    }
}

extension WarmupCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        // Each append needs a unique letter. A to F are reserved, because a player may take over a test that used them.
        var letters: [String: Substring] = [:]
        let key = PlayOperation.Parameter("key", "x", choices: ["x", "y", "z"])
        var rules = PlayRules()
        for _ in 0..<2 {
            let client = makeClient()
            let machine = world.names.numbers.count - 1
            rules.operations += [
                PlayOperation("get", on: machine, key) { try await client.get($0[0]).debugDescription },
                PlayOperation("append", on: machine, key) { arguments in
                    guard let letter = letters[arguments[0], default: "GHIJKLMNOPQRSTUVWXYZABCDEF"].popFirst() else {
                        throw Misfit("a key takes at most 26 appends.")
                    }
                    try await client.append(eachOf: String(letter), to: arguments[0])
                    return "appended \(letter)"
                },
            ]
        }
        return rules
    }
}
