import Foundation
import GradePolicy

/// `labs test`: what `swift test --filter` does for a program, also where there is no toolchain.
/// - Returns: only if it fails to replace this process with the tests.
func test(_ arguments: inout Arguments) throws -> Int32 {
    let words: [String] = try arguments.rest()
    guard words.count == 1 else {
        throw CommandError(
            "name one lab, part or test, such as Lab2A. Put the command in quotes: --program 'python3 raft.py'.",
            status: 2)
    }
    guard TestedProgram.command != nil else {
        throw CommandError(
            "labs test needs a program, as in --program 'python3 raft.py', or a solution of MIT's lab, as in "
                + "--go 6.5840/src/raft. For code in Swift, run swift test.",
            status: 2)
    }
    let note: ProgressNote = ProgressNote()
    let isPattern: Bool = words[0].contains(where: "[(|*$".contains)
    let bundle: String = try TestBundle.build(for: isPattern ? nil : words[0], note)
    note.end()
    let tests: [String] =
        isPattern || LabName(words[0]) != nil
        ? try Grader(bundle: bundle).listedTests().filter { $0.range(of: words[0], options: .regularExpression) != nil }
        : [try TestBundle.find(words[0], in: bundle)]
    guard !tests.isEmpty else { throw CommandError("no test matches \(words[0]). Try Lab2A.", status: 2) }
    setenv("QUORUM_CHECKS_OUTPUT", "1", 1)
    execv(bundle, [strdup(bundle), strdup(tests.joined(separator: ",")), nil])
    throw CommandError("\(bundle) cannot be started: \(String(cString: strerror(errno))).")
}
