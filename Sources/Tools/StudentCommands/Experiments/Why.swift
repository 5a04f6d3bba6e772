import BuildLayout
import Experiments
import Foundation
import RunRecord

/// `labs why`: marks the step at which a run went wrong, or says why it cannot.
/// - Returns: the exit status: 0 if a report was printed, 1 if the run passes.
func why(_ arguments: inout Arguments) throws -> Int32 {
    let html = try arguments.page()
    let file = try arguments.option("--to")
    guard let failed = try FailedRun(&arguments) else { return 1 }
    defer { failed.end() }
    let shrunk = try failed.keepingDeparture(in: failed.shrink(share: Evidence.shareOfShrinking))
    let path = try failed.save(shrunk.run, to: file)
    let evidence = try Evidence(about: shrunk.run, savedIn: path, failed, needsRecord: true)
    failed.end()
    let report = WhyReport(evidence)
    let departure: [String] =
        evidence.run?.departures.first.map { $0.paragraphs.flatMap(Terminal.paragraph) + [""] } ?? []
    print((departure + failed.summary(of: shrunk) + [""] + report.lines).joined(separator: "\n"))
    print("\n  The run is saved in \(path). To see all of it, run:")
    print(SuggestedCommand(labs: ["replay", path], in: .ofLabs).line)
    guard let html, let record = report.recordWithCurve else { return 0 }
    do {
        try Data(RunPage(of: record).html).save(to: html)
    } catch {
        throw CommandError("--html \(html) can't be written: name a file in a folder that exists.", status: 2)
    }
    print("  Its timeline: \(html)")
    return 0
}
