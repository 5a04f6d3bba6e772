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
    if graders == nil { try TestLookup.check(words[0]) }
    let folder: String = FileManager.default.currentDirectoryPath
    func currentVersion() -> [String: Date] {
        // The current folder itself may have been deleted, and made again.
        _ = chdir(folder)
        return files.version
    }
    Interruption.watch()
    var screen = WatchScreen(lab: words[0], seeds: seeds)
    while !Interruption.isAsked {
        let version: [String: Date] = currentVersion()
        let isCurrent = { !Interruption.isAsked && currentVersion() == version }
        do {
            screen.begin()
            let solution = try PreparedSolution(forLab: words[0], graders: graders, ProgressNote())
            try program?.build()
            try WatchRound(grader: Grader(bundle: solution.bundle), tests: solution.tests, isCurrent: isCurrent)
                .run(on: &screen)
        } catch let error as CommandError where error.status == 3 || ChosenSolution.current.go != nil {
            // The next save can also bring back a folder, or fix a design in Go that cannot be read.
            screen.end(problem: error.message)
        } catch is Interruption.Notice {}
        while isCurrent() { usleep(200_000) }
    }
    screen.leave()
    return screen.haveAllPassed ? 0 : 1
}
