import BuildLayout
import Foundation
import GradePolicy

/// Commands for the user to copy. They keep the solution and the profile, and continue the build that exists.
enum SuggestedCommand {
    private static var current: [String: String] { ProcessInfo.processInfo.environment }

    /// A command of `labs`, such as `replay FILE`.
    static func labs(_ arguments: String, environment: [String: String] = current) -> String {
        let options: [String] = LaunchVariable.scratch.value.map { BuildLayout(continuing: $0).shellOptions } ?? []
        return (variables(in: environment) + ["swift run"] + options + ["labs", arguments]).joined(separator: " ")
    }

    /// The command that replays one seed. It sets `LAB_ONLY`, because the user's setting may leave out the test's lab.
    static func replay(
        _ test: String, seed: UInt64, graders: String? = nil, environment: [String: String] = current
    ) -> String {
        let settings: [String: String] = environment.merging(TestBundle.limit(to: TestBundle.labs(of: test))) { $1 }
        return labs("replay \(test) --seed 0x\(String(seed, radix: 16))\(option(for: graders))", environment: settings)
    }

    /// The command that replays a run file, with the graders that the user chose, if any.
    static func replay(file: String, graders: String?) -> String {
        labs("replay \(file.shellQuoted)\(option(for: graders))")
    }

    /// The `swift test` that replays a run file.
    static func test(_ test: String, replaying file: String, in bundle: String) -> String {
        let options: [String] = BuildLayout(of: bundle).flatMap { $0.isReusable ? $0.shellOptions : nil } ?? []
        let settings: [String] = variables(in: current.merging(TestBundle.environment(for: test)) { $1 })
        return (settings + ["LAB_REPLAY=\(file.shellQuoted) swift test"] + options + ["--filter '\(test)$'"])
            .joined(separator: " ")
    }

    private static func option(for graders: String?) -> String { graders.map { " --graders \($0.shellQuoted)" } ?? "" }

    private static func variables(in environment: [String: String]) -> [String] {
        ["LAB_SOLUTION", "LAB_ONLY", "LAB_PORTABLE", "LAB_PROFILE", Course.variable].compactMap { name in
            environment[name].flatMap { $0.isEmpty ? nil : "\(name)=\($0.shellQuoted)" }
        }
    }
}
