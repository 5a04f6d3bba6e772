import Foundation
import RunRecord

extension Grader {
    /// Runs one test for the sake of its report.
    /// - Returns: nil if the program ended before it sent a summary.
    package func summary(of test: String, environment: [String: String]) throws -> TestSummary? {
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        let file: URL = folder.url(of: "messages")
        var variables: [String: String] = [GraderMessage.variable: file.path, "LAB_JOBS": "1"]
        for name in ["RESULTS", "PICTURES", "TRACE", "REPLAY", "STEP"] { variables["LAB_\(name)"] = "" }
        _ = try Shell.run([bundle, test], environment: variables.merging(environment) { $1 })
        guard let line = try? Data(contentsOf: file).split(separator: 0x0a).last,
            case .summary(let summary)? = try? JSONDecoder().decode(GraderMessage.self, from: line)
        else { return nil }
        return summary
    }
}
