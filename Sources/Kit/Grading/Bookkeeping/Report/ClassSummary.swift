import GradePolicy
import Grading

/// What a class got right and wrong in one assignment. Its figures count only the submissions that were graded to the
/// end, because the zeros of the others are not real scores.
struct ClassSummary {
    /// A violated requirement, or a kind of failure that cites no requirement.
    struct Mistake {
        let title: String
        var sentence: String?
        /// Nil in grades that were stored without one.
        var severity: Severity?
        /// The submissions that failed a test because of it.
        var failed: [Int] = []
        /// The submissions that only got a warning.
        var warned: [Int] = []
        /// For a precursor, the submissions in which each kind of harm followed it.
        var harm: [String: Set<Int>] = [:]
    }

    struct Test {
        let test: Exam.Test
        var passed: Int = 0
        /// The number of submissions that failed this test, keyed by the title of the finding.
        var failures: [String: Int] = [:]

        var failed: Int { failures.values.reduce(0, +) }
        var ran: Int { passed + failed }
        var isFailedByNearlyAll: Bool { ran >= ClassSummary.smallestClass && failed * 10 >= ran * 9 }
        var commonestFailure: (key: String, value: Int)? { failures.min { ($1.value, $0.key) < ($0.value, $1.key) } }
    }

    /// The minimum number of submissions for flagging a test that nearly all of them fail.
    static let smallestClass: Int = 5

    let title: String
    /// Sorted by name. Other properties refer to them by index.
    let sheets: [ScoreSheet]
    /// The scores of the graded submissions in percent, lowest first.
    let scores: [Double]
    /// The most common first.
    let findings: [Mistake]
    /// The lowest pass rate first.
    let tests: [Test]
    /// Groups of submissions with the same source files, the largest first.
    let identical: [[Int]]
    /// How many submissions have sources that could not be compared.
    let uncompared: Int
    /// Whether some submissions were graded with other tests, seeds or options than the rest.
    let isMixed: Bool
    let parts: [String]
    let warnings: [HiddenTestFault]

    init(title: String, records unsorted: [GradeRecord]) {
        let records = unsorted.sorted { $0.sheet.name < $1.sheet.name }
        self.title = title
        sheets = records.map(\.sheet)
        let graded = sheets.enumerated().filter { $0.element.counts }
        scores = graded.compactMap(\.element.percentage).sorted()
        warnings = HiddenTestFault.all(in: sheets)
        parts = Set(sheets.flatMap { $0.lines.map(\.test.part) }).sorted()

        var findings: [String: Mistake] = [:]
        var tests: [String: Test] = [:]
        for (index, sheet) in graded {
            for line in sheet.lines {
                var test = tests[line.test.name] ?? Test(test: line.test)
                defer { tests[line.test.name] = test }
                if line.outcome == .earned { test.passed += 1 }
                if let last = line.mistakes.last { test.failures[last.title, default: 0] += 1 }
                for (title, sentence, severity, harm) in line.mistakes {
                    findings[title, default: Mistake(title: title)].add(index, isWarning: false, sentence, severity)
                    if let harm { findings[title]?.harm[harm, default: []].insert(index) }
                }
            }
            for citation in sheet.warnings.map(\.citation) {
                let title = citation.requirement ?? citation.kind
                findings[title, default: Mistake(title: title)]
                    .add(index, isWarning: true, citation.sentence, citation.severity)
            }
        }
        self.findings = findings.values.sorted {
            ($1.failed.count, $1.warned.count, $0.title) < ($0.failed.count, $0.warned.count, $1.title)
        }
        self.tests = tests.values.filter { $0.ran > 0 }.sorted {
            ($0.passed * $1.ran, $0.test.name) < ($1.passed * $0.ran, $1.test.name)
        }

        // A legacy record has a single fingerprint of its sources and exam, so it can be compared only with other
        // legacy records.
        let areAllOld = records.allSatisfy { $0.basis == nil }
        let read = records.indices.filter { records[$0].sheet.status != .refused || records[$0].sourceDigest != nil }
            .filter { records[$0].sheet.exclusion == nil }
        let bySources = Dictionary(grouping: read) { areAllOld ? records[$0].fingerprint : records[$0].sourceDigest }
        uncompared = bySources[nil]?.count ?? 0
        identical = bySources.filter { $0.key != nil && $0.value.count > 1 }.values
            .sorted { ($1.count, $0[0]) < ($0.count, $1[0]) }
        isMixed = !records.mixedInputs.isEmpty || !areAllOld && records.contains { $0.basis == nil }
    }

    var gradedCount: Int { sheets.count(where: \.counts) }

    var median: Double? { scores.isEmpty ? nil : (scores[(scores.count - 1) / 2] + scores[scores.count / 2]) / 2 }
    var mean: Double? { scores.isEmpty ? nil : scores.reduce(0, +) / Double(scores.count) }

    /// The number of scores in each 10% bucket, followed by the number of perfect scores.
    var histogram: [Int] {
        scores.reduce(into: Array(repeating: 0, count: 11)) { $0[max(0, min(10, Int($1 / 10)))] += 1 }
    }
}

extension ClassSummary.Mistake {
    /// Counts a submission once, however many of its tests reported this mistake. Add failures before warnings.
    fileprivate mutating func add(_ index: Int, isWarning: Bool, _ sentence: String?, _ severity: Severity?) {
        self.sentence = self.sentence ?? sentence
        self.severity = [self.severity, severity].compactMap(\.self).min()
        guard failed.last != index, warned.last != index else { return }
        if isWarning { warned.append(index) } else { failed.append(index) }
    }
}

extension ScoreSheet.Line {
    typealias Mistake = (title: String, sentence: String?, severity: Severity?, harm: String?)

    /// What the test found. If it lost points, the last one is the cause.
    var mistakes: [Mistake] {
        var all: [Mistake] = []
        if let failure = verdict?.failure {
            all.append((failure.requirement ?? failure.kind, failure.requirementText, failure.severity, failure.harm))
        }
        if let cause = verdict?.failure?.cause {
            all.append((cause.requirement ?? cause.kind, cause.sentence, cause.severity, nil))
        }
        if case .missingWork(let absence) = outcome { all.append((absence, nil, nil, nil)) }
        return all
    }
}

extension ScoreSheet {
    /// The `exclusion` of a submission that waits for its shard.
    static let notGradedYet: String = "it is not graded yet"

    /// Whether the class's figures include it.
    var counts: Bool { status == .graded && exclusion == nil }
    /// Whether it is left out for another reason than that it still has to be graded.
    var isSetAside: Bool { exclusion != nil && exclusion != Self.notGradedYet }

    /// Nil if its tests are worth nothing.
    var percentage: Double? {
        let total = totals.total
        return total.worth > 0 ? Double(total.earned) * 100 / Double(total.worth) : nil
    }
}
