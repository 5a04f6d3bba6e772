import CourseFile
import Foundation
import GradePolicy

/// The shell commands that build and start a program, in its folder. They come from the kit or from the course file,
/// and never from a submission.
package struct Recipe: Sendable {
    /// The variable with the path of the builder in Sources/GoBridge.
    static let builderVariable: String = "QUORUM_GO_BUILDER"

    package let build: String
    let run: String
    /// The variables with which a student tests the program.
    package let atHome: [String: String]

    /// - Parameter hasStore: false to leave out the store, which must cost no points before Lab 3.
    init(of form: Form, hasStore: Bool) {
        switch form {
        case .python:
            let main: String = hasStore ? "store.py" : "raft.py"
            // Every incarnation starts Python again, so all that it imports should be compiled already.
            build = "python3 -Im compileall -qq . ; python3 -Im py_compile quorum.py raft.py \(main)"
            run = "python3 -S \(main)"
            atHome = [TestedProgram.variable: "python3 \(main)"]
        case .go, .swift:
            build = "go build -o quorum.out ."
            run = "./quorum.out"
            atHome = [TestedProgram.variable: "./raft"]
        case .mitGo:
            let store: GoSolution.Store = hasStore ? .ifPossible : .unused
            build = "built=$(\"$\(Self.builderVariable)\" \"$TMPDIR\" \(store) .) && cp \"$built\" quorum.out"
            run = "./quorum.out"
            atHome = GoSolution(folder: ".", view: nil).environment.merging([TestedProgram.variable: run]) { $1 }
        case .custom(let own):
            build = own.build ?? "true"
            run = own.run ?? "false"
            atHome = [TestedProgram.variable: run]
        }
    }

    /// - Parameter isStoreGraded: whether Lab 3 is graded.
    package init(for submission: Submission, isStoreGraded: Bool) {
        let hasStore: Bool = submission.form != .python || submission.programFiles["store.py"] != nil
        self.init(of: submission.form, hasStore: isStoreGraded && hasStore)
    }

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
            "GOMAXPROCS": "4", "LANG": "C.UTF-8", Self.builderVariable: "\(folder)/go-builder",
        ]
        let variables: [String: String] = GoSolution.buildEnvironment.merging(own) { $1 }.merging(others) { $1 }
        return ["env", "-i"] + variables.map { "\($0)=\($1)" }.sorted()
            + ["sh", "-c", "cd \("\(folder)/program".shellQuoted) || exit; \(build)"]
    }

    var commands: String { build + "\n" + run }

    /// The lines of a failed build that a student needs, from the first error on.
    package static func errors(in output: String) -> [String] {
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
