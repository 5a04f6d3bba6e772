import GradePolicy

extension Course {
    /// A line below `[hidden points]` about a test, or a folder of tests, that the command cannot see.
    package struct AbsentTest: Equatable, Sendable {
        /// As the course file spells it.
        package let name: String
        /// Nil if the line names no part.
        let part: String?
        let method: String
        /// Nil if the test is off.
        let points: Int?

        /// The keys of the tests that the line may mean. An exact spelling wins over one in another letter case.
        package func keys(among tests: [TestName]) -> Set<String> {
            let similar: [TestName] = tests.filter {
                $0.method.lowercased() == method.lowercased() && part ?? $0.coursePart == $0.coursePart
            }
            let exact: [TestName] = similar.filter { $0.method == method }
            return Set((exact.isEmpty ? similar : exact).map(\.key))
        }

        /// Whether the line may mean the test with this key, or this folder of tests.
        package func means(_ key: String) -> Bool {
            let pieces: [Substring] = key.split(separator: "/")
            guard pieces.count == 2 else { return key == TestName.target(ofFolder: name) }
            return pieces[1].lowercased() == method.lowercased() && part ?? String(pieces[0]) == pieces[0]
        }

        /// False if the line names a lab or part that is none of these.
        package func mayBelong(to parts: [String]) -> Bool {
            guard let own = LabName(startOf: part ?? name)?.description else { return true }
            return parts.contains { LabName.part($0, isIn: own) }
        }

        /// The folder of hidden tests that the line scales, if any of these tests lies in it.
        package func folder(among tests: [TestName]) -> String? {
            let target: String = TestName.target(ofFolder: name)
            return points != nil && tests.contains { $0.coursePart == target } ? target : nil
        }
    }

    /// The course as it reads when these tests are available. Stored grades supply their names.
    package func resolvingAbsentTests(among tests: [TestName]) -> Course {
        var course: Course = self
        for line in absentTests {
            let keys: Set<String> = line.keys(among: tests)
            if let folder = line.folder(among: tests) {
                course.partPoints[folder] = line.points
            } else if keys.count == 1, let key = keys.first {
                if let points = line.points { course.testPoints[key] = points } else { course.testsOff.insert(key) }
            }
        }
        return course
    }

    /// Returns a warning for each group of hidden tests whose points count towards no part of the course.
    /// - Parameter labs: the labs and parts that are being graded: empty for all, and nil for none.
    package func unusedHiddenTests(in catalogue: TestCatalogue, grading labs: [String]? = nil) -> [String] {
        unusedGroups(in: catalogue, grading: labs).map(\.sentence)
    }

    /// Those of `unusedHiddenTests` that may be meant for the labs that are being graded.
    package func skippedHiddenTests(in catalogue: TestCatalogue, grading labs: [String]) -> [String] {
        let graded: [String] = labs.compactMap(LabName.lab)
        return unusedGroups(in: catalogue, grading: labs).filter { part, _ in
            !graded.isEmpty && !catalogue.parts.contains(part) && LabName.lab(of: part).map(graded.contains) != false
        }.map(\.sentence)
    }

    private func unusedGroups(in catalogue: TestCatalogue, grading labs: [String]?) -> [(
        part: String, sentence: String
    )] {
        let hidden = Dictionary(grouping: catalogue.hiddenTests(), by: \.part)
        return hidden.sorted { $0.key < $1.key }.compactMap { part, tests in
            let isPart = catalogue.parts.contains(part)
            let names = tests.map(\.method).joined(separator: ", ")
            guard includes(part: part) else {
                let owner: String = LabName.lab(of: part).flatMap { isPart ? nil : $0 } ?? part
                return (part, "\(owner) is not in this course, so these hidden tests are never graded: \(names)")
            }
            guard !isPart, labs?.isEmpty != true, labs?.contains(where: part.hasPrefix) != true else { return nil }
            let request = LabName.lab(of: part).map { "all of \($0)" } ?? "all labs"
            let sentence: String =
                "these hidden tests belong to no part, so they count only when you grade \(request) at once: "
                + "\(names). Begin the name of their folder or class with a part."
            return (part, sentence)
        }
    }
}
