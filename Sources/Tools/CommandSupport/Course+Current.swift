import CourseFile
import Foundation
import GradePolicy

extension Course {
    /// The kit's course. It is set before a command does any work.
    package nonisolated(unsafe) private(set) static var current: Course = Course()

    /// Names the course file, because grades that were computed without it look just as plausible.
    static var origin: String {
        guard current.format != nil else { return "course: there is no course file" }
        let named: String = ProcessInfo.processInfo.environment[variable] ?? ""
        return "course: \(named.isEmpty ? Kit.path(fileName) : named)"
    }

    /// Call this before the course's safety cap goes into new grades or to students.
    /// - Throws: `CommandError` if the profile has a cap, and the course file could mean either of two.
    package func checkSafetyCap(in profile: Profile? = nil) throws {
        guard let safetyCapDoubt, profile ?? effectiveProfile == .standard else { return }
        throw CommandError(safetyCapDoubt, status: 2)
    }

    /// Reads the kit's course file, never a submission's.
    /// - Parameter hidden: folders of hidden tests outside the kit, to which it may give points.
    /// - Throws: `CommandError` if it has a mistake.
    package static func load(hidden: [String]) throws {
        let override = ProcessInfo.processInfo.environment[variable]
        do { current = try Course(ofKit: Kit.root, override: override, hidden: hidden) } catch {
            throw CommandError(error.description, status: 2)
        }
        // Make the path absolute, because the graders may run in another folder.
        if let override, !["", "none"].contains(override) { setenv(variable, absolute(override), 1) }
    }
}
