import BuildLayout
import KitSupport
import RunRecord

extension RacePass {
    /// One missing lock makes many races.
    private static let mostShown: Int = 8

    /// The races, each followed by the command that shows it again unless the next one has the same.
    var section: [String] {
        guard !races.isEmpty else { return [] }
        let shown: [Race] = Array(races.prefix(Self.mostShown))
        let rest: Int = races.count - shown.count
        return ["Data races, which cost no points"]
            + shown.indices.flatMap { index -> [String] in
                let race: Race = shown[index]
                let isLastOfTest: Bool = index == shown.count - 1 || shown[index + 1].test != race.test
                let replay: String = SuggestedCommand.replay(race.test, seed: race.seed, file: nil).line
                return Report.wrapped(race.text, indent: 2)
                    + (isLastOfTest ? ["      To look again, run:", replay] : [])
            } + (rest == 0 ? [] : ["  Fix these to see the other \(rest)."]) + [""]
    }

    /// For the score.
    var line: String {
        if let obstacle { return "Not checked: data races, because \(obstacle)." }
        let found: String = races.isEmpty ? "none found" : "\(races.count), see above"
        let gap: String = " Not checked to the end: \(counted(unchecked, "test"))."
        return "Data races: \(found)." + (unchecked == 0 ? "" : gap)
    }
}
