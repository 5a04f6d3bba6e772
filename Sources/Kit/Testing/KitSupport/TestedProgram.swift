import Foundation

/// The solution in another language that is being tested, if any. See Sources/Docs/programs.md.
package enum TestedProgram {
    package static let variable: String = "LAB_PROGRAM"
    /// The launcher's path, if suggested commands cannot use `swift run labs`.
    package static let launcherVariable: String = "QUORUM_LAUNCHER"
    /// The labs that a program can solve.
    package static let labs: [String] = ["Lab2", "Lab3", "MIT3"]
    /// The further labs that a solution of MIT's labs in Go can solve.
    package static let labsOnlyInGo: [String] = ["Lab4", "MIT2", "MIT4", "MIT5"]

    /// The command that starts it; nil if the solution is in Swift.
    package static let command: String? = value(of: variable)
    /// The kit that `labs` has found. An installed test program is not where it was built.
    package static let kit: String? = command == nil ? nil : value(of: "QUORUM_KIT")

    /// The labs that a program can solve, which depend on whether it is in MIT's Go.
    package static func labs(isMITsGo: Bool) -> [String] { labs + (isMITsGo ? labsOnlyInGo : []) }

    /// The path that leads a user to a file of the kit. A program is often tested from a folder of its own.
    package static func path(_ file: String) -> String {
        guard let kit else { return file }
        let here: String = FileManager.default.currentDirectoryPath + "/"
        return String("\(kit)/\(file)".trimmingPrefix(here))
    }

    private static func value(of name: String) -> String? {
        ProcessInfo.processInfo.environment[name].flatMap { $0.isEmpty ? nil : $0 }
    }
}
