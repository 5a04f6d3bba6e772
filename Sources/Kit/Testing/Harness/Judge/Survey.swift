import Foundation

/// Reports to `labs` what the tests are worth (`LAB_SURVEY`) and which bounds they enforce (`LAB_AUDIT`).
enum Survey {
    /// The labs whose rubric has been written. Only the thread that runs the tests uses it.
    nonisolated(unsafe) private static var described: Set<String> = []

    /// Writes what a test is worth in each profile.
    static func describe(_ test: String, in file: String, declared points: Int, rubric: Rubric, to path: String) {
        let name = TestName(test)
        let worth: [(String, Int)] = Profile.allCases.compactMap { profile in
            rubric.points(of: name, declared: points, in: profile).map { (profile.rawValue, $0) }
        }
        append(
            SurveyLine(
                test: test, points: Dictionary(uniqueKeysWithValues: worth), isMITs: rubric.isMITs(name),
                lab: rubric.lab, rubric: described.insert(rubric.lab).inserted ? rubric : nil, file: file), to: path)
    }

    /// Writes the bounds that a run has enforced.
    static func audit(_ bounds: Set<Findings.Bound>, judge: Judge, to path: String) {
        for bound in bounds {
            let citation = judge.cite(LabFailure(bound.kind, message: "").citing(bound.requirement)).citation
            append(AuditLine(test: judge.name, bound: bound.text, citation: citation), to: path)
        }
    }

    private static func append(_ line: some Encodable, to path: String) {
        LabEnvironment.demand { try ResultsFile.append(JSONEncoder().encode(line) + Data("\n".utf8), to: path) }
    }
}
