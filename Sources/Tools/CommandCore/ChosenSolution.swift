import Foundation
import GradePolicy

/// What a command is to test, as `--program`, `--go` or `LAB_PROGRAM` names it.
package enum ChosenSolution: Sendable {
    case swift
    case program(command: String)
    case go(GoSolution)

    /// Takes the options that name a solution, and builds nothing.
    /// - Throws: `CommandError` if they contradict each other, the other options or the environment.
    package init(from arguments: inout Arguments, for command: Command, in environment: [String: String]) throws {
        let inherited: String = environment[TestedProgram.variable, default: ""]
        guard command.testsPrograms else {
            // These would work on the code in Labs, which the user may mistake for the program.
            if ["checkoff", "play", "serve", "vet"].contains(command.name), !inherited.isEmpty {
                throw CommandError(
                    "labs \(command.name) works only with solutions in Swift, but \(TestedProgram.variable) names a "
                        + "program. Unset it, or run labs test.", status: 2)
            }
            self = .swift
            return
        }
        let view: String? = try arguments.option("--inspect")
        switch (try arguments.option("--go"), try arguments.option("--program")) {
        case (_?, _?):
            throw CommandError("--go and --program both name a solution. Leave out one of them.", status: 2)
        case (let folder?, nil): self = .go(GoSolution(folder: folder, view: view))
        case _ where view != nil: throw CommandError("--inspect needs --go, with the solution's folder.", status: 2)
        case (nil, let program?):
            guard program.contains(where: { !$0.isWhitespace }) else {
                throw CommandError("--program needs a command, such as 'python3 raft.py'.", status: 2)
            }
            self = .program(command: program)
        case (nil, nil): self = inherited.isEmpty ? .swift : .program(command: inherited)
        }
        let namesOther: Bool = !environment["LAB_SOLUTION", default: ""].isEmpty
        if isProgram, namesOther || arguments.words.contains("--graders") {
            let remedy: String = namesOther ? "unset LAB_SOLUTION" : "leave out --graders"
            throw CommandError("a program is a solution of its own, so \(remedy).", status: 2)
        }
    }

    /// Whether the graders reach it through the protocol, as they do a solution in Go.
    package var isProgram: Bool { if case .swift = self { false } else { true } }

    package var go: GoSolution? { if case .go(let solution) = self { solution } else { nil } }

    /// False for a lab, a part or a test that only another kind of solution can take.
    package func canSolve(_ name: String) -> Bool {
        guard isProgram, let lab = LabName.lab(of: TestName(name).coursePart) else { return true }
        return TestedProgram.labs(isMITsGo: go != nil).contains(lab)
    }

    /// Passes the choice on to the builds and the graders that this process starts.
    package func export() {
        switch self {
        case .swift: unsetenv(TestedProgram.variable)
        case .program(let command): setenv(TestedProgram.variable, command, 1)
        case .go(let solution):
            // The graders can be built and listed with any command. `PreparedSolution` sets the real one.
            setenv(TestedProgram.variable, "false", 1)
            for (name, value) in solution.environment { setenv(name, value, 1) }
        }
    }
}

extension Command {
    /// Whether the command takes `--program` and `--go`.
    package var testsPrograms: Bool { options.contains { $0.name == "--program" } }
}
