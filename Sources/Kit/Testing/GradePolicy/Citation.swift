/// A failure or a warning, as summaries and score sheets cite it.
package struct Citation: Codable, Hashable, Sendable {
    /// The kind of failure, such as `twoLeaders`.
    package let kind: String
    package let severity: Severity
    /// The number and the text of the violated requirement. Nil if the failed check belongs to no numbered requirement.
    package let requirement, sentence: String?

    /// The kinds of failure after which the test process ends.
    package static let fatalKinds: [String] = ["crashed", "blocked"]

    /// The kind that ends a run in which the kit could not read the solution's state. It is no finding.
    package static let notJudgedKind: String = "notJudged"

    package init(kind: String, severity: Severity, requirement: String?, sentence: String?) {
        self.kind = kind
        self.severity = severity
        self.requirement = requirement
        self.sentence = sentence
    }

    package var isNotJudged: Bool { kind == Self.notJudgedKind }

    /// For example `twoLeaders (safety)`.
    package var title: String { isNotJudged ? "not judged" : "\(kind) (\(severity.rawValue))" }

    /// For example `2A.3 (twoLeaders)`.
    package var label: String { requirement.map { "\($0) (\(kind))" } ?? kind }

    /// For example `safety, 2A.3 (twoLeaders): At most one server leads a term.`
    package var line: String {
        if isNotJudged { return title }
        guard let requirement else { return "\(severity.rawValue) (\(kind))" }
        return "\(severity.rawValue), \(requirement) (\(kind))" + (sentence.map { ": \($0)" } ?? "")
    }
}

extension Citation: Comparable {
    /// Orders by severity, and then by requirement number. The kit's general requirements come first, and unnumbered
    /// findings last. Any finding comes before a run that was not judged.
    package static func < (left: Citation, right: Citation) -> Bool {
        left.isNotJudged == right.isNotJudged ? left.rank < right.rank : right.isNotJudged
    }

    private var rank: (Severity, Int, Int, String, Int, String) {
        let pieces = requirement?.split(separator: ".") ?? []
        let part = String(pieces.first ?? "")
        // The 6.5840 track builds on Lab 2, so its requirements come later.
        let track = pieces.isEmpty ? 2 : LabName.isOnTrack(part) ? 1 : 0
        return (severity, track, LabName(label: part)?.number ?? 0, part, pieces.last.flatMap { Int($0) } ?? 0, kind)
    }
}
