import Foundation
import GradePolicy
import Grading

/// Runs grading's build and static check for `labs pack`, and prints one line for each finding.
struct PackCheck {
    /// The folder that was packed.
    let solution: String

    /// - Returns: why the student should not submit yet; nil after a clean check.
    /// - Throws: `Interruption.Notice`.
    func objection(to submission: Submission) throws -> Objection? {
        guard !submission.labs.isEmpty else { return nil }
        do {
            let findings: [ForbiddenUse] = try findings(in: submission)
            for finding in findings { note("\(shown(finding.location)): error: \(finding.complaint)".capped) }
            guard !findings.isEmpty else { return nil }
            return Objection(
                "Grading would refuse it, and give 0 points. Fix the \(findings.count == 1 ? "line" : "lines") "
                    + "above, and pack again.")
        } catch let failure as BuildFailure {
            for error in failure.errors { note(shown(error)) }
            let others: String =
                submission.labs.count > 1 ? " To leave out unfinished labs, name the one that is due." : ""
            return Objection(
                "It does not build, so grading would give 0 points. Fix the errors above, and pack again.\(others)")
        } catch let refusal as Refusal {
            return .report(refusal)
        } catch {
            try Interruption.check()
            return Objection(
                unchecked: "The static check could not run, so grading may still refuse it", because: error)
        }
    }

    private func findings(in submission: Submission) throws -> [ForbiddenUse] {
        #if os(Linux)
            try Programs.require(SubmissionCheck.programs)
            Interruption.watch()
            let progress: ProgressNote = ProgressNote()
            defer { progress.end() }
            return try SubmissionCheck(kit: Kit.root, labs: CourseLab.all().map(\.name)).findings(
                in: submission, say: { note($0) },
                watch: { _ in progress.sayAndLog("building and checking your code") },
                isGivenUp: { Interruption.isAsked })
        #else
            throw CommandError("it needs Linux. Use the container that HANDOUT.md describes.")
        #endif
    }

    /// Puts the solution's folder before a line that begins with one of its files, so that editors can open it.
    private func shown(_ line: String) -> String {
        let folder: String = solution.hasSuffix("/") ? solution : solution + "/"
        return FileManager.default.fileExists(atPath: folder + line.prefix { $0 != ":" }) ? folder + line : line
    }
}
