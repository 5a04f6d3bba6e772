import BuildLayout
import CourseFile
import Foundation
import GradePolicy

extension Command {
    /// Runs the command that the first word names.
    /// - Parameter bodies: the commands of each module in this program.
    package static func run(_ words: some Sequence<String>, with bodies: [[String: Body]]) throws -> Int32 {
        var arguments = Arguments(words)
        try Profile.choose(from: &arguments)
        guard let name = arguments.next(), let body = bodies.compactMap({ $0[name] }).first else {
            throw CommandError("this program is started by labs. Run labs help.", status: 2)
        }
        if let command = all.first(where: { $0.name == name }) {
            ChosenSolution.current = try ChosenSolution(
                from: &arguments, for: command, in: ProcessInfo.processInfo.environment)
            ChosenSolution.current.export()
        }
        CommandSetup.ofLabs = CommandSetup(
            ProcessInfo.processInfo.environment,
            layout: LaunchVariable.scratch.value.map(BuildLayout.init(continuing:)),
            graders: arguments.words.drop { $0 != "--graders" }.dropFirst().first)
        // Commands that test the kit itself or real servers must ignore the course file.
        if all.contains(where: { $0.name == name && !$0.followsCourse }) { setenv(Course.variable, "none", 1) }
        // `labs init` creates the file that the variable names.
        if name == "init", let path = ProcessInfo.processInfo.environment[Course.variable],
            !["", "none"].contains(path), (try? FileManager.default.attributesOfItem(atPath: path)) == nil
        {
            return try body(&arguments)
        }
        try Course.load(
            hidden: zip(arguments.words, arguments.words.dropFirst()).filter { $0.0 == "--hidden" }.map(\.1))
        if ChosenSolution.current.go != nil {
            for (variable, value) in Course.current.forms.variablesOfMITEdition { setenv(variable, value, 1) }
        }
        if ["checkoff", "grade", "merge", "report"].contains(name) { note(Course.origin) }
        return try body(&arguments)
    }

    /// The body of a command whose status is 0 unless it throws.
    package static func succeeding(_ body: @escaping @Sendable (inout Arguments) throws -> Void) -> Body {
        { arguments in
            try body(&arguments)
            return 0
        }
    }
}

extension ChosenSolution {
    /// The solution that the user has named. It is set before the command runs.
    package fileprivate(set) nonisolated(unsafe) static var current: ChosenSolution = .swift
}

extension CommandSetup {
    /// The setup with which the user started `labs`. It is set before the command runs.
    package fileprivate(set) nonisolated(unsafe) static var ofLabs: CommandSetup = CommandSetup()
}
