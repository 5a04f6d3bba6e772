/// What the graders say about one test when `LAB_SURVEY` names a file. They then run nothing.
package struct SurveyLine: Codable, Sendable {
    /// The variable that asks for these lines.
    package static let variable: String = "LAB_SURVEY"

    /// `Target.Class/method`.
    package let test: String
    /// What it is worth, by the label of each profile that has it. A name alone stands for the newest version.
    package let points: [String: Int]
    package let isMITs: Bool
    /// The requirements that it is held to. Only the first test of a lab has them.
    package let rubric: Rubric?
    /// The name of that rubric, such as `Lab2Raft`.
    package let lab: String

    package init(test: String, points: [String: Int], isMITs: Bool, lab: String, rubric: Rubric?) {
        (self.test, self.points, self.isMITs, self.lab, self.rubric) = (test, points, isMITs, lab, rubric)
    }

    /// What it is worth in a course; nil if the course or the profile does not have it.
    package func points(in course: Course, profile: Profile) -> Int? {
        course.points(of: TestName(test), usually: points[profile.label])
    }
}

/// A bound that a run enforced. The graders append these to the file that `LAB_AUDIT` names.
package struct AuditLine: Codable, Hashable, Sendable {
    /// The variable that asks for these lines.
    package static let variable: String = "LAB_AUDIT"

    /// `Target.Class/method`.
    package let test: String
    /// As a requirement must state it, such as `30 RPCs`.
    package let bound: String
    /// What a run that exceeds it would cite.
    package let citation: Citation

    package init(test: String, bound: String, citation: Citation) {
        (self.test, self.bound, self.citation) = (test, bound, citation)
    }
}
