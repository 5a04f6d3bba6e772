import GradePolicy

/// The declaration of a command. Help, completion and the check of its options all come from it.
package struct Command: Sendable {
    /// Runs a command, and returns its exit status.
    package typealias Body = @Sendable (inout Arguments) throws -> Int32

    /// An option that a command accepts.
    package struct Option: Sendable {
        package let name: String
        /// What its value is called, such as `FILE`, or its choices, such as `text|json`. Nil for a flag.
        let value: String?
        let help: String

        /// - Parameter form: `--name` or `--name VALUE`.
        init(_ form: String, _ help: String) {
            let words = form.split(separator: " ").map(String.init)
            name = words[0]
            value = words.dropFirst().first
            self.help = help
        }

        var form: String { ([name] + (value.map { [$0] } ?? [])).joined(separator: " ") }
    }

    package let name: String
    package let tool: Tool
    /// One short line for `labs help`.
    let summary: String
    /// The command's usage patterns, without `labs NAME` and without optional flags.
    let forms: [String]
    /// Paragraphs, each on one line.
    let details: String
    package let options: [Option]
    /// What each exit status means.
    var statuses: String?
    /// Whether a lab can add options of its own.
    var hasLabOptions: Bool = false

    /// Whether the command applies the settings in the course file.
    package var followsCourse: Bool {
        [.student, .pack, .play, .course, .instructor].contains(tool) && name != "cheats"
            || ["requirements", "vet"].contains(name)
    }

    static let forUsers: [Command] = forStudents + forInstructors
    package static let all: [Command] = forUsers + forMaintainers

    /// The options that every command accepts.
    static let common: [Option] = [
        Option(
            "--kit DIR",
            "Use the kit in this folder. The default is the kit around the current folder, or else the one that labs "
                + "was installed or built with."),
        Option("--profile mit|standard|strict", "Score by this profile, as LAB_PROFILE does."),
        Option("--help", "Describe the command."),
    ]

    /// - Throws: `CommandError` that suggests the nearest command, if none has this name.
    package static func named(_ name: String) throws -> Command {
        if let command = all.first(where: { $0.name == name }) { return command }
        let suggestion = (forUsers.map(\.name) + ["completion", "help", "--version"]).suggestion(for: name)
        throw CommandError("there is no command '\(name)'.\(suggestion) Run labs help for a list.", status: 2)
    }

    /// Whether a word is an option that a value follows.
    private func takesValue(_ word: String) -> Bool {
        (options + Self.common).contains { $0.name == word && $0.value != nil }
    }

    /// Refuses an empty word, which is usually a shell variable that is not set. As a path, it would mean the current
    /// folder or the root folder.
    func checkNoneIsEmpty(_ words: [String]) throws {
        for (previous, word) in zip([name] + words, words) where word.isEmpty {
            let subject: String = takesValue(previous) ? "the value of \(previous)" : "an argument of labs \(name)"
            throw CommandError("\(subject) is empty. If it comes from a shell variable, set that variable.", status: 2)
        }
    }

    /// Refuses an option that is not declared, before time goes into building the tool.
    func check(_ words: [String]) throws {
        guard !hasLabOptions else { return }
        let known = options + Self.common
        var words = words[...]
        while let word = words.popFirst() {
            guard word.hasPrefix("--") else { continue }
            guard let option = known.first(where: { $0.name == word }) else {
                guard word != "--program", word != "--go" else {
                    let advice: String =
                        ["grade", "pack"].contains(name)
                        ? "takes no \(word). Name the folder with --solution DIR. Its form decides how it is run."
                        : "does not work with programs. Run labs help test."
                    throw CommandError("labs \(name) \(advice)", status: 2)
                }
                let spaced = known.first { $0.value != nil && word.hasPrefix("\($0.name)=") }
                let advice =
                    spaced.map { " Write '\($0.form)', with a space." } ?? known.map(\.name).suggestion(for: word)
                throw CommandError(
                    "'\(word)' is not an option of labs \(name).\(advice) Run labs help \(name) for a list.", status: 2)
            }
            if option.value != nil { _ = words.popFirst() }
        }
    }
}

/// A program that holds some of the commands. `Package.swift` builds it when `LAB_TOOL` names it.
package enum Tool: String, Sendable {
    case student, pack, play, check, serve, course, instructor, maintainer, bench
}

extension Command.Option {
    static let graders: Self = Self("--graders BUNDLE", "Use these built graders, such as .build/debug/*.xctest.")
    static let program: Self = Self("--program COMMAND", "Test this program, as LAB_PROGRAM does.")
    static let go: Self = Self("--go DIR", "Test the solution in this folder, which was written in Go for MIT's labs.")
    static let inspect: Self = Self(
        "--inspect FILE", "With --go, add this file, whose QuorumView() shows the variables.")
    static let json: Self = Self("--json FILE", "Also write the results as JSON.")
}
