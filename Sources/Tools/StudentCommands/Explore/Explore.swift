import Experiments
import Foundation
import GradePolicy

/// `labs explore`: lets a lab's adversary search for schedules in which the solution is unsafe.
func explore(_ arguments: inout Arguments) throws -> Int32 {
    let minutes = try arguments.minutes("--minutes") ?? 2
    let graders = try arguments.option("--graders")
    let words = try arguments.rest()
    guard words.count == 1, let lab = words.first, LabName(lab) != nil else {
        throw CommandError("name one lab or part, such as Lab2 or Lab2B.", status: 2)
    }
    let note = ProgressNote()
    defer { note.end() }
    let solution = try PreparedSolution(for: lab, graders: graders, note) { bundle in
        let tests: [String] = try Grader(bundle: bundle, lab: lab).searchTests()
        guard !tests.isEmpty else {
            throw CommandError("\(lab) has no adversary. To run many seeds of its tests, use labs soak.", status: 2)
        }
        return tests
    }
    let (bundle, tests): (String, [String]) = (solution.bundle, solution.tests)
    Interruption.watch()
    let store = try ExploreFolder(".labs/explore")
    let corpora = Dictionary(uniqueKeysWithValues: try tests.map { ($0, try store.corpus(of: $0)) })
    let end = ContinuousClock.now + .seconds(minutes * 60)
    @Sendable func secondsLeft() -> Double { (end - .now) / .seconds(1) }
    if corpora.values.contains(where: { $0.lastSeed > 0 }) { print("Continuing from the corpus in \(store.path).") }
    let earlier = try store.failingRuns(of: tests, in: bundle)
    if !earlier.isEmpty {
        print("These saved runs still fail: \(earlier.map(\.failure.rule).joined(separator: ", ")).")
    }
    let progress = try Explorer(tests: tests, in: bundle, corpora: corpora).search { progress in
        let left = max(0, Int(secondsLeft()))
        let kinds = Set((earlier + progress.violations).map(\.failure.rule)).count
        note.sayAndLog("\(progress.summary(kinds: kinds)), \(left / 60):\(String(format: "%02d", left % 60)) left")
        // Shrinking gets ten seconds for each kind of violation, and at most half of the time.
        return secondsLeft() <= min(Double(kinds) * 10, minutes * 30)
    }
    note.end()
    for (test, corpus) in progress.corpora { try store.save(corpus, of: test) }
    let wasInterrupted = Interruption.takeRequest()
    let new = progress.violations.filter { new in !earlier.contains { $0.failure.rule == new.failure.rule } }
    let report = ViolationReport(bundle: bundle, store: store, note: note)
    let violations = earlier + new
    for (index, violation) in violations.enumerated() {
        let share = secondsLeft() / Double(violations.count - index)
        try report.print(violation, shrinkingFor: min(max(share, 1), 10))
    }
    print((wasInterrupted ? "Stopped early: " : "") + progress.summary(kinds: violations.count))
    return violations.isEmpty && progress.unjudged == 0 ? 0 : 1
}

extension Explorer.Progress {
    fileprivate func summary(kinds: Int) -> String {
        let found = kinds == 0 ? "no violation" : "\(counted(kinds, "kind")) of violation"
        return "\(counted(runs, "run")), \(found)" + (unjudged == 0 ? "" : ", \(unjudged) not judged")
    }
}

extension Arguments {
    /// The value of an option that says how long a search may take.
    package mutating func minutes(_ name: String) throws -> Double? {
        guard let text = try option(name) else { return nil }
        guard let minutes = Double(text), (0.01...1440).contains(minutes) else {
            throw CommandError("\(name) \(text) is not a duration: write a number from 0.01 to 1440.", status: 2)
        }
        return minutes
    }
}
