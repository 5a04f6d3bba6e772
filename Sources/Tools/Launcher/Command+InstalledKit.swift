import CommandCore
import CourseFile
import Foundation
import GradePolicy

extension Command {
    /// An installed kit holds neither the user's course nor the user's solution, so they come from the current folder.
    /// - Throws: `CommandError` if the command would use the skeleton, or a student's course file, in their place.
    func prepareForInstalledKit(_ arguments: Arguments, _ search: KitSearch) throws {
        if name == "pack", !arguments.words.contains("--solution") {
            throw CommandError(
                "the installed kit has only the skeleton, so nothing was packed. Name the folder of your code, as in "
                    + "--solution . or --solution Labs/Python.", status: 2)
        }
        let isNamed: Bool = ProcessInfo.processInfo.environment[Course.variable]?.isEmpty == false
        // `attributesOfItem` also sees a dangling link, which must not pass for a missing file.
        let isHere: Bool = (try? FileManager.default.attributesOfItem(atPath: Course.fileName)) != nil
        if search.needsNoSwift, !isNamed, !isHere, let course = KitSearch.courseOfRelease {
            setenv(Course.variable, course, 1)
        }
        guard followsCourse, !isNamed, isHere || name == "init" else { return }
        guard !search.isInSubmission else {
            throw CommandError(
                "the \(Course.fileName) in this folder may be a student's. Change to the folder of your own, "
                    + "or name it with \(Course.variable)=FILE.", status: 2)
        }
        setenv(Course.variable, Course.fileName, 1)
    }

    /// Warns a user who may have forgotten `--program` that an installed kit is about to be compiled.
    func remindOfPrograms(_ arguments: Arguments) {
        guard testsPrograms, name != "test", !arguments.words.contains("--graders"),
            ProcessInfo.processInfo.environment["LAB_SOLUTION", default: ""].isEmpty
        else { return }
        note("neither --program nor --go was given, so this command needs Swift, and its first build takes minutes.")
    }
}
