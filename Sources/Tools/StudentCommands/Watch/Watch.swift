import Foundation
import GradePolicy

/// `labs watch`: reruns the tests whenever a file of the solution is saved, and ends as `swift test` does.
/// - Returns: the exit status after Ctrl-C: 0 if all tests passed in the last run, otherwise 1.
func watch(_ arguments: inout Arguments) throws -> Int32 {
    let seeds: Int = try arguments.seedCount()
    let graders = try arguments.option("--graders")
    let build: String? = try arguments.option("--build")
    let words = try arguments.rest()
    guard words.count == 1, LabName(words[0]) != nil else {
        throw CommandError("name one lab, such as Lab2 or Lab2A.", status: 2)
    }
    let program: WatchedProgram? = try WatchedProgram(build: build)
    let files: WatchedFiles = try program?.files ?? WatchedFiles()
    Interruption.watch()
    var screen = WatchScreen(lab: words[0], seeds: seeds)
    while !Interruption.isAsked {
        let version = files.version
        let isCurrent = { !Interruption.isAsked && files.version == version }
        do {
            screen.begin()
            let bundle = try graders ?? TestBundle.build(for: words[0], ProgressNote())
            let variables: [String: String] = try program?.build(for: words[0]) ?? [:]
            try WatchRound(grader: Grader(bundle: bundle, lab: words[0]), variables: variables, isCurrent: isCurrent)
                .run(on: &screen)
        } catch let error as CommandError where error.status == 3 {
            screen.end(problem: error.message)
        } catch is Interruption.Notice {}
        while isCurrent() { usleep(200_000) }
    }
    screen.leave()
    return screen.haveAllPassed ? 0 : 1
}
