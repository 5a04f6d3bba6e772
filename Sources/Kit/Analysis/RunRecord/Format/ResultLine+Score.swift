import GradePolicy

extension [ResultLine] {
    /// What each test contributes to the score.
    /// - Parameter seeds: the number of seeds that a final score is based on.
    package func scoreItems(seeds: Int) -> [Totals.Item] {
        Dictionary(grouping: self, by: \.test).sorted { $0.key < $1.key }.map { test, lines in
            var tally: Tally = Tally()
            for same in Dictionary(grouping: lines, by: \.seed).sorted(by: { $0.key < $1.key }).map(\.value) {
                // An assertion that fails after the scenario adds a second line for a run.
                tally.add(
                    failure: same.compactMap(\.failure?.citation).min(), cause: same.compactMap(\.failure?.cause).min(),
                    keepsPoints: same.allSatisfy(\.earnsPoints),
                    laterHarm: same.compactMap { $0.failure?.afterwards == nil ? nil : $0.failure?.harm }.min(),
                    missingWork: same.compactMap(\.missingWork).min())
            }
            return Totals.Item(
                part: TestName(test).coursePart, worth: lines[0].points, runs: tally, isCutShort: tally.runs < seeds)
        }
    }
}
