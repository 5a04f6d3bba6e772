import CourseFile
import Foundation
import GradePolicy

/// Builds submitted programs, one after the other, in the sandbox. Unlike Swift's compiler, such a build may run the
/// submission's code, so it sees only its own files and the toolchain.
package final class ProgramBuilder {
    /// The submission may be correct, but the kit or this machine cannot test it.
    package struct NotJudged: Error {
        /// The cause, and then the remedy.
        package let lines: [String]
    }

    /// Answers every event as a follower, with nothing but a shell.
    private static let idleProgram: String = #"""
        while read -r event; do
            handle=${event#*'"handle":'}
            echo '{"effect":"done","role":"follower","term":0,"commitIndex":0,"handle":'"${handle%%,*}}"
        done
        """#

    private let builder: SubmissionBuilder
    private let secrets: [String]
    /// Those that have passed their self-test, by the names of their forms.
    private var toolchains: [String: Toolchain] = [:]

    private var sandbox: Sandbox { builder.sandbox }
    private var home: String { "\(builder.home)/programs" }
    /// Holds `program`, `tmp` and `cache`.
    private var folder: String { "\(home)/build" }
    /// What Go has compiled of the kit's own code. Each build gets a copy, so that none can leave anything to the next.
    private var goCache: String { "\(home)/go-cache" }
    private var goBuilder: String { "\(home)/go-builder" }

    /// - Parameters:
    ///   - builder: has built the graders of programs.
    ///   - secrets: the folders of the kit, hidden tests, submissions and grades.
    package init(beside builder: SubmissionBuilder, secrets: [String]) {
        self.builder = builder
        self.secrets = secrets + [builder.home]
    }

    /// - Throws: `Problem` if a form's toolchain is missing or too old.
    package static func checkToolchains(of forms: [Form]) throws {
        for form in forms where form != .swift { _ = try toolchain(of: form) }
    }

    private static func toolchain(of form: Form) throws -> Toolchain {
        let toolchain: Toolchain = try Toolchain(of: form)
        guard case .custom(let own) = form,
            let name = Recipe(of: form, hasStore: false).neededPrograms.first(where: {
                toolchain.location(of: $0) == nil
            })
        else { return toolchain }
        throw Problem(
            "the sandbox has no program \(name). Install it below /usr, or name the folder above its bin as "
                + "'tools' below [form \(own.name)].")
    }

    /// - Returns: the program to run, which is valid until the next one is built.
    /// - Throws: `SubmissionBuilder.BuildFailure`, `Refusal` or `NotJudged`; or `Problem` if this machine cannot grade
    ///   the form.
    package func build(_ submission: Submission, by recipe: Recipe, seconds: Int, isGivenUp: () -> Bool) throws
        -> RunProgram
    {
        let form: Form = submission.form
        let toolchain: Toolchain = try toolchains[form.name] ?? prepare(form)
        toolchains[form.name] = toolchain
        do {
            return try build(submission.programFiles, of: form, by: recipe, with: toolchain, seconds, isGivenUp)
        } catch let failure as SubmissionBuilder.BuildFailure {
            guard let (asked, own) = toolchain.shortfall(for: submission.programFiles), !isGivenUp() else {
                throw failure
            }
            let lines: [String] = [
                "go.mod asks for \(asked), and the code does not build with grading's \(own).",
                "Grade again with \(asked), or make the code build with \(own). That release printed:",
            ]
            throw NotJudged(lines: lines + failure.errors)
        }
    }

    /// Builds and runs code of the kit's own, so that a fault of the machine does not become a score.
    /// - Throws: `Problem` if that fails.
    package func runSelfTest(of form: Form) throws { _ = try prepare(form) }

    private func prepare(_ form: Form) throws -> Toolchain {
        let toolchain: Toolchain = try Self.toolchain(of: form)
        let recipe: Recipe = Recipe(of: form, hasStore: false)
        try proveConfinement(of: form, with: toolchain)
        if form == .go || form == .mitGo { try fillGoCache(for: form, with: toolchain) }
        let starter: [String: Data] = ProgramFolders(taken: [], skeleton: "\(builder.package)/Labs").starter(of: form)
        var idle: Form.Custom = Form.Custom(name: form.name)
        idle.run = "sh idle.sh"
        do {
            let program: RunProgram =
                starter.isEmpty
                ? try build(
                    ["idle.sh": Data(Self.idleProgram.utf8)], of: .custom(idle),
                    by: Recipe(of: .custom(idle), hasStore: false), with: toolchain, 600
                ) { false }
                : try build(starter, of: form, by: recipe, with: toolchain, 600) { false }
            if let test = testOfPrograms {
                try SelfTest(sandbox: sandbox, program: program, test: test).checkProgram()
            }
        } catch let failure as SubmissionBuilder.BuildFailure {
            throw SelfTest.problem(
                "the kit's own code in \(form.title) does not build inside the sandbox",
                output: failure.errors.last ?? failure.sentence)
        }
        return toolchain
    }

    /// Without namespaces, builds and runs a program that tries to leave its folder.
    private func proveConfinement(of form: Form, with toolchain: Toolchain) throws {
        guard !sandbox.hasNamespaces else { return }
        try Landlock.require(for: form)
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        let probe = try ConfinementProbe(bait: "\(home)/bait")
        var idle = Form.Custom(name: form.name)
        (idle.build, idle.run) = (probe.command, "sh idle.sh")
        do {
            let program: RunProgram = try build(
                ["idle.sh": Data("\(probe.command)\n\(Self.idleProgram)".utf8)], of: .custom(idle),
                by: Recipe(of: .custom(idle), hasStore: false), with: toolchain, 600
            ) { false }
            if let test = testOfPrograms { try SelfTest(sandbox: sandbox, program: program, test: test).checkProgram() }
        } catch let failure as SubmissionBuilder.BuildFailure {
            throw SelfTest.problem("a build cannot be confined", output: failure.errors.last ?? failure.sentence)
        }
    }

    /// The test that the self-test runs.
    private var testOfPrograms: String? {
        builder.testsOfPrograms.first { !$0.contains("Lab3A") } ?? builder.testsOfPrograms.first
    }

    private func fillGoCache(for form: Form, with toolchain: Toolchain) throws {
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        let commands: String =
            form == .go ? "go build -o /dev/null ." : "go build ./... && go build -o \(goBuilder.shellQuoted) ."
        let source: String = builder.package + (form == .go ? "/Labs/Go" : "/Sources/GoBridge")
        let built: Tool.Output = try Tool.run(
            ["sh", "-c", commands],
            environment: GoSolution.buildEnvironment.merging(["GOCACHE": goCache, "PATH": toolchain.path]) { $1 },
            in: source, timeout: .seconds(1200))
        guard built.ending == .status(0) else {
            throw Problem("Go cannot build \(source). Install a current Go. It printed: \(built.output.capped)")
        }
    }

    private func build(
        _ files: [String: Data], of form: Form, by recipe: Recipe, with toolchain: Toolchain, _ seconds: Int,
        _ isGivenUp: () -> Bool
    ) throws -> RunProgram {
        try layOut(files, of: form)
        let root: ProgramRoot = try ProgramRoot(in: sandbox.root, tools: toolchain.folders, secrets: secrets)
        let inside: String = sandbox.hasNamespaces ? ProgramRoot.build : folder
        let program: String = Recipe.program(of: recipe.run)
        try root.setExecutable(toolchain.location(of: program) ?? "\(inside)/program/\(program)")
        let command: [String] = recipe.words(buildingIn: inside, path: toolchain.path)
        var watch: BuildWatch = try BuildWatch(folder: folder)
        let built: Tool.Output = try Tool.run(
            sandbox.words(building: command, in: root, folder: folder, seconds: 2 * seconds),
            environment: Sandbox.environment, confinement: sandbox.confinement(ofBuildIn: root, folder: folder),
            timeout: .seconds(seconds), isGivenUp: isGivenUp, exceedsLimits: { watch.isExceeded(by: $0) })
        sandbox.killLeftovers(lane: Sandbox.buildLane)
        let excess: String? = try watch.excessAtTheEnd()
        if form == .mitGo, excess == nil, let objection = GoObjection(built.ending, built.output) {
            try builder.checkFreeSpace()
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
            try builder.checkFreeSpace()
            throw SubmissionBuilder.BuildFailure(sentence: sentence, errors: errors)
        }
        // A link here would be followed outside the sandbox, when the folder is mounted for the runs.
        let type: Any? = try? FileManager.default.attributesOfItem(atPath: "\(folder)/program")[.type]
        guard type as? FileAttributeType == .typeDirectory else {
            throw SubmissionBuilder.BuildFailure(
                sentence: "the build has replaced the submission's folder.", errors: [])
        }
        let submitted: RunProgram.Submitted = RunProgram.Submitted(
            variables: recipe.atHome.merging([TestedProgram.variable: recipe.run]) { $1 }, root: root, folder: folder,
            path: toolchain.path)
        return RunProgram(bundle: builder.gradersOfPrograms, submitted: submitted)
    }

    /// Replaces the previous submission's files.
    private func layOut(_ files: [String: Data], of form: Form) throws {
        // A build may have left folders that their owner cannot enter, or that are too deep for Foundation.
        for command in [["chmod", "-Rf", "u+rwx"], ["rm", "-rf"]] { _ = try Tool.run(command + [folder]) }
        try Mirror.removeLeftover(folder)
        try Mirror.write(files, to: "\(folder)/program")
        try FileManager.default.createDirectory(atPath: "\(folder)/tmp", withIntermediateDirectories: true)
        var commands: [[String]] = form == .go || form == .mitGo ? [["cp", "-R", goCache, "\(folder)/cache"]] : []
        if form == .mitGo { commands.append(["cp", goBuilder, folder]) }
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
