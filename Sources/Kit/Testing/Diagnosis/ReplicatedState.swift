import Foundation
import SimulatedWorld

/// Works out which of a group's variables the log determines, and which samples show the state at their index.
///
/// A solution does not say which variables are replicated. A property counts as replicated if two servers changed it to
/// the same new value at the same index. That rules out identities, waiting requests and a leader's bookkeeping.
final class ReplicatedState {
    private(set) var properties: Set<[String]> = []
    /// Whether the service applies entries some time after Raft commits them. Only quiet moments then count.
    private(set) var isDelayed: Bool = false
    /// Between the samples that count, in the order of time.
    private(set) var transitions: [Transition] = []
    /// The transitions in which each entry was applied.
    private var applications: [Int: [Transition]] = [:]

    /// What a follower has changed without a commit, which never happens to replicated state.
    private let unprompted: Set<[String]>

    /// Servers may keep such things in step for a while, but need not.
    private static let localNames: [String] = [
        "cache", "checkpoint", "snapshot", "waiter", "waitingrequests", "witness",
    ]

    init(of group: GroupHistory) {
        let all: [Transition] = group.servers.flatMap { Self.transitions(between: $0.samples) }
        let steady: [Transition] = all.filter { $0.to.continues($0.from) }
        let agreements: [[String]: Int] = Self.agreements(in: steady)
        unprompted = Set(
            steady.filter { $0.indexes.isEmpty && $0.isOfFollower && $0.from.status.term == $0.to.status.term }
                .flatMap(\.changes).map(\.property))
        let most: Int? = agreements.values.max()
        isDelayed = agreements.contains { $0.value == most && unprompted.contains($0.key) }
        properties = Set(agreements.keys).filter { property in
            let name: String = property.joined().lowercased()
            return !Self.localNames.contains(where: name.contains)
                && (isDelayed || property.first == StateReader.inspection || !unprompted.contains(property))
        }
        transitions = isDelayed ? group.servers.flatMap { Self.transitions(between: quietSamples(of: $0)) } : all
        properties.subtract(Self.tablesOfResults(in: transitions.filter { $0.to.continues($0.from) }))
        transitions.sort { $0.to.time < $1.to.time }
        for transition in transitions {
            for index in transition.indexes { applications[index, default: []].append(transition) }
        }
    }

    /// Lets groups that run the same code learn from each other, since a bug may keep one's servers from ever agreeing.
    static func shareProperties(among groups: [GroupHistory]) {
        let states: [ReplicatedState] = groups.map(\.state)
        let all: Set<[String]> = Set(states.flatMap(\.properties))
        guard !states.contains(where: \.isDelayed) else { return }
        for state in states { state.properties = all.subtracting(state.unprompted) }
    }

    /// The changes of the solution's own replicated variables.
    func effects(of transition: Transition) -> [Change] {
        transition.changes.filter { change in
            // A run that fails at its first change ends before a second server can confirm anything.
            !change.isInspected && !Self.isPosition(change.path, in: transition.to)
                && (properties.contains(change.property)
                    || !transition.indexes.isEmpty && applications[transition.to.index] == nil && change.new != nil
                        && change.path != change.property)
        }
    }

    /// The transition that shows an entry's effect best: on its leader, or else with the fewest other entries.
    func application(of entry: Entry) -> Transition? {
        guard entry.commitTime != nil, let all = applications[entry.index] else { return nil }
        func rank(_ step: Transition) -> (Int, Int) { (step.to.time == entry.commitTime ? 0 : 1, step.indexes.count) }
        return all.min { rank($0) < rank($1) }
    }

    /// Whether a variable, such as `lastApplied`, only follows the index.
    static func isPosition(_ path: [String], in sample: Sample) -> Bool {
        sample.state[path]?.text == "\(sample.index)" && path.allSatisfy { $0.hasPrefix(".") }
            && ["appl", "index", "exec"].contains(where: path.joined().lowercased().contains)
    }

    private static func transitions(between samples: [Sample]) -> [Transition] {
        zip(samples, samples.dropFirst()).map(Transition.init)
    }

    private func quietSamples(of server: ServerHistory) -> [Sample] {
        let quiet: [Transition] = Self.transitions(between: server.samples).filter { step in
            step.to.time - step.to.since >= RunHistory.interval * 2 && step.from.since == step.to.since
                && !step.changes.contains { properties.contains($0.property) }
        }
        return server.samples.prefix(1) + quiet.map(\.to)
    }

    /// For each property, how often a server changed it to what another had changed it to at the same index.
    private static func agreements(in transitions: [Transition]) -> [[String]: Int] {
        var counts: [[String]: Int] = [:]
        var authors: [[Int]: ServerHistory] = [:]
        for transition in transitions where transition.to.index > 0 {
            let sample: Sample = transition.to
            for property in Set(transition.changes.map(\.property)) {
                // Tables of waiting requests agree too, whenever they become empty.
                guard let value = sample.state[property],
                    value.fingerprint != sample.server.samples[0].state[property]?.fingerprint
                else { continue }
                let outcome: [Int] = [sample.index, property.hashValue, value.fingerprint]
                if let other = authors.updateValue(sample.server, forKey: outcome), other !== sample.server {
                    counts[property, default: 0] += 1
                }
            }
        }
        // Two leaders can have the same request waiting, but a follower only drops such requests.
        let ofFollowers: [Change] = transitions.filter(\.isOfFollower).flatMap(\.changes).filter { $0.new != nil }
        let written: Set<[String]> = Set(ofFollowers.map(\.property))
        return counts.filter { written.contains($0.key) }
    }

    /// The dictionaries whose keys are log indexes. They pass results to handlers, and no snapshot needs them.
    private static func tablesOfResults(in transitions: [Transition]) -> [[String]] {
        var isByIndex: [[String]: Bool] = [:]
        for transition in transitions {
            for change in transition.changes where change.old == nil && isByIndex[change.property] != false {
                let key: Int = Int(change.path[change.path.count - 1].dropFirst().dropLast()) ?? -1
                isByIndex[change.property] =
                    transition.to.state[change.property]?.kind == .table
                    && key >= transition.from.index && key <= transition.to.status.lastIndex
            }
        }
        return isByIndex.filter(\.value).map(\.key)
    }
}
