import CourseFile
import GradePolicy
import Grading

/// Keeps the doubts that the instructor has accepted with `--confirm`.
extension GradesFolder {
    /// The codes of this command and of earlier ones. They are shared, because one doubt can concern every assignment.
    func confirmed(with options: ClassOptions) -> Set<String> {
        options.confirmedCodes.union(facts.values.flatMap { $0.confirmed ?? [] })
    }

    /// Stops a command before it grades a class with doubtful hidden tests.
    /// - Throws: `Problem` unless the instructor has confirmed each of the sentences.
    package func checkHiddenTests(_ sentences: [String], options: ClassOptions) throws {
        let doubts: [Notice] = sentences.map(Notice.init(aboutHiddenTests:))
        try Problem.check(doubts.doubts(besides: confirmed(with: options)).map(\.line))
    }

    /// - Throws: `Problem` if a value is neither a code nor the name of a hidden test that is in doubt.
    func storeConfirmations(of options: ClassOptions, in chosen: [Assignment]) throws {
        var new: [(key: String, value: String)] = chosen.flatMap { own in options.confirmedCodes.map { (own.key, $0) } }
        for test in options.confirmed where !Doubt.isCode(test) {
            new += try faults(of: test, in: chosen, of: options.course).map { ($0.key, $0.fault.key) }
        }
        for (key, value) in new {
            let earlier: [String] = facts[key]?.confirmed ?? []
            facts[key]?.confirmed = Set(earlier + [value]).sorted()
        }
    }

    private func faults(of test: String, in chosen: [Assignment], of course: Course) throws
        -> [(key: String, fault: HiddenTestFault)]
    {
        let faults: [(key: String, fault: HiddenTestFault)] = chosen.flatMap { assignment in
            // The course may have given a test its points since it ran.
            let rules = CourseRules(course, for: assignment, records: records(of: assignment), cap: nil, last: nil)
            return HiddenTestFault.all(in: records(of: assignment).map(rules.sheet)).map { (assignment.key, $0) }
        }
        let named = faults.filter { $1.name == test || TestName($1.test.name).method == test }
        guard !named.isEmpty else {
            let names: String = faults.map(\.fault.name).joined(separator: " or ")
            throw Problem(
                "--confirm \(test) is neither a code nor a hidden test that is in doubt. "
                    + (names.isEmpty ? "Copy the code from the line that asks for it." : "Name \(names)."))
        }
        return named
    }
}

extension Notice {
    init(aboutHiddenTests sentence: String) { self.init(.check, sentence, holding: .export, confirmable: sentence) }
}
