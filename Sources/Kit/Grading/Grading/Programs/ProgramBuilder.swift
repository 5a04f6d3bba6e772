import CourseFile
import Foundation

/// Builds submitted programs, one after the other, in the sandbox. Unlike Swift's compiler, such a build may run the
/// submission's code, so it sees only its own files and the toolchain.
final class ProgramBuilder {
    /// What a form needs for each build, once it has passed its self-test.
    private struct Setup {
        let form: any ProgramForm
        let toolchain: Toolchain
        /// Files and folders to copy, by their names in the folder of the build.
        var supplies: [String: String] = [:]
    }

    /// Answers every event as a follower, with nothing but a shell.
    private static let idleProgram: String = #"""
        while read -r event; do
            handle=${event#*'"handle":'}
            echo '{"effect":"done","role":"follower","term":0,"commitIndex":0,"handle":'"${handle%%,*}}"
        done
        """#

    private let kit: KitBuilder
    private let secrets: [String]
    /// By the names of their forms.
    private var setups: [String: Setup] = [:]

    private var sandbox: Sandbox { kit.sandbox }
    private var home: String { "\(kit.home.path)/programs" }
    /// Holds `program`, `tmp` and the supplies.
    private var folder: String { "\(home)/build" }

    /// - Parameters:
    ///   - kit: has built the graders of programs.
    ///   - secrets: the folders of the kit, hidden tests, submissions and grades.
    init(beside kit: KitBuilder, secrets: [String]) {
        self.kit = kit
        self.secrets = secrets + [kit.home.path]
    }

    /// See `GradedForm.build`.
    func build(_ submission: Submission, of form: any ProgramForm, for request: BuildRequest) throws -> RunProgram {
        let setup: Setup = try setups[form.form.name] ?? testedSetup(of: form)
        setups[form.form.name] = setup
        let files: [String: Data] = submission.programFiles
        do {
            return try build(files, with: setup, for: request)
        } catch let failure as BuildFailure {
            guard let (asked, own) = setup.toolchain.shortfall(for: files), !request.isGivenUp() else { throw failure }
            let lines: [String] = [
                "go.mod asks for \(asked), and the code does not build with grading's \(own).",
                "Grade again with \(asked), or make the code build with \(own). That release printed:",
            ]
            throw NotJudged(lines: lines + failure.errors)
        }
    }

    // MARK: - The self-test

    /// See `GradedForm.selfTest`.
    func runSelfTest(of form: any ProgramForm) throws { _ = try testedSetup(of: form) }

    private func testedSetup(of form: any ProgramForm) throws -> Setup {
        var setup = Setup(form: form, toolchain: try form.toolchain())
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        if !sandbox.hasNamespaces {
            try Landlock.require(for: form.form)
            // This program tries to leave its folder, both in its build and when it runs.
            let probe = try ConfinementProbe(bait: "\(home)/bait")
            try tryIdleProgram(after: probe.command, with: setup.toolchain, failure: "a build cannot be confined")
        }
        setup.supplies = try form.supplies(in: home, from: kit.package, with: setup.toolchain)
        let starter: [String: Data] = ProgramFolders(taken: [], skeleton: "\(kit.package)/Labs").starter(of: form.form)
        let failure: String = "the kit's own code in \(form.form.title) does not build inside the sandbox"
        if starter.isEmpty {
            try tryIdleProgram(after: nil, with: setup.toolchain, failure: failure)
        } else {
            try tryProgram(starter, with: setup, failure: failure)
        }
        return setup
    }

    private func tryIdleProgram(after command: String?, with toolchain: Toolchain, failure: String) throws {
        var idle = Form.Custom(name: "idle")
        (idle.build, idle.run) = (command, "sh idle.sh")
        let script: String = [command, Self.idleProgram].compactMap(\.self).joined(separator: "\n")
        let setup = Setup(form: CustomForm(settings: idle), toolchain: toolchain)
        try tryProgram(["idle.sh": Data(script.utf8)], with: setup, failure: failure)
    }

    /// Builds a program, and runs one test on it.
    /// - Parameter failure: what it means if the program does not build.
    private func tryProgram(_ files: [String: Data], with setup: Setup, failure: String) throws {
        let request = BuildRequest(parts: DueParts(), seconds: 600, isGivenUp: { false }, say: { _ in })
        let tests: [String] = kit.testsOfPrograms
        do {
            let program: RunProgram = try build(files, with: setup, for: request)
            guard let test = tests.first(where: { !$0.contains("Lab3A") }) ?? tests.first else { return }
            try SelfTest(sandbox: sandbox, program: program, test: test).checkProgram()
        } catch let error as BuildFailure {
            throw SelfTest.problem(failure, output: error.errors.last ?? error.sentence)
        }
    }

    // MARK: - Building

    private func build(_ files: [String: Data], with setup: Setup, for request: BuildRequest) throws -> RunProgram {
        let (toolchain, seconds): (Toolchain, Int) = (setup.toolchain, request.seconds)
        let recipe: Recipe = setup.form.recipe(for: request.parts) { files[$0] != nil }
        try layOut(files, with: setup.supplies)
        let root: ProgramRoot = try ProgramRoot(in: sandbox.root, tools: toolchain.folders, secrets: secrets)
        let inside: String = sandbox.hasNamespaces ? ProgramRoot.build : folder
        let program: String = Recipe.program(of: recipe.run)
        try root.setExecutable(toolchain.location(of: program) ?? "\(inside)/program/\(program)")
        let command: [String] = recipe.words(buildingIn: inside, path: toolchain.path)
        var watch: BuildWatch = try BuildWatch(folder: folder)
        let built: Tool.Output = try Tool.run(
            sandbox.words(building: command, in: root, folder: folder, seconds: 2 * seconds),
            environment: Sandbox.environment, confinement: sandbox.confinement(ofBuildIn: root, folder: folder),
            timeout: .seconds(seconds), isGivenUp: request.isGivenUp, exceedsLimits: { watch.isExceeded(by: $0) })
        sandbox.killLeftovers(lane: Sandbox.buildLane)
        let excess: String? = try watch.excessAtTheEnd()
        if excess == nil, let objection = setup.form.objection(to: built) {
            try kit.home.checkFreeSpace()
            guard objection.isRefusal else { throw NotJudged(lines: objection.lines) }
            throw Refusal(nil, objection.lines.joined(separator: " "))
        }
        let errors: [String] = Recipe.errors(in: built.output)
        let sentence: String? =
            excess
            ?? (built.ending == nil
                ? "the build was stopped because it used over \(seconds) seconds of processor time."
                : built.ending == .status(0)
                    ? nil : "it does not build: \(errors.first ?? "the build gave no message.")")
        if let sentence {
            try kit.home.checkFreeSpace()
            throw BuildFailure(sentence: sentence, errors: errors)
        }
        // A link here would be followed outside the sandbox, when the folder is mounted for the runs.
        let type: Any? = try? FileManager.default.attributesOfItem(atPath: "\(folder)/program")[.type]
        guard type as? FileAttributeType == .typeDirectory else {
            throw BuildFailure(
                sentence: "the build has replaced the submission's folder.", errors: [])
        }
        let submitted = RunProgram.Submitted(
            variables: recipe.atHome.merging([TestedProgram.variable: recipe.run]) { $1 }, root: root, folder: folder,
            path: toolchain.path)
        return RunProgram(bundle: kit.home.gradersOfPrograms, submitted: submitted)
    }

    /// Replaces the previous submission's files.
    private func layOut(_ files: [String: Data], with supplies: [String: String]) throws {
        // A build may have left folders that their owner cannot enter, or that are too deep for Foundation.
        for command in [["chmod", "-Rf", "u+rwx"], ["rm", "-rf"]] { _ = try Tool.run(command + [folder]) }
        try Mirror.removeLeftover(folder)
        try Mirror.write(files, to: "\(folder)/program")
        try FileManager.default.createDirectory(atPath: "\(folder)/tmp", withIntermediateDirectories: true)
        var commands: [[String]] = supplies.sorted { $0.key < $1.key }.map { ["cp", "-R", $1, "\(folder)/\($0)"] }
        if let user = sandbox.user(ofLane: Sandbox.buildLane) {
            commands.append(["chown", "-R", "\(user):\(user)", folder])
        }
        for command in commands {
            let ran: Tool.Output = try Tool.run(command)
            guard ran.ending == .status(0) else { throw Problem("\(folder) can't be written: \(ran.output.capped)") }
        }
        // With namespaces, nobody has to pass through this folder.
        if sandbox.hasNamespaces { Secrets.close(home, isDeep: false) } else { chmod(home, 0o755) }
    }
}
