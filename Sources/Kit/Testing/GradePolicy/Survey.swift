/// One test's metadata. If `LAB_SURVEY` names a file, the graders write these lines to it instead of running tests.
package struct SurveyLine: Codable, Sendable {
    /// The environment variable that names the output file.
    package static let variable: String = "LAB_SURVEY"

    /// `Target.Class/method`.
    package let test: String
    /// The test's points, for each profile that has the test.
    package let points: [String: Int]
    package let isMITs: Bool
    /// The requirements that the test checks. Only the line of a lab's first test includes them.
    package let rubric: Rubric?
    /// The name of that rubric, such as `Lab2Raft`.
    package let lab: String
    /// The `#filePath` of the call that starts the test's scenario. That call may be in a helper which tests share.
    package let file: String?

    package init(test: String, points: [String: Int], isMITs: Bool, lab: String, rubric: Rubric?, file: String? = nil) {
        self.test = test
        self.points = points
        self.isMITs = isMITs
        self.lab = lab
        self.rubric = rubric
        self.file = file
    }
}

/// A bound that a run enforced. The graders append these to the file that `LAB_AUDIT` names.
package struct AuditLine: Codable, Hashable, Sendable {
    /// The environment variable that names the output file.
    package static let variable: String = "LAB_AUDIT"

    /// `Target.Class/method`.
    package let test: String
    /// The bound as the requirement's text must state it, such as `30 RPCs`.
    package let bound: String
    /// The requirement that a failure cites if a run exceeds the bound.
    package let citation: Citation

    package init(test: String, bound: String, citation: Citation) {
        self.test = test
        self.bound = bound
        self.citation = citation
    }
}
