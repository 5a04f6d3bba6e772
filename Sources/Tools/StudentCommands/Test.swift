import BuildLayout
import Foundation
import GradePolicy

/// `labs test`: what `swift test --filter` does for a program, also where there is no toolchain.
/// - Returns: only if it fails to replace this process with the tests.
func test(_ arguments: inout Arguments) throws -> Int32 {
    let words: [String] = try arguments.rest()
    guard words.count == 1 || words.isEmpty && ChosenSolution.current.go != nil else {
        throw CommandError(
            "name one lab, part or test, such as Lab2A. Put the command in quotes: --program 'python3 raft.py'.",
            status: 2)
    }
    guard ChosenSolution.current.isProgram else {
        throw CommandError(
            "labs test needs a program, as in --program 'python3 raft.py', or a solution of MIT's lab, as in "
                + "--go 6.5840/src/raft. For code in Swift, run swift test.",
            status: 2)
    }
    let solution: PreparedSolution = try words.first.map(prepare) ?? prepareRepository()
    let bundle: String = solution.bundle
    setenv("QUORUM_CHECKS_OUTPUT", "1", 1)
    setenv(CommandSetup.firstPassVariable, "1", 1)
    if let command = solution.raceBuild { setenv(GoSolution.raceBuildVariable, command, 1) }
    execv(bundle, [strdup(bundle), strdup(solution.tests.joined(separator: ",")), nil])
    throw CommandError("\(bundle) cannot be started: \(String(cString: strerror(errno))).")
}

private func prepare(_ name: String) throws -> PreparedSolution {
    let isPattern: Bool = name.contains(where: "[(|*$".contains)
    return try PreparedSolution(for: isPattern ? nil : name, graders: nil, ProgressNote()) { bundle in
        guard isPattern || LabName(name) != nil else { return [try TestLookup.find(name, in: bundle)] }
        let all: [String] = try Grader(bundle: bundle).listedTests()
        let tests: [String] = all.filter {
            ChosenSolution.current.canSolve($0) && $0.range(of: name, options: .regularExpression) != nil
        }
        guard !tests.isEmpty else { throw CommandError("no test matches \(name). Try Lab2A.", status: 2) }
        guard isPattern, let go = ChosenSolution.current.go else { return tests }
        return try go.survey().narrowing(tests, among: all)
    }
}

/// Selects the labs that a repository in Go has begun.
private func prepareRepository() throws -> PreparedSolution {
    guard let course = try ChosenSolution.current.go?.survey(), course.labs.contains(where: { !$0.parts.isEmpty })
    else {
        throw CommandError(
            "this repository has begun none of the labs that can be tested. To test MIT's skeleton all the same, name "
                + "a part, such as Lab2A for Raft.", status: 2)
    }
    setenv(MITCourse.variable, course.text, 1)
    let begun: String = course.labs.filter { !$0.parts.isEmpty }.map(\.title).joined(separator: "; ")
    FileHandle.standardError.write(
        Data("Testing what you have begun of MIT's labs of \(course.years): \(begun).\n".utf8))
    return try PreparedSolution(for: nil, graders: nil, ProgressNote()) {
        try Grader(bundle: $0).listedTests().filter(course.includes)
    }
}
