import CourseFile
import Foundation
import GradePolicy

extension Profile {
    /// The profile that `--profile` or `LAB_PROFILE` names, or else the course's.
    package static var chosen: Profile { named ?? Course.current.effectiveProfile }

    /// The profile that `--profile` or `LAB_PROFILE` names, if any.
    package static var named: Profile? { try? ofVariable(in: ProcessInfo.processInfo.environment) }

    /// Takes `--profile NAME`, and hands it to the graders through the environment.
    /// - Throws: `CommandError` if the option or the variable names no profile.
    package static func choose(from arguments: inout Arguments) throws {
        if let profile = try arguments.profile() { setenv("LAB_PROFILE", profile.rawValue, 1) }
        do { _ = try ofVariable(in: ProcessInfo.processInfo.environment) } catch {
            throw CommandError(error.description, status: 2)
        }
    }

    /// The percentage that `LAB_SAFETY_CAP` names; nil if it is not set.
    /// - Throws: `CommandError` if it is not a percentage.
    package static func safetyCapOfVariable() throws -> Int? {
        guard let text = ProcessInfo.processInfo.environment["LAB_SAFETY_CAP"], !text.isEmpty else { return nil }
        if let percent = Int(text), (0...100).contains(percent) { return percent }
        throw CommandError(
            "LAB_SAFETY_CAP=\(text.debugDescription) is not a percentage: write a number from 0 to 100.", status: 2)
    }
}
