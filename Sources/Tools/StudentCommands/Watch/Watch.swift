import Foundation
import GradePolicy

/// `labs watch`: reruns the tests whenever a file of the solution is saved, and ends as `swift test` does.
/// - Returns: the exit status after Ctrl-C: 0 if all tests passed in the last run, otherwise 1.
func watch(_ arguments: inout Arguments) throws -> Int32 {
    let seeds: Int = try arguments.seedCount()
    let graders = try arguments.option("--graders")
    let words = try arguments.rest()
    guard words.count == 1, LabName(words[0]) != nil else {
        throw CommandError("name one lab, such as Lab2 or Lab2A.", status: 2)
    }
    let files = try WatchedFiles()
    Interruption.watch()
    var screen = WatchScreen(lab: words[0], seeds: seeds)
    while !Interruption.isAsked {
        let version = files.version
        let isCurrent = { !Interruption.isAsked && files.version == version }
        do {
            screen.begin()
            let bundle = try graders ?? TestBundle.build(for: words[0], ProgressNote())
            try WatchRound(grader: Grader(bundle: bundle, lab: words[0]), isCurrent: isCurrent).run(on: &screen)
        } catch let error as CommandError where error.status == 3 {
            screen.end(problem: error.message)
        } catch is Interruption.Notice {}
        while isCurrent() { usleep(200_000) }
    }
    screen.leave()
    return screen.haveAllPassed ? 0 : 1
}

/// The files of the solution, which the user edits.
package struct WatchedFiles {
    private let folders: [String]

    /// - Throws: `CommandError` if the solution isn't there.
    package init() throws {
        let name = ProcessInfo.processInfo.environment["LAB_SOLUTION"] ?? ""
        folders =
            name == "reference"
            ? try Set(CourseLab.all().map(\.reference) + CourseLab.references().values).sorted()
            : [Kit.path(name.isEmpty ? "Labs" : name)]
        guard folders.contains(where: { FileManager.default.fileExists(atPath: $0) }) else {
            throw CommandError("there is no \(folders[0]) here: check LAB_SOLUTION.", status: 2)
        }
    }

    /// Changes whenever a file is saved, added or removed.
    package var version: [String: Date] {
        var dates: [String: Date] = [:]
        for folder in folders {
            for name in (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
            where name.hasSuffix(".swift") {
                let path = "\(folder)/\(name)"
                let attributes = try? FileManager.default.attributesOfItem(atPath: path)
                dates[path] = attributes?[.modificationDate] as? Date
            }
        }
        return dates
    }
}
