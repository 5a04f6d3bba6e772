import Foundation
import GradePolicy

/// The tests and points of a profile's version, as they are on file. A change would move grades in mid-semester.
struct PublishedProfile {
    private let profile: Profile
    /// `test points`, as the graders have them now.
    private let lines: [String]

    init(_ profile: Profile, _ survey: [SurveyLine]) {
        self.profile = profile
        // A test that is worth nothing in every profile cannot move a grade.
        let graded = survey.filter { $0.points.values.contains { $0 > 0 } }
        lines = graded.compactMap { line in line.points[profile.label].map { "\(line.test) \($0)" } }.sorted()
    }

    private var path: String { Self.path(of: profile) }

    private static func path(of profile: Profile) -> String {
        Kit.path("Tests/Project/Profiles/\(profile.name.rawValue)-\(profile.version).txt")
    }

    static func checkIsUnpublished(_ profile: Profile) throws {
        guard !profile.isOpen || FileManager.default.fileExists(atPath: path(of: profile)) else { return }
        throw CommandError(
            "\(profile.label) is already published, and never changes. Add a new version to Profile.all.", status: 2)
    }

    var problems: [String] {
        if profile.isOpen, !FileManager.default.fileExists(atPath: path) { return [] }
        let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
        let published = Set(text.split(separator: "\n").map(String.init))
        let changes =
            published.subtracting(lines).sorted().map { "- \($0)" }
            + lines.filter { !published.contains($0) }.map { "+ \($0)" }
        guard !changes.isEmpty else { return [] }
        let advice = "the profile \(profile.label) differs from \(path). Undo this, or publish it as a new version:"
        return [([advice] + changes.prefix(10)).joined(separator: "\n    ")]
    }

    func write() throws {
        try Data(lines.map { $0 + "\n" }.joined().utf8).write(
            to: URL(fileURLWithPath: path), options: .withoutOverwriting)
    }
}
