import BuildLayout
import CourseFile
import GradePolicy
import RunRecord

/// What `labs vet` has found out about one test.
struct VetRow {
    let test: String
    private let reference: [ResultLine]
    /// Whether the instructor's solution has taken the reference's place.
    private let isOwn: Bool
    /// How the reference fails if the scenario is empty. An assertion after the scenario may fail then, and some
    /// clusters cannot recover unless a scenario sets them up.
    private let kindsWhenEmpty: Set<String>
    private var alternatives: Int = 0
    private var falseAlarms: [(alternative: Variant, run: ResultLine)] = []
    private var bugs: Int = 0
    /// The bugs that fail this test, but not an empty scenario.
    private var caught: [String] = []

    /// - Parameters:
    ///   - reference: the reference's runs of the test.
    ///   - whenEmpty: its runs with an empty scenario.
    init(test: String, reference: [ResultLine], whenEmpty: [ResultLine] = [], isOwn: Bool = false) {
        self.isOwn = isOwn
        self.test = test
        self.reference = reference
        kindsWhenEmpty = Set(whenEmpty.compactMap(\.failure?.kind))
    }

    static let ownSolution: String = ".build/vet/solution"

    /// Where an alternative is kept for a replay, relative to the kit.
    static func solution(of alternative: Variant) -> String { ".build/vet/\(alternative.lab)/\(alternative.name)" }

    /// - Parameters:
    ///   - runs: the variant's runs of the test.
    ///   - whenEmpty: a bug's runs with an empty scenario.
    mutating func add(_ variant: Variant, runs: [ResultLine], whenEmpty: [ResultLine] = []) {
        let failure: ResultLine? = runs.first { !$0.passed }
        guard variant.isBug else {
            alternatives += 1
            if let failure { falseAlarms.append((variant, failure)) }
            return
        }
        bugs += 1
        guard let kind = failure?.failure?.kind, kind != "testError" else { return }
        // A failure that the reference has too says nothing about the bug.
        if kindsWhenEmpty.isSuperset(of: whenEmpty.compactMap(\.failure?.kind)) { caught.append(variant.name) }
    }

    var name: String { "\(TestName(test).coursePart)/\(TestName(test).method)" }
    var isFair: Bool { failures.isEmpty }
    var referenceCell: String { share { !$0.passed } }

    private var failures: [ResultLine] { reference.filter { !$0.passed } + falseAlarms.map(\.run) }
    private var marks: [String] { Set(reference.flatMap { ($0.marks ?? [:]).keys }).sorted() }

    /// Counts seeds instead of result lines, because a run can write a second line that corrects its first.
    private func share(where isCounted: (ResultLine) -> Bool) -> String {
        "\(Set(reference.filter(isCounted).map(\.seed)).count) of \(Set(reference.map(\.seed)).count)"
    }

    private var verdict: String {
        if failures.contains(where: { $0.failure?.kind == "testError" }) { return "BROKEN" }
        if !isFair { return "UNFAIR" }
        if alternatives == 0 || bugs == 0 { return "unknown" }
        return caught.isEmpty ? "weak" : "fair"
    }

    static let header: [String] = [
        "Test", "Verdict", "Reference fails", "Alternatives fail", "Bugs caught", "Marks reached",
    ]

    var cells: [String] {
        [
            name, verdict, "\(referenceCell) seeds",
            alternatives == 0 ? "-" : "\(falseAlarms.count) of \(alternatives)",
            bugs == 0 ? "-" : "\(caught.count) of \(bugs)",
            marks.isEmpty ? "-" : share { $0.marks?.values.contains(false) == false } + " seeds",
        ]
    }

    /// The lines that explain the verdict.
    var details: [String] {
        var lines: [String] = []
        if let run = reference.first(where: { !$0.passed }) {
            lines +=
                ["It fails \(isOwn ? "your solution" : "the reference")."]
                + evidence(of: run, on: isOwn ? Self.ownSolution : "reference")
        }
        for (alternative, run) in falseAlarms {
            lines += ["It fails the correct alternative \(alternative.name).", "  Habit: \(alternative.description)"]
            if !alternative.limits.isEmpty {
                lines.append("  Close to the bounds of: \(alternative.limits.joined(separator: ", "))")
            }
            lines += evidence(of: run, on: Self.solution(of: alternative))
        }
        if !caught.isEmpty {
            let rest: String = caught.count > 3 ? " and \(caught.count - 3) more" : ""
            lines.append("It catches \(caught.prefix(3).joined(separator: ", "))\(rest).")
            // An assertion after the scenario lets every seed run. Any other failure ends the comparison.
            if let kind = kindsWhenEmpty.subtracting(["assertionFailed"]).min() {
                lines.append("Simpler tests may catch these too: even the reference fails an empty one with \(kind).")
            }
        } else if bugs > 0 {
            lines.append("It catches none of these bugs beyond those that an empty scenario catches.")
        }
        return lines + marks.map { mark in "\(share { $0.marks?[mark] == true }) seeds reach the mark '\(mark)'." }
    }

    private func evidence(of run: ResultLine, on solution: String) -> [String] {
        var setup: CommandSetup = .ofLabs
        setup.apply(["LAB_SOLUTION": solution, "LAB_ONLY": String(test.prefix { $0 != "." })])
        setup.apply([Course.variable: "none", "LAB_PROFILE": Profile.chosen.rawValue])
        setup.options = ["--manifest-cache none"]
        let replay: SuggestedCommand = SuggestedCommand(
            variables: ["LAB_SEED=0x\(String(run.seed, radix: 16))"], filter: test, in: setup)
        return ["  Problem: \(run.failure?.message ?? "")", "  Replay: \(replay.line)"]
    }
}
