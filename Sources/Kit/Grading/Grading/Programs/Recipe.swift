import Foundation

/// The shell commands that build and start a program, in its folder. They come from the kit or from the course file,
/// and never from a submission.
struct Recipe: Sendable {
    /// The variable with the path of the builder in Sources/GoBridge.
    static let builderVariable: String = "QUORUM_GO_BUILDER"
    /// That builder's name in the folder of a build.
    static let builderName: String = "go-builder"

    let build: String
    let run: String
    /// The variables with which a student tests the program.
    let atHome: [String: String]
    /// What the build needs besides the variables that every build gets.
    var variables: [String: String] = [:]

    /// The programs that the commands begin with, except those that the submission or the shell provides.
    var neededPrograms: [String] {
        [build, run].map(Self.program).filter { $0.contains(/^\/|^[\w.+-]+$/) && $0 != "cd" }
    }

    static func program(of command: String) -> String { String(command.prefix { !$0.isWhitespace }) }

    /// The command of the build. It inherits no variable and has an empty home, so it finds none of the user's
    /// packages or settings.
    /// - Parameters:
    ///   - folder: holds `program`, `tmp`, `cache` and `go-builder`.
    ///   - path: the value of `PATH`.
    ///   - others: variables to add or replace.
    func words(buildingIn folder: String, path: String, with others: [String: String] = [:]) -> [String] {
        let own: [String: String] = [
            "PATH": path, "HOME": "\(folder)/tmp", "TMPDIR": "\(folder)/tmp", "GOCACHE": "\(folder)/cache",
            "GOMAXPROCS": "4", "LANG": "C.UTF-8", Self.builderVariable: "\(folder)/\(Self.builderName)",
        ]
        let all: [String: String] = [own, variables, others].reduce(GoSolution.buildEnvironment) {
            $0.merging($1) { $1 }
        }
        return ["env", "-i"] + all.map { "\($0)=\($1)" }.sorted()
            + ["sh", "-c", "cd \("\(folder)/program".shellQuoted) || exit; \(build)"]
    }

    var commands: String { build + "\n" + run }

    /// The lines of a failed build that a student needs, from the first error on.
    static func errors(in output: String) -> [String] {
        let lines: [String] = output.split(separator: "\n").filter { !$0.hasPrefix("# ") }.prefix(1000).map {
            String($0).capped
        }
        // Python names the place first and the cause last.
        if let place = lines.first?.firstMatch(of: /^\s*File "(.*)", line (\d+)/), let cause = lines.last {
            return ["\(place.1):\(place.2): \(cause)"] + lines.dropFirst().dropLast().prefix(19)
        }
        let first: Int = lines.firstIndex { $0.contains(/(?i)\berror\b|:\d+:/) } ?? 0
        return Array(lines.dropFirst(first).prefix(20))
    }
}
