// `labs`: finds the kit, builds the tool that holds the command on first use, and becomes that tool. It imports no
// module of the kit, so building it takes seconds.

import Foundation

exit {
    var arguments = Arguments(CommandLine.arguments.dropFirst())
    let kitOption = try arguments.option("--kit")
    guard let name = arguments.next() else {
        throw CommandError("a command is missing; labs --help lists them.", status: 2)
    }
    if arguments.flag("--help"), !help(for: name).isEmpty {
        print(help(for: name))
        return 0
    }
    switch name {
    case "help", "--help", "-h": print(usage)
    case "--version": print("labs (Quorum) \(version)")
    case "completion": print(try Completion.answer(&arguments, kit: kitOption))
    default:
        guard let tool = Tool.holding(name) else {
            throw CommandError("there is no command '\(name)'; labs --help lists them.", status: 2)
        }
        let kit = try KitSearch(option: kitOption, avoiding: name == "grade" ? submissions(arguments) : []).kit()
        if name == "grade", kitOption == nil, !KitSearch.isOwn(kit) { note("grading with the kit in \(kit)") }
        try tool.run([name] + arguments.words, in: try KitSearch.writable(kit))
    }
    return 0
}

/// The folders that `labs grade` is asked to grade.
func submissions(_ arguments: Arguments) -> [String] {
    var arguments = arguments
    return ["--solution", "--class"].compactMap { try? arguments.option($0) }
}
