import Experiments
import RunRecord

/// The step at which a mistake first acts. Runs are deterministic, so until then the two runs are equal.
struct FirstEffect {
    let moment: Moment
    /// What the machine does at that instant, with the mistake and without it.
    let steps: (changed: [String], original: [String])
    /// The machine's stored properties that differ afterwards.
    let variables: [(name: String, changed: String, original: String)]

    /// Nil if the runs do not differ.
    init?(in changed: RunCapture, comparedWith original: RunCapture) {
        guard let mine = changed.record, let theirs = original.record else { return nil }
        let inEvents: Moment? = Self.firstDifference(mine, theirs)
        // A mistake can spoil a variable long before any message shows that.
        let inVariables: (moment: Moment, values: [(String, String, String)])? = Self.firstDifference(
            changed.changes, original.changes, until: inEvents?.time ?? .max)
        guard let moment = inVariables?.moment ?? inEvents else { return nil }
        self.moment = moment
        steps = (mine.steps(at: moment), theirs.steps(at: moment))
        variables = inVariables?.values ?? []
    }

    private static func firstDifference(_ one: RecordedRun, _ other: RecordedRun) -> Moment? {
        guard let pair = zip(one.events, other.events).first(where: { $0.fields != $1.fields }) else { return nil }
        let candidates: [(moment: Moment, rank: Int)] = [(pair.0, one), (pair.1, other)].compactMap { event, run in
            run.moment(of: event).map { ($0, event.kind == .receive ? 1 : 0) }
        }
        // The earlier event is the one that the other run lacks. An arrival is an effect, and not a cause.
        return candidates.min { ($0.moment.time, $0.rank) < ($1.moment.time, $1.rank) }?.moment
    }

    /// Compares the properties at the end of each instant.
    private static func firstDifference(_ one: [RunCapture.Change]?, _ other: [RunCapture.Change]?, until end: UInt64)
        -> (moment: Moment, values: [(String, String, String)])?
    {
        guard let one, let other else { return nil }
        let byTime: [[UInt64: [RunCapture.Change]]] = [one, other].map { Dictionary(grouping: $0, by: \.time) }
        var known: [[String: String]] = [[:], [:]]
        for time in Set(byTime.flatMap(\.keys)).sorted() where time <= end {
            for side in 0...1 {
                for change in byTime[side][time] ?? [] { known[side].merge(change.values) { $1 } }
            }
            let changes: [RunCapture.Change] = byTime.flatMap { $0[time] ?? [] }
            let differs: (String) -> Bool = { known[0][$0, default: ""] != known[1][$0, default: ""] }
            guard let machine = changes.first(where: { $0.values.keys.contains(where: differs) })?.machine else {
                continue
            }
            let names: Set<String> = Set(changes.filter { $0.machine == machine }.flatMap(\.values.keys))
            return (
                Moment(machine: machine, time: time),
                names.filter(differs).sorted().map { ($0, known[0][$0] ?? "", known[1][$0] ?? "") }
            )
        }
        return nil
    }
}
