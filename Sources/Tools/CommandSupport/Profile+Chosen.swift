import Foundation
import GradePolicy

extension Profile {
    /// The profile that `--profile` or `LAB_PROFILE` names, or else the course's.
    package static var chosen: Profile { chosen(default: Course.current.effectiveProfile) }

    /// The same for `labs init`, `vet` and `checkoff`, whose default is a published version.
    package static var chosenForGrading: Profile { chosen(default: Course.current.gradingProfile) }

    /// - Parameter usual: the default profile. It also supplies the version if the user names a profile without one.
    package static func chosen(default usual: Profile) -> Profile {
        Profile(variable: ProcessInfo.processInfo.environment["LAB_PROFILE"], default: usual) ?? usual
    }

    /// Takes `--profile NAME`, and hands it to the graders through the environment.
    /// - Throws: `CommandError` if the option or the variable names no profile.
    package static func choose(from arguments: inout Arguments) throws {
        if let text = try arguments.profile("--profile") { setenv("LAB_PROFILE", text, 1) }
        let name = ProcessInfo.processInfo.environment["LAB_PROFILE"] ?? ""
        guard Profile(variable: name) == nil else { return }
        throw CommandError("LAB_PROFILE=\(name.debugDescription) is not a profile: \(advice)", status: 2)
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
