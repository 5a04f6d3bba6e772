import RunRecord
import Synchronization

/// The results of this process's tests.
struct Gradebook: Sendable {
    /// The runs of one test in which a requirement was broken.
    struct Occurrences: Codable, Sendable {
        let citation: Citation
        var runs: Int
        /// The seed of the shortest such run, which has the fewest events to read.
        var seed: UInt64
        /// See `RunVerdict.runFile`.
        var runFile: String?
        var steps: Int
    }

    /// The result of one test.
    struct Entry: Codable, Sendable {
        /// `Target.Class/method`.
        let test: String
        /// The part of the course that it belongs to, such as `Lab2A`.
        let part: String
        let points: Int
        var isMITs: Bool = false
        /// The test's position in its lab's requirements; nil if they do not name it.
        var position: Int?
        /// The report of its failure, if the summary may have to show it.
        var report: FailureReport?
        /// Whether it blocked the thread, and was stopped sooner than grading would stop it.
        var wasStoppedEarly: Bool = false
        /// Whether its worst failure cites a general requirement, although narrower ones cover that kind of failure.
        var isUnspecific: Bool = false
        /// See `Judge.isOutsideKit`.
        var isOutsideKit: Bool = false
        private(set) var tally: Tally = Tally()
        private(set) var coverage: MarkCounts = MarkCounts()
        /// The number of its pinned seeds and runs that have passed.
        var pins: Int = 0
        private(set) var failures: [Occurrences] = []
        /// What ended the runs that went on after their failure.
        private(set) var laterFailures: [Citation] = []
        private(set) var warnings: [Occurrences] = []
        /// The part that the student has not started, if that explains every failure of this test.
        private(set) var beginning: Beginning?
        /// The message of its first crash or endless loop, which names the student's line.
        private(set) var accident: String?
        /// The message and the question of each failure, to compare with what the lab's page expects.
        private(set) var failureTexts: Set<String> = []

        init(test: String, points: Int, isMITs: Bool = false, position: Int? = nil) {
            self.test = test
            part = TestName(test).coursePart
            self.points = points
            self.isMITs = isMITs
            self.position = position
        }

        var isScored: Bool { !isOutsideKit && !TestName.isOwn(test) }
        /// How many seeds were run.
        var seeds: Int { tally.runs }
        /// The failure to fix first; nil if the test passed.
        var worst: Occurrences? { failures.min { $0.citation < $1.citation } }

        /// Whether a run has failed for something that the solution did.
        var hasFinding: Bool { worst?.citation.isNotJudged == false }

        mutating func add(_ verdict: RunVerdict) {
            coverage.add(verdict.coverage)
            tally.add(
                failure: verdict.finding?.citation, cause: verdict.restOfTest?.finding?.citation,
                keepsPoints: verdict.earnsPoints,
                laterHarm: verdict.restOfTest == nil ? nil : verdict.harm?.rawValue, missingWork: verdict.missingWork)
            if let finding = verdict.finding {
                beginning = failures.isEmpty || beginning == verdict.beginning ? verdict.beginning : nil
                Self.count(finding.citation, of: verdict, in: &failures)
                failureTexts.insert("\(finding.failure.message) \(finding.failure.question ?? "")")
                let isAccident: Bool = ["crashed", "blocked"].contains(finding.failure.kind.rawValue)
                if isAccident, accident == nil { accident = finding.failure.message }
            }
            if let later = verdict.restOfTest?.finding?.citation, !laterFailures.contains(later) {
                laterFailures.append(later)
            }
            for citation in verdict.warnings.map(\.citation).uniqued() {
                Self.count(citation, of: verdict, in: &warnings)
            }
        }

        private static func count(_ citation: Citation, of verdict: RunVerdict, in list: inout [Occurrences]) {
            guard let index = list.firstIndex(where: { $0.citation == citation }) else {
                return list.append(
                    Occurrences(
                        citation: citation, runs: 1, seed: verdict.seed, runFile: verdict.runFile,
                        steps: verdict.statistics.steps))
            }
            list[index].runs += 1
            // A warning keeps its first seed.
            guard verdict.failure != nil, verdict.statistics.steps < list[index].steps,
                citation == verdict.finding?.citation
            else {
                return
            }
            list[index].seed = verdict.seed
            list[index].runFile = verdict.runFile
            list[index].steps = verdict.statistics.steps
        }
    }

    static let current: Mutex<Gradebook> = Mutex(
        Gradebook(entries: CrashNote.inherited?.entries ?? ScoreRelay.current?.earlierEntries ?? []))

    /// In the order in which the tests ran, beginning with those that other processes have graded.
    var entries: [Entry] = []
    /// What `LAB_SHRINK=1` has made of the first failure. The process then makes no other run.
    var shrunkRun: Pin?
}
