import CommandCore
import Foundation
import KitSupport

/// Passes `--program` or `LAB_PROGRAM` on to the commands that can test a program, and keeps it from the others.
enum ProgramChoice {
    /// These would otherwise work on the code in Labs, which the user may mistake for the program.
    private static let refusing: [String] = ["checkoff", "grade", "pack", "play", "serve", "vet", "watch"]

    /// - Returns: whether the command is to test a program.
    static func take(from arguments: inout Arguments, for command: Command) throws -> Bool {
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
        if let option = try arguments.option("--program") {
            guard option.contains(where: { !$0.isWhitespace }) else {
                throw CommandError("--program needs a command, such as 'python3 raft.py'.", status: 2)
            }
            setenv(variable, option, 1)
        }
        guard !value(of: variable).isEmpty else { return false }
        guard value(of: "LAB_SOLUTION").isEmpty, !arguments.words.contains("--graders") else {
            throw CommandError(
                "a program is a solution of its own, so unset LAB_SOLUTION and leave out --graders.", status: 2)
        }
        let words: [String] = arguments.words
        arguments = Arguments(
            zip([command.name] + words, words).map { command.takesValue($0) ? $1 : TestedProgram.name(for: $1) })
        return true
    }

    /// Warns a user who may have forgotten `--program` that an installed kit is about to be compiled.
    static func remind(of command: Command, with arguments: Arguments) {
        guard command.options.contains(where: { $0.name == "--program" }), command.name != "test",
            value(of: "LAB_SOLUTION").isEmpty, !arguments.words.contains("--graders")
        else { return }
        note("no --program was given, so this command needs Swift, and its first build takes minutes.")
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
