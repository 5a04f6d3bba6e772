// `labs`: finds the kit, builds the tool that holds the command on first use, and runs it with `exec`. It does not
// import the simulator, so building it takes seconds.

import CommandCore
import CourseFile
import Foundation
import GradePolicy

exit {
    switch try Invocation(CommandLine.arguments.dropFirst()) {
    case .print(let text): print(text)
    case .version: print("labs (Quorum) \(KitVersion.number)")
    case .listLabs(let kit): print(TestCatalogue(kit: try KitSearch(option: kit).kit()).names.joined(separator: "\n"))
    case .run(let command, let arguments, let option):
        try command.checkPlatform()
        // The tool takes these options again. The launcher must only know whether the command needs Swift.
        var copy: Arguments = arguments
        let hasProgram: Bool = try ChosenSolution(from: &copy, for: command, in: ProcessInfo.processInfo.environment)
            .isProgram
        let isGrading: Bool = ["grade", "checkoff"].contains(command.name) && !arguments.asksForSeedsFile
        let search = KitSearch(
            option: option, submissions: isGrading ? submissions(arguments) : [],
            needsNoSwift: hasProgram || command.name == "pack")
        let kit: String = try search.kit()
        if isGrading, option == nil, !KitSearch.isOwn(kit) {
            // Without a submission, nothing shows whether this kit is a student's.
            guard !search.submissions.isEmpty else {
                throw CommandError("pass either --solution DIR or --class DIR.", status: 2)
            }
            note("grading with the kit in \(kit)")
        }
        if KitSearch.prefix != nil, KitSearch.isOwn(kit) { try command.prepareForInstalledKit(arguments, search) }
        let buildsNothing: Bool = hasProgram && ProgramTests.locate(for: kit) && command.name != "compare"
        let writable = buildsNothing ? kit : try KitSearch.writable(kit)
        if command.name == "play", writable != kit {
            note("using the installed kit, which has only the skeleton. To play your own code, add --kit DIR.")
        }
        if writable != kit, !hasProgram { command.remindOfPrograms(arguments) }
        setenv(LaunchVariable.kitIsCached.rawValue, writable == kit ? "" : "1", 1)
        try command.tool.run([command.name] + arguments.words, in: writable)
    }
    return 0
}

/// The folders that a command is asked to grade.
func submissions(_ arguments: Arguments) -> [String] {
    var arguments = arguments
    return ["--solution", "--class"].compactMap { try? arguments.option($0) }
}
