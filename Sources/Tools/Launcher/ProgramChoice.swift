import CommandCore
import Foundation
import KitSupport

/// Passes `--program`, `--go` or `LAB_PROGRAM` on to the commands that can test a program, and keeps it from others.
enum ProgramChoice {
    /// These would otherwise work on the code in Labs, which the user may mistake for the program.
    private static let refusing: [String] = ["checkoff", "play", "serve", "vet"]

    /// - Parameter kit: finds the kit, which has what `--go` builds with.
    /// - Returns: whether the command is to test a program.
    static func take(from arguments: inout Arguments, for command: Command, kit: () throws -> String) throws -> Bool {
        let variable: String = TestedProgram.variable
        guard command.options.contains(where: { $0.name == "--program" }) else {
            if refusing.contains(command.name), !value(of: variable).isEmpty {
                throw CommandError(
                    "labs \(command.name) works only with solutions in Swift, but \(variable) names a program. "
                        + "Unset it, or run labs test.", status: 2)
            }
            unsetenv(variable)
            return false
        }
        let go: GoSolution? = try goSolution(in: &arguments)
        if let option = try arguments.option("--program") {
            guard go == nil else {
                throw CommandError("--go and --program both name a solution. Leave out one of them.", status: 2)
            }
            guard option.contains(where: { !$0.isWhitespace }) else {
                throw CommandError("--program needs a command, such as 'python3 raft.py'.", status: 2)
            }
            setenv(variable, option, 1)
        }
        guard go != nil || !value(of: variable).isEmpty else { return false }
        guard value(of: "LAB_SOLUTION").isEmpty, !arguments.words.contains("--graders") else {
            let remedy: String = value(of: "LAB_SOLUTION").isEmpty ? "leave out --graders" : "unset LAB_SOLUTION"
            throw CommandError("a program is a solution of its own, so \(remedy).", status: 2)
        }
        guard let go else { return true }
        let words: [String] = arguments.words
        let subject: String? = zip([command.name] + words, words).first {
            !command.takesValue($0) && !$1.hasPrefix("--")
        }?.1
        let kit: String = try kit()
        // `labs watch` builds after each save, and goes on if the code does not compile.
        let program: String =
            command.name == "watch"
            ? "false" : try GoBuild.command(for: go, store: GoSolution.Store(about: subject, in: kit), kit: kit)
        setenv(variable, program, 1)
        for (name, value) in go.environment { setenv(name, value, 1) }
        return true
    }

    private static func goSolution(in arguments: inout Arguments) throws -> GoSolution? {
        let view: String? = try arguments.option("--inspect")
        if let folder = try arguments.option("--go") { return GoSolution(folder: folder, view: view) }
        guard view == nil else { throw CommandError("--inspect needs --go, with the solution's folder.", status: 2) }
        return nil
    }

    /// Warns a user who may have forgotten `--program` that an installed kit is about to be compiled.
    static func remind(of command: Command, with arguments: Arguments) {
        guard command.options.contains(where: { $0.name == "--program" }), command.name != "test",
            value(of: "LAB_SOLUTION").isEmpty, !arguments.words.contains("--graders")
        else { return }
        note("neither --program nor --go was given, so this command needs Swift, and its first build takes minutes.")
    }

    /// Tells the tool where an installation has the tests, and how the user starts `labs`.
    /// - Returns: whether the tests are built already.
    static func prepare(kit: String) -> Bool {
        let isInClone: Bool = (FileManager.default.currentDirectoryPath + "/").hasPrefix(kit + "/")
        if KitSearch.prefix != nil || !isInClone { setenv(TestedProgram.launcherVariable, CommandLine.arguments[0], 1) }
        guard let prefix = KitSearch.prefix, KitSearch.isOwn(kit) else { return false }
        let tests: String = "\(prefix)/libexec/quorum/program-tests"
        guard FileManager.default.isExecutableFile(atPath: tests) else { return false }
        setenv(LaunchVariable.programTests.rawValue, tests, 1)
        return true
    }

    private static func value(of name: String) -> String { getenv(name).map { String(cString: $0) } ?? "" }
}
