/// The action that the launcher takes for a command line.
package enum Invocation {
    /// Print a text.
    case print(String)
    case version
    /// List the labs and parts of a kit, for the completion scripts.
    case listLabs(kit: String?)
    /// Hand the words after the command's name to its tool.
    case run(Command, Arguments, kit: String?)

    /// - Throws: `CommandError` if the command or one of its options is not known.
    package init(_ words: some Sequence<String>) throws {
        var arguments = Arguments(words)
        let kit = try arguments.option("--kit")
        switch arguments.next() {
        case nil: throw CommandError("a command is missing. Run labs help for a list.", status: 2)
        case "--version": self = .version
        case "help", "--help", "-h": self = .print(try Help.text(on: arguments.next()))
        case "completion" where arguments.words == ["labs"]: self = .listLabs(kit: kit)
        case "completion" where arguments.flag("--help"): self = .print(try Help.text(on: "completion"))
        case "completion": self = .print(try Completion.script(&arguments))
        case let name?:
            let command = try Command.named(name)
            if arguments.flag("--help") || arguments.words == ["-h"] {
                self = .print(try Help.text(on: name))
            } else {
                try command.checkNoneIsEmpty(arguments.words + (kit.map { ["--kit", $0] } ?? []))
                try command.check(arguments.words)
                self = .run(command, arguments, kit: kit)
            }
        }
    }
}
