import BuildLayout
import Foundation
import GradePolicy

/// Commands for the user to copy. They keep the solution, and continue the build that exists.
enum SuggestedCommand {
    /// A command of `labs`, such as `replay FILE`.
    static func labs(_ arguments: String) -> String {
        let options: [String] = LaunchVariable.scratch.value.map { BuildLayout(continuing: $0).shellOptions } ?? []
        return (variables() + ["swift run"] + options + ["labs", arguments]).joined(separator: " ")
    }

    /// The `swift test` that replays a run file.
    static func test(_ test: String, replaying file: String, in bundle: String) -> String {
        // `--graders` can name a copy, which belongs to no build.
        let options: [String] = BuildLayout(of: bundle).flatMap { $0.isReusable ? $0.shellOptions : nil } ?? []
        let settings: [String] = variables(adding: TestBundle.environment(for: test))
        return (settings + ["LAB_REPLAY=\(file.shellQuoted) swift test"] + options + ["--filter '\(test)$'"])
            .joined(separator: " ")
    }

    private static func variables(adding more: [String: String] = [:]) -> [String] {
        let settings: [String: String] = ProcessInfo.processInfo.environment.merging(more) { $1 }
        return ["LAB_SOLUTION", "LAB_ONLY", "LAB_PORTABLE", Course.variable].compactMap { name in
            settings[name].flatMap { $0.isEmpty ? nil : "\(name)=\($0.shellQuoted)" }
        }
    }
}
