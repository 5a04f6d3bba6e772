import GradePolicy
import Grading

/// Finds work that is graded with seeds that `--replay-commands` has shown to students.
extension GradesFolder {
    struct RevealedSeed: Codable, Hashable {
        let seed: UInt64
        /// The digest of the list that it is from, which identifies that list if its file is not here.
        let list: String
    }

    /// Notes the seeds on the stored sheets, because students still know them when those sheets are replaced.
    func rememberRevealedSeeds() {
        for assignment in storedAssignments {
            let seeds: [RevealedSeed] = allRecords(of: assignment).filter { $0.sheet.showsReplay == true }
                .flatMap { record in
                    record.sheet.failedLines.filter { !$0.test.isHidden }.compactMap(\.verdict?.seed)
                        .map { RevealedSeed(seed: $0, list: record.basis?.seeds ?? "") }
                }
            remember(seeds, of: assignment.key)
        }
    }

    func remember(_ seeds: [RevealedSeed], of key: String) {
        guard !seeds.isEmpty else { return }
        var all: [String: [RevealedSeed]] = state.revealed ?? [:]
        all[key] = Set(all[key, default: []] + seeds).sorted { ($0.seed, $0.list) < ($1.seed, $1.list) }
        state.revealed = all
    }

    /// - Parameter isPending: whether the tests have yet to run.
    func seedWarnings(about grades: AssignmentGrades, isPending: Bool) -> [Notice] {
        guard let revealed = state.revealed, grades.assignment.parts != [TestName.puzzlePart] else { return [] }
        let records: [GradeRecord] = isPending ? [] : grades.records
        let file: String = (try? grades.facts.paths["--seeds-file"]?.first?.resolved(from: path)) ?? "\(path)/seeds"
        let listed: [UInt64] = (try? SeedList.read(file, data: contents(of: file))) ?? []
        let seeds: Set<UInt64> = Set(listed.prefix(records.first?.sheet.seeds ?? .max))
        let lists: Set<String> = Set(records.compactMap(\.basis?.seeds))
        // A confirmation says nothing about work that comes in afterwards.
        let work: [String] = grades.listed.compactMap { $0.inputs[GradeRecord.Basis.submissionInput] }.sorted()
        return storedAssignments.filter { other in
            revealed[other.key]?.contains { seeds.contains($0.seed) || lists.contains($0.list) } == true
                && hasWork(grades, laterThan: other, isPending: isPending)
        }.map {
            Notice(
                .check,
                "\(grades.name) uses seeds that the sheets of \(name(of: $0)) have shown. If students saw those "
                    + "before they submitted, grade \(grades.name) with a new --seeds-file.", holding: .export,
                confirmable: "seeds of \($0.key) in \(grades.assignment.key), for \(work)")
        }
    }

    /// Whether some work may have been submitted after an assignment's sheets were written.
    private func hasWork(_ grades: AssignmentGrades, laterThan other: Assignment, isPending: Bool) -> Bool {
        let last: GradeList? = state.lists[other.key]
        guard other.key == grades.assignment.key else {
            if let deadline = last?.rules.policy.deadline, grades.rules.isDue(before: deadline) { return false }
            return isPending || lastChecked(other) < lastChecked(grades.assignment)
        }
        func sources(_ listed: [ListedGrade]) -> Set<[String]> {
            Set(
                listed.compactMap { own in own.inputs[GradeRecord.Basis.submissionInput].map { own.submissions + [$0] }
                })
        }
        return last.map { $0.doubtsSeeds == true || !sources(grades.listed).isSubset(of: sources($0.grades)) } ?? false
    }
}
