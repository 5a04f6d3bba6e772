import BuildLayout
import Foundation
import GradePolicy
import RunRecord

/// A requirement that the learner's solution violates, with one run as an example.
struct ViolatedRequirement: Encodable {
    let citation: Citation
    /// The example's test, as `Target.Class/method`.
    let test: String
    let seed: UInt64
    /// What the solution did in that run, and what to check.
    let message: String
    var question: String?
    /// The departure from the paper, the first hint and the marked step of that run's report.
    var departure, hint, evidence: String?
    /// The tests that failed on this requirement; empty if it caused only warnings.
    var failedTests: [String]
    /// The outcomes of rerunning the failed tests with the reference's versions of the lab's dependencies.
    var layers: [String] = []
    var links: [ReferenceLinks.Link] = []
    /// How the reference is designed; set only for the first violation that links to it.
    var design: String?

    /// Failures come before warnings, and the most serious first.
    static func all(in results: [ResultLine]) -> [ViolatedRequirement] {
        typealias Finding = (run: ResultLine, failure: ResultLine.Failure)
        let failures: [Finding] = results.compactMap { run in run.failure.map { (run, $0) } }
        let failed = Set(failures.map(\.failure.citation.subject))
        let warnings: [Finding] = results.flatMap { run in
            (run.warnings ?? []).filter { !failed.contains($0.citation.subject) }.map { (run, $0) }
        }
        return [failures, warnings].flatMap { findings -> [ViolatedRequirement] in
            // The shortest run is the easiest to read.
            let sorted = findings.sorted {
                ($0.failure.virtualTime, $0.run.test) < ($1.failure.virtualTime, $1.run.test)
            }
            let violations = Dictionary(grouping: sorted, by: \.failure.citation.subject).map { subject, group in
                ViolatedRequirement(
                    citation: group[0].failure.citation, test: group[0].run.test, seed: group[0].run.seed,
                    message: group[0].failure.message, question: group[0].failure.question,
                    failedTests: failed.contains(subject) ? Set(group.map(\.run.test)).sorted() : [])
            }
            return violations.sorted { $0.citation < $1.citation }
        }
    }

    mutating func addEvidence(from report: FailureReport) {
        func text(of fact: FailureReport.Fact?) -> String? {
            fact?.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
        departure = text(of: report.first(.departure))
        hint = text(of: report.first(.hint))
        let stall: [String] = [report.first(.stuck), report.first(.exchange)].compactMap(text)
        evidence = text(of: report.excerpt) ?? (stall.isEmpty ? nil : stall.joined(separator: " "))
        // A report drops its question only if a departure replaces it.
        question = text(of: report.first(.check)) ?? (departure == nil ? question : nil)
    }

    /// Continues the build of `labs compare`, which has only the test's lab.
    var replay: String {
        var setup: CommandSetup = .ofLabs
        setup.apply(LabSelection.limit(to: LabSelection.labs(of: test)))
        return SuggestedCommand(labs: "replay", test, seed: seed, in: setup).line
    }

    /// The command that prints the reference's code; nil if there is none to print.
    var show: String? {
        guard !links.isEmpty, let lab = LabSelection.labs(of: test).first else { return nil }
        return SuggestedCommand(labs: ["compare", lab, "--show", citation.subject], in: .ofLabs).line
    }

    /// The paragraphs below its heading.
    var paragraphs: [(label: String, text: String)] {
        let names = failedTests.prefix(3).map { TestName($0).method }.joined(separator: ", ")
        let more = failedTests.count > 3 ? " and \(failedTests.count - 3) more" : ""
        let all: [(label: String, text: String)] = [
            ("Fails", failedTests.isEmpty ? "no test; this is a warning" : names + more), ("Yours", message),
            ("Departure", departure ?? ""), ("Hint", hint ?? ""), ("Evidence", evidence ?? ""),
            ("Check", question ?? ""), ("Layer", layers.joined(separator: " ")), ("Design", design ?? ""),
        ]
        return all.filter { !$0.text.isEmpty }
    }

    /// The violation as lines of terminal output.
    var lines: [String] {
        ColumnText.wrapped(citation.line, to: 100) + paragraphs.flatMap(Self.paragraph)
            + Self.labelled("Replay", [replay]) + Self.labelled("Reference", links.map(\.title))
            + Self.labelled("Show", [show].compactMap(\.self))
    }

    /// A few of those lines, to repeat at the end.
    var reminder: [String] {
        ColumnText.wrapped(citation.line, to: 100) + Self.paragraph("Yours", message)
            + (departure.map { Self.paragraph("Departure", $0) } ?? [])
            + Self.labelled(show == nil ? "Replay" : "Show", [show ?? replay])
    }

    private static func paragraph(_ label: String, _ text: String) -> [String] {
        labelled(label, text.components(separatedBy: "\n").flatMap { ColumnText.wrapped($0, to: 87) })
    }

    private static func labelled(_ label: String, _ lines: [String]) -> [String] {
        lines.enumerated().map { ($0 == 0 ? "  \(label):" : "").fitted(to: 13) + $1 }
    }
}

extension Citation {
    /// The requirement's number, or else the kind of failure.
    var subject: String { requirement ?? kind }
}
