import BuildLayout
import CourseFile
import Foundation
import KitSupport

extension CommandSetup {
    /// The setup of this test program.
    static var ofTests: CommandSetup {
        let program: String = TestProcess.current.bundle ?? CommandLine.arguments[0]
        var setup: CommandSetup = CommandSetup(ProcessInfo.processInfo.environment)
        if [".xctest", ScoreRelay.runnerSuffix].contains(where: program.hasSuffix) {
            setup.layout = BuildLayout(of: program)
        }
        if setup.variables[Course.variable] == "none", access("\(LabEnvironment.kit)/\(Course.fileName)", F_OK) != 0 {
            setup.apply([Course.variable: ""])
        }
        // A run file keeps the profile that it was made with.
        if setup.variables["LAB_PROFILE"] != nil, LabEnvironment.current.replay != nil {
            setup.apply(["LAB_PROFILE": LabEnvironment.current.profile.rawValue])
        }
        return setup
    }
}

extension SuggestedCommand {
    init(variables: [String] = [], filter: String) { self.init(variables: variables, filter: filter, in: .ofTests) }

    /// The command that runs exactly one seed of one test, or else the saved run in a file.
    static func replay(_ test: String, seed: UInt64, file: String?) -> SuggestedCommand {
        let variable: String =
            file.map { "LAB_REPLAY=\($0.shellQuoted)" } ?? "LAB_SEED=\(LabEnvironment.name(ofSeed: seed))"
        return SuggestedCommand(variables: [variable], filter: test)
    }

    static func replay(_ test: String, _ run: RunVerdict) -> SuggestedCommand {
        replay(test, seed: run.seed, file: run.runFile)
    }

    /// Makes the command repeat a failure whose seed is not among the usual ones.
    mutating func include(_ seed: UInt64, file: String?, of test: String) {
        let current: LabEnvironment = .current
        let usual: UInt64 = current.course.seeds.map { UInt64($0) } ?? LabEnvironment.defaultSeedCount
        // The user's shell may have exported a lower number.
        let certain: UInt64 = min(
            usual, ProcessInfo.processInfo.environment["LAB_SEEDS"].flatMap { UInt64($0) } ?? usual)
        guard file != nil || seed == 0 || seed > certain else { return }
        if file == nil, current.seeds.count > usual {
            variables.append("LAB_SEEDS=\(current.seeds.count)")
        } else {
            self = .replay(test, seed: seed, file: file)
        }
    }
}
