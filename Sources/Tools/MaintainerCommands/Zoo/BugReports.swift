import StudentCommands
import RunRecord
import Foundation

/// Writes the failure report that a student would read for each of some bugs.
struct BugReports {
    /// The folder with a file `NAME.txt` for each bug.
    let folder: String

    /// Rewrites each file with the failure report of the test that is expected to catch its bug.
    /// - Throws: `CommandError` if a file names no bug, or the test prints no report.
    func write(of variants: [Variant]) throws {
        let files = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        let names = files.filter { $0.hasSuffix(".txt") }.map { String($0.dropLast(4)) }.sorted()
        guard !names.isEmpty else {
            throw CommandError("--reports \(folder): create an empty file NAME.txt there for each bug.", status: 2)
        }
        let sources = try VariantSources()
        let jobs = try zip(1..., names).map { number, name in
            guard let bug = variants.first(where: { $0.name == name && $0.expectedTest != nil }) else {
                throw CommandError("\(folder)/\(name).txt names no bug of these folders. Delete it.", status: 2)
            }
            return Planter.Job(number: number, variant: bug, tree: try sources.tree(of: bug))
        }
        var planter = try Planter(weaving: jobs)
        for job in jobs.sorted(by: { $0.variant.lab < $1.variant.lab }) {
            let report = try Self.report(of: job.variant, in: planter.plant(job))
            try report.write(toFile: "\(folder)/\(job.variant.name).txt", atomically: true, encoding: .utf8)
        }
        print("\(jobs.count) reports are in \(folder)")
    }

    private static func report(of bug: Variant, in planted: Planter.Planted) throws -> String {
        let test = bug.expectedTest ?? ""
        let variables: [String: String] = ["LAB_SEED": "", "LAB_SEEDS": "", "LAB_ONLY": "", "LAB_SOLUTION": ""]
        let summary: TestSummary? = try Grader(bundle: planted.program.path)
            .summary(of: test, environment: planted.environment.merging(variables) { $1 })
        guard let report = summary?.report else {
            throw CommandError("\(test) prints no failure report for \(bug.name).")
        }
        try audit(report, of: bug, in: planted)
        // Remove the scratch path from the commands, because it differs between machines.
        return report.lines.map { $0.replacing(/\ --scratch-path ('[^']*'|\S+)/, with: "") + "\n" }.joined()
    }

    /// Checks a report's statements against the record of its run.
    private static func audit(_ report: FailureReport, of bug: Variant, in planted: Planter.Planted) throws {
        let note: ProgressNote = ProgressNote()
        defer { note.end() }
        let record: Data = try recordRun(
            of: report.test, seed: "\(report.seed)", in: planted.program.path, environment: planted.environment, note)
        let audit: ReportAudit = try ReportAudit(of: report.evidence, against: Array(record))
        print(
            "\(bug.name): \(audit.claims - audit.falseClaims.count) of \(audit.claims) statements agree with the record"
        )
        guard audit.falseClaims.isEmpty else { throw CommandError(audit.falseClaims.joined(separator: "\n")) }
    }
}
