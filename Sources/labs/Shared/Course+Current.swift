import Foundation
import GradePolicy

extension Course {
    /// The kit's course. It is set once, before a command starts.
    package nonisolated(unsafe) private(set) static var current: Course = Course()

    /// Reads the kit's course file, never a submission's.
    /// - Throws: `CommandError` if it has a mistake.
    static func load() throws {
        let override = ProcessInfo.processInfo.environment[variable]
        do { current = try Course(ofKit: Kit.root, override: override) } catch {
            throw CommandError(error.description, status: 2)
        }
        // The graders may run in another folder.
        if let override, !["", "none"].contains(override) { setenv(variable, absolute(override), 1) }
    }
}
