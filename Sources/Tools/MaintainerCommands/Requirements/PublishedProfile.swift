import GradePolicy

/// The recorded tests and points of a published profile version. Changing them would alter grades in mid-semester.
struct PublishedProfile {
    private let profile: Profile
    /// The points of each test, as the graders have them now.
    private var points: [String: String] = [:]

    init(_ profile: Profile, _ survey: [SurveyLine]) {
        self.profile = profile
        // A test of 0 points can cap a lab, but the tables of versions 1 to 5 omit such tests.
        for line in survey where profile.revision >= .sixth || line.points.values.contains(where: { $0 > 0 }) {
            points[line.test] = line.points[profile.label].map(String.init)
        }
    }

    static func checkIsUnpublished(_ profile: Profile) throws {
        if profile.isOpen, ProfileTable(version: profile.version).points(in: profile.name).isEmpty { return }
        throw CommandError(
            "\(profile.label) is already published, and never changes. Add a new version to Profile.all.", status: 2)
    }

    var problems: [String] {
        let table = ProfileTable(version: profile.version)
        let published = table.points(in: profile.name)
        if profile.isOpen, published.isEmpty { return [] }
        let changes = Set(published.keys).union(points.keys).sorted().filter { published[$0] != points[$0] }
            .map { "\($0): points were \(published[$0] ?? "none"), now \(points[$0] ?? "none")" }
        guard !changes.isEmpty else { return [] }
        let advice =
            "the profile \(profile.label) differs from \(table.path). Undo this, or publish it as a new version:"
        return [([advice] + changes.prefix(10)).joined(separator: "\n    ")]
    }

    func write() throws {
        var table = ProfileTable(version: profile.version)
        table.add(points, in: profile.name)
        try table.write()
    }
}
