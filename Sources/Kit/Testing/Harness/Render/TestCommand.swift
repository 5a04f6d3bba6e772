import BuildLayout
import Foundation
import KitSupport

/// A `swift test` or `labs` command to suggest to the user, with the same build options and settings as this process.
struct TestCommand {
    /// Variables to set, besides those that this process was built with, such as `LAB_SEED=0x2a`.
    package var variables: [String] = []
    /// The tests to run: exactly one `Target.Class/method`, or a part such as `Lab2A`. For `labs`, it can be a file.
    package private(set) var filter: String
    /// The `labs` subcommand, such as `replay`, and the options after the test's name; nil for `swift test`.
    var verb: (name: String, options: String)?
    package var environment: [String: String] = ProcessInfo.processInfo.environment
    var executable: String = TestProcess.current.bundle ?? CommandLine.arguments[0]

    /// The command that runs exactly one seed of one test, or the run of the file that is being replayed.
    static func replay(_ test: String, seed: UInt64) -> TestCommand {
        TestCommand(variables: replayedFile ?? ["LAB_SEED=\(LabEnvironment.name(ofSeed: seed))"], filter: test)
    }

    /// Makes the command repeat a failure whose seed is not among the usual ones.
    mutating func include(_ seed: UInt64, of test: String) {
        let current: LabEnvironment = .current
        let usual: UInt64 = current.course.seeds.map { UInt64($0) } ?? LabEnvironment.defaultSeedCount
        // The user's shell may have exported a lower number.
        let certain: UInt64 = min(usual, environment["LAB_SEEDS"].flatMap { UInt64($0) } ?? usual)
        guard current.replay != nil || seed == 0 || seed > certain else { return }
        if current.seeds.count > usual {
            variables.append("LAB_SEEDS=\(current.seeds.count)")
        } else {
            self = .replay(test, seed: seed)
        }
    }

    private static var replayedFile: [String]? {
        LabEnvironment.current.replay.map { ["LAB_REPLAY=\($0.file.shellQuoted)"] }
    }

    /// The command that shows the whole run of one seed, or of the run file that is being replayed.
    static func show(_ test: String, seed: UInt64) -> TestCommand {
        if let run = LabEnvironment.current.replay {
            return TestCommand(filter: run.file.shellQuoted, verb: ("replay", ""))
        }
        return TestCommand(filter: test, verb: ("replay", "--seed \(LabEnvironment.name(ofSeed: seed))"))
    }

    /// Whether this is an optimised build whose replay commands should use the debug build.
    static var replaysInAnotherBuild: Bool {
        #if DEBUG
            false
        #else
            !LabEnvironment.current.profile.revision.dependsOnOptimiser
        #endif
    }

    /// The line for a shell.
    package var line: String {
        let kept: [String] = ["LAB_SOLUTION", "LAB_ONLY", "LAB_PORTABLE", "LAB_PROFILE", Course.variable]
        var words = kept.compactMap { name in
            setting(name).map { "\(name)=\($0.shellQuoted)" }
        }
        words += variables
        words.append(verb == nil ? "swift test" : "swift run")
        #if !DEBUG
            if !Self.replaysInAnotherBuild { words.append("-c release -Xswiftc -enable-testing") }
        #endif
        words += Self.buildOptions(of: executable)
        if let verb {
            return (words + ["labs", verb.name, filter, verb.options]).filter { !$0.isEmpty }.joined(separator: " ")
        }
        // A filter is a regular expression: without the `$` anchor, testFigure8 would run testFigure8Unreliable too.
        words.append("--filter " + (filter.contains("/") ? "'\(filter)$'" : filter.shellQuoted))
        return words.joined(separator: " ")
    }

    private func setting(_ name: String) -> String? {
        if name == "LAB_ONLY" { return builtLabs }
        guard let value = environment[name], !value.isEmpty else { return nil }
        if name == Course.variable, value == "none", access("\(LabEnvironment.kit)/\(Course.fileName)", F_OK) != 0 {
            return nil
        }
        // A run file keeps the profile that it was made with.
        if name == "LAB_PROFILE", LabEnvironment.current.replay != nil { return LabEnvironment.current.profile.label }
        return value
    }

    /// The value of `LAB_ONLY` for the command. It is this process's value, unless that excludes the test's lab.
    private var builtLabs: String? {
        guard let only = environment["LAB_ONLY"], !only.isEmpty else {
            // The 6.5840 track and elective labs are built only on request.
            let part = TestName(filter).coursePart
            return LabName.isOnRequest(part) ? LabName.lab(of: part) : nil
        }
        return only.split(separator: ",").contains { filter.hasPrefix($0) } ? only : LabName.lab(of: filter) ?? only
    }

    /// The options that name the build system and the scratch path of a test program, where they aren't the default.
    private static func buildOptions(of executable: String) -> [String] {
        guard executable.hasSuffix(".xctest") || executable.hasSuffix(ScoreRelay.runnerSuffix) else { return [] }
        return BuildLayout(of: executable)?.shellOptions ?? []
    }
}
