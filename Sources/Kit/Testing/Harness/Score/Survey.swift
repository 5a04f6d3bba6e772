/// Reports to `labs` what the tests are worth (`LAB_SURVEY`).
enum Survey {
    /// The labs whose rubric has been written. Only the thread that runs the tests uses it.
    nonisolated(unsafe) private static var described: Set<String> = []

    /// Writes what a test is worth in each profile.
    static func describe(_ test: DeclaredTest, to path: String) {
        GradedTest.prepare()
        let name = TestName(test.name)
        let rubric: Rubric = test.rubric
        let worth: [(String, Int)] = Profile.allCases.compactMap { profile in
            rubric.points(of: name, declared: test.declaredPoints, in: profile).map { (profile.rawValue, $0) }
        }
        let line = SurveyLine(
            test: test.name, points: Dictionary(uniqueKeysWithValues: worth), isMITs: rubric.isMITs(name),
            lab: rubric.lab, rubric: described.insert(rubric.lab).inserted ? rubric : nil, file: test.source.file)
        LabEnvironment.demand { try ResultsFile.append(json: line, to: path) }
    }
}
