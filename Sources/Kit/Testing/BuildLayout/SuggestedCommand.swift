import GradePolicy
import KitSupport

/// What a suggested command must keep, so that it runs the same code by the same rules, in the same build.
package struct CommandSetup: Sendable {
    /// Passes the value of `--graders` on to the test program.
    package static let gradersVariable: String = "QUORUM_CHOSEN_GRADERS"
    /// With `1`, the test program runs seed 1 of all its tests first. `labs test` sets it.
    package static let firstPassVariable: String = "QUORUM_FIRST_PASS"
    fileprivate static let names: [String] = [
        "LAB_SOLUTION", "LAB_ONLY", "LAB_PORTABLE", "LAB_PROFILE", "LAB_COURSE",
    ]

    /// The variables that choose the solution, the labs, the profile and the course.
    package private(set) var variables: [String: String] = [:]
    /// Nil for SwiftPM's defaults.
    package var layout: BuildLayout?
    /// Further options of SwiftPM.
    package var options: [String] = []
    /// The value of `--graders`, which only `labs` accepts.
    package let graders: String?
    /// The options that name the program under test; nil if there is none.
    fileprivate let testedProgram: [String]?
    /// How the user starts `labs` for a program, if not with `swift run`.
    fileprivate let launcher: String?

    package init(_ environment: [String: String] = [:], layout: BuildLayout? = nil, graders: String? = nil) {
        self.layout = layout
        self.graders = graders ?? environment[Self.gradersVariable]
        testedProgram = environment[TestedProgram.variable].flatMap {
            $0.isEmpty ? nil : GoSolution(environment)?.options ?? ["--program", $0]
        }
        launcher = environment[TestedProgram.launcherVariable]
        apply(environment)
    }

    /// Takes over the variables that matter. An empty value removes one.
    package mutating func apply(_ environment: [String: String]) {
        variables = variables.merging(environment) { $1 }.filter { Self.names.contains($0) && !$1.isEmpty }
    }
}

/// A `swift test` or `labs` command for the user to copy.
package struct SuggestedCommand {
    /// Assignments besides those of the setup, such as `LAB_SEED=0x2a`.
    package var variables: [String] = []
    /// The test, part or lab that must be built.
    package let subject: String
    private let setup: CommandSetup
    private let program: String
    private let arguments: [String]

    /// - Parameter filter: exactly one `Target.Class/method`, or a pattern such as `Lab2A`; nil for all tests.
    package init(variables: [String] = [], filter: String?, about subject: String? = nil, in setup: CommandSetup) {
        self.variables = variables
        self.subject = subject ?? filter ?? ""
        self.setup = setup
        // Only `labs` can test a program where there is no toolchain.
        guard setup.testedProgram == nil else {
            program = "swift run"
            arguments = ["labs", "test", filter ?? TestedProgram.labs[0]].filter { !$0.isEmpty }
            return
        }
        program = "swift test"
        // A filter is a regular expression: without the `$` anchor, testFigure8 would run testFigure8Unreliable too.
        arguments = filter.map { ["--filter", $0.contains("/") ? $0 + "$" : $0] } ?? []
    }

    package init(labs words: [String], about subject: String = "", in setup: CommandSetup) {
        self.subject = subject
        self.setup = setup
        program = "swift run"
        arguments = ["labs"] + words + (setup.graders.map { ["--graders", $0] } ?? [])
    }

    package init(labs command: String, _ test: String, seed: UInt64, in setup: CommandSetup) {
        self.init(labs: [command, test, "--seed", "0x" + String(seed, radix: 16)], about: test, in: setup)
    }

    /// The line for a shell.
    package var line: String { line(testing: setup.testedProgram) }

    /// The line for a file. Files are passed around, so they never name a program to run.
    package var storedLine: String {
        line(testing: setup.testedProgram.map { $0[0] == "--go" ? ["--go", "FOLDER"] : ["--program", "PROGRAM"] })
    }

    private func line(testing tested: [String]?) -> String {
        let kept: [String] = CommandSetup.names.compactMap { name in
            (name == "LAB_ONLY" ? builtLabs : setup.variables[name]).map { "\(name)=\($0.shellQuoted)" }
        }
        var start: [String] = [program] + setup.options + (setup.layout?.shellOptions ?? [])
        var words: [String] = arguments + (tested ?? [])
        if tested != nil, let launcher = setup.launcher { (start, words[0]) = ([], launcher) }
        return [kept, variables, start, words.map(\.shellQuoted)].joined().joined(separator: " ")
    }

    /// The setup's value of `LAB_ONLY`, unless that leaves out the subject.
    private var builtLabs: String? {
        if setup.testedProgram != nil { return nil }
        guard let only = setup.variables["LAB_ONLY"] else {
            // The 6.5840 track, elective labs and later labs are built only on request.
            let lab: String? = LabName.lab(of: TestName(subject).coursePart)
            return lab.flatMap { LabName.isOnRequest($0) || LaterLabs.contain($0) ? $0 : nil }
        }
        return only.split(separator: ",").contains { subject.hasPrefix($0) } ? only : LabName.lab(of: subject) ?? only
    }
}
