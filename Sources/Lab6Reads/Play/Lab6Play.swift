import Harness
import Lab6ReadsGrading
import Lab6ReadsSolution
import Play
import PlayProtocol

final class Lab6Play: PlayableLab {
    static let parts: [String] = ["Lab6B", "Lab6A"]

    static func newCluster(for part: String, servers: Int?) -> NewCluster {
        // A large clock error bound makes it easy to expose a lease that ignores clock drift.
        NewCluster(ReadCluster<ReadServer, Clerk>.self, .init(servers: servers ?? 3, clockError: 0.5))
    }
}

extension ReadCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        var rules = servers.beginPlay()
        // A test may have set clocks beyond the bound, and a correct lease is then unsafe.
        let hasLeases =
            part.description == "Lab6B"
            && (0..<size).allSatisfy { abs((world.machine($0)?.clockRate ?? 1) - 1) <= clockError + 1e-9 }
        rules.clockError = clockError
        let modes: [ReadMode] =
            [.log, .readIndex] + (hasLeases ? [.lease, .followerLease] : [.followerReadIndex, .clientDriven])
        for mode in modes {
            let client = makeClient(mode)
            let mode = PlayOperation.Parameter("mode", mode.rawValue, choices: [mode.rawValue])
            rules.operations.append(
                PlayOperation("get", on: client.machine, .init("key", "x"), mode) {
                    try await client.get($0[0]).debugDescription
                })
            rules.operations += PlayOperation.store(
                on: client.machine, get: client.get, put: client.put, append: client.append
            ).dropFirst()
        }
        let names = servers.group.names
        for server in 0..<size where hasLeases && size > 1 {
            let others = names.filter { $0 != names[server] }
            rules.operations.append(
                PlayOperation("transfer", on: server, .init("successor", others[0], choices: others)) { [self] in
                    transferLeadership(from: server, to: names.firstIndex(of: $0[0]) ?? server)
                    return "asked"
                })
        }
        return rules
    }
}
