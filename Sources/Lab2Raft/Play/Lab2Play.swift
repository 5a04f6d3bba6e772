import Harness
import Lab2RaftGrading
import Lab2RaftSolution
import Play
import PlayProtocol

final class Lab2Play: PlayableLab {
    static let parts: [String] = ["Lab2C", "Lab2A", "Lab2B"]

    static func newCluster(for part: String, servers: Int?) -> NewCluster {
        newCluster(servers: servers, stage: part == "Lab2A" ? .election : part == "Lab2B" ? .replication : .persistence)
    }

    static func newCluster(servers: Int?, stage: Stage, snapshotInterval: Int? = nil) -> NewCluster {
        NewCluster(RaftCluster<Raft>.self, .init(servers: servers ?? 5, stage: stage)) {
            $0.snapshotInterval = snapshotInterval
        }
    }
}

extension RaftCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        var rules = beginPlay()
        guard stage != .election else { return rules }
        rules.operations = (0..<size).map { server in
            PlayOperation("submit", on: server, .init("command", "x")) { [self] arguments in
                guard let entry = submit(arguments[0], to: server), entry.isLeader else { return "not the leader" }
                return "index \(entry.index), term \(entry.term)"
            }
        }
        return rules
    }

    /// Prepares the invariants for an interactive `labs play` session.
    /// - Returns: the rules that all labs on Raft share, without operations.
    func beginPlay() -> PlayRules {
        expectPlayer()
        var rules = PlayRules()
        rules.allowsCrashes = stage == .persistence
        rules.leads = { [self] in inspect($0)?.role == .leader }
        rules.details = { [self] in details(of: $0) }
        return rules
    }

    /// A leader's `matchIndex`, the service's values, and the `debugDescription` of the solution's Raft.
    private func details(of server: Int) -> [PlayView.Variable] {
        guard let running = group.running[server] else { return [] }
        let raft = running.replica.raft
        var details: [PlayView.Variable] = []
        if inspect(server)?.role == .leader {
            let indexes = StoredProperties(of: raft).all.filter { $0.name == "matchIndex" }
                .flatMap { $0.value as? [Int] ?? [$0.value as? Int].compactMap(\.self) }
            let others = zip(group.names, indexes).filter { $0.0 != group.names[server] }.map { "\($0) \($1)" }
            if indexes.count == size {
                details.append(.init(name: "matchIndex", value: others.joined(separator: ", ")))
            }
        }
        // An empty dictionary can be cast to any other, so the types are compared.
        let stores = StoredProperties(of: running.replica.whole, without: raft).all
            .filter { running.replica.whole !== raft && type(of: $0.value) == [String: String].self }
        if stores.count == 1, let store = stores[0].value as? [String: String] {
            let pairs = store.sorted { $0.key < $1.key }.prefix(8).map { "\($0) = \($1.suffix(40).debugDescription)" }
            details.append(.init(name: "store", value: pairs.isEmpty ? "empty" : pairs.joined(separator: ", ")))
        }
        if raft is any CustomDebugStringConvertible {
            let text = world.visit(raft, on: running.platform) { String(reflecting: $0) }
            if !text.isEmpty { details.append(.init(name: "", value: String(text.prefix(200)))) }
        }
        return details
    }
}
