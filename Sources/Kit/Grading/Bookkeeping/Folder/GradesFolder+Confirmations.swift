import CourseFile
import GradePolicy
import Grading

/// Codes with which the instructor has accepted doubts.
struct Confirmations {
    /// Learns which codes have been asked for.
    let folder: GradesFolder
    let codes: Set<String>

    /// The lines that need action, without those that these codes accept.
    func unsettled(_ lines: [Notice]) -> [Notice] {
        folder.askedCodes.formUnion(lines.compactMap(\.doubt?.code))
        return lines.filter { $0.doubt != nil && $0.doubt?.code.map(codes.contains) != true }
    }
}

/// Keeps the doubts that the instructor has accepted with `--confirm`.
extension GradesFolder {
    /// The codes of this command and of earlier ones. They are shared, because one doubt can concern every assignment.
    func confirmations(with options: ClassOptions) -> Confirmations {
        Confirmations(folder: self, codes: options.confirmedCodes.union(storedCodes))
    }

    /// Only this command's codes, for a doubt whose cause may happen again by mistake.
    func confirmations(of options: ClassOptions) -> Confirmations {
        Confirmations(folder: self, codes: options.confirmedCodes)
    }

    private var storedCodes: [String] { facts.values.flatMap { $0.confirmed ?? [] } }

    /// Stops a command before it grades a class with doubtful hidden tests.
    /// - Throws: `Problem` unless the instructor has confirmed each of the sentences.
    package func checkHiddenTests(_ sentences: [String], options: ClassOptions) throws {
        let doubts: [Notice] = sentences.map(Notice.init(aboutHiddenTests:))
        try Problem.check(confirmations(with: options).unsettled(doubts).map(\.line))
    }

    /// Stores the codes that a doubt has asked for, and reports the others. Call it when all doubts are known.
    func storeCodes(of options: ClassOptions, in chosen: [Assignment]) {
        let unknown: Set<String> = options.confirmedCodes.subtracting(askedCodes).subtracting(storedCodes)
        for code in unknown.sorted() {
            notices.add(
                .unused,
                "--confirm \(code) settles nothing, because no doubt has that code. A code changes with the facts, "
                    + "so copy it from the latest output.")
        }
        for code in options.confirmedCodes.subtracting(unknown) {
            for assignment in chosen { store(code, in: assignment.key) }
        }
    }

    /// - Throws: `Problem` if a value is neither a code nor the name of a hidden test that is in doubt.
    func storeConfirmedTests(of options: ClassOptions, in chosen: [Assignment]) throws {
        for test in options.confirmed where !Doubt.isCode(test) {
            for (key, fault) in try faults(of: test, in: chosen, of: options.course) { store(fault.key, in: key) }
        }
    }

    private func store(_ confirmation: String, in key: String) {
        let earlier: [String] = facts[key]?.confirmed ?? []
        facts[key]?.confirmed = Set(earlier + [confirmation]).sorted()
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
