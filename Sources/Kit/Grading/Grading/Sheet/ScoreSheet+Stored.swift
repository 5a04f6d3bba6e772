import GradePolicy

extension ScoreSheet {
    /// Whether a kit before 2.0 made it. Those kits had several versions of the tests.
    package var isFromBeforeVersion2: Bool { storedProfile.version != nil }

    /// Gives the tests of a stored sheet today's names, by which the course file finds them.
    package mutating func renameTests() {
        lines = lines.map { line in
            var test: Exam.Test = line.test
            test.name = TestName.current(test.name)
            return Line(test: test, verdict: line.verdict, scoring: line.scoring)
        }
        descriptions = descriptions?.withCurrentTestNames
    }
}

extension Dictionary where Key == String {
    /// The same values, by today's names of their tests.
    package var withCurrentTestNames: Self { Self(map { (TestName.current($0.key), $0.value) }) { first, _ in first } }
}

extension StoredProfile: Codable {
    /// - Throws: `Problem` for an unknown label, because the profile decides the score. Its text follows a file's name.
    package init(from decoder: any Decoder) throws {
        let label: String = try decoder.singleValueContainer().decode(String.self)
        guard let known = StoredProfile(label) else {
            throw Problem("was graded with \(label.capped), which this kit does not have. Update the kit.")
        }
        self = known
    }

    package func encode(to encoder: any Encoder) throws { try label.encode(to: encoder) }
}
