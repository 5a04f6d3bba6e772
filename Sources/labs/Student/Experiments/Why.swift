import Experiments
import Foundation
import RunRecord

/// `labs why`: the moment at which a run was lost.
/// - Returns: the exit status: 0 if a report was printed, 1 if the run passes.
func why(_ arguments: inout Arguments) throws -> Int32 {
    let html = try arguments.option("--html")
    guard let failed = try FailedRun(&arguments) else { return 1 }
    defer { failed.end() }
    let finding = try MomentSearch(seed: failed.seed, original: failed.original, run: failed.run).find()
    let report = try MomentReport(failed, finding)
    let record = try html.map { _ in try failed.record() }
    failed.end()
    print(report.text)
    guard let html, let record else { return 0 }
    do {
        try Data(RunPage(of: report.record(adding: record)).html).write(to: URL(fileURLWithPath: html))
    } catch {
        throw CommandError("--html \(html) can't be written: name a file in a folder that exists.", status: 2)
    }
    print("\n  The timeline, with this curve: \(html)")
    return 0
}
