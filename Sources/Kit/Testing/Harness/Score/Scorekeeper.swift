import RunRecord

/// Stores the results of a test's runs, including a run that crashes the process.
struct Scorekeeper {
    var entry: Gradebook.Entry
    let judge: Judge
    /// Where the entry will be in the gradebook.
    private let index: Int = Gradebook.current.withLock { $0.entries.count }

    private var test: String { entry.test }

    /// - Parameter points: what the test is worth, if all its seeds pass.
    init(judge: Judge, points: Int) {
        self.judge = judge
        entry = Gradebook.Entry(test: judge.name, points: points, isMITs: judge.isMITs, position: judge.position)
        entry.isOutsideKit = judge.isOutsideKit
        ScoreRelay.current?.save(Gradebook.current.withLock { $0.entries }, isFinished: false)
    }

    /// Adds a run to the test's entry.
    /// - Throws: if it cannot also be written to `LAB_RESULTS`.
    mutating func note(_ verdict: RunVerdict) throws {
        entry.add(verdict.withoutLaterWarnings(in: test))
        entry.isUnspecific = entry.worst.map { judge.isUnspecific($0.citation) } ?? false
        guard let path = LabEnvironment.current.results else { return }
        try ResultsFile.append(verdict, test: test, points: entry.points, to: path)
    }

    func testDidEnd() {
        Gradebook.current.withLock { $0.entries.append(entry) }
        CrashNote.current?.append(entry)
    }

    /// Keeps the report of a test that has ended, for the summary.
    func keep(_ report: FailureReport) { update { $0.report = report } }

    /// Adds a timeline to the test's report.
    /// - Parameter file: what earlier reports can no longer refer to.
    func keep(timeline: String?, replacing file: String) {
        Gradebook.current.withLock { book in
            for other in book.entries.indices where book.entries[other].report?.timeline == file {
                book.entries[other].report?.timeline = nil
            }
        }
        update { $0.report?.timeline = timeline }
    }

    private func update(_ change: (inout Gradebook.Entry) -> Void) {
        var entries: [Gradebook.Entry] = Gradebook.current.withLock { $0.entries }
        change(&entries[index])
        Gradebook.current.withLock { [entries] in $0.entries = entries }
        CrashNote.current?.replace(with: entries)
    }

    /// Corrects the score of a test that has ended. Each run that no longer passes gets a second line of results.
    func revise(_ verdicts: [RunVerdict], to revised: [RunVerdict]) {
        var corrected: Gradebook.Entry = Gradebook.Entry(
            test: test, points: entry.points, isMITs: entry.isMITs, position: entry.position)
        for (old, new) in zip(verdicts, revised) {
            corrected.add(new)
            guard old.earnsPoints, let path = LabEnvironment.current.results else { continue }
            LabEnvironment.demand { try ResultsFile.append(new, test: test, points: entry.points, to: path) }
        }
        update { entry in
            corrected.report = entry.report
            corrected.isOutsideKit = entry.isOutsideKit
            entry = corrected
        }
    }
}

extension TestName {
    /// Whether a student wrote this test, which then stays out of the score. Package.swift names the targets of such
    /// tests `Own<Lab>Tests`.
    static func isOwn(_ test: String) -> Bool { test.hasPrefix("Own") && LabName(startOf: test.dropFirst(3)) != nil }
}
