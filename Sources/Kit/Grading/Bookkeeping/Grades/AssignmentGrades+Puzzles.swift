import GradePolicy
import Grading

extension AssignmentGrades {
    /// A line for each submission whose saved solutions of puzzles earned nothing. `labs puzzles` saves only moves that
    /// work, so either the student played with another kit, or the file was edited.
    var unrepeatedMoves: [Notice] {
        guard assignment.parts == [TestName.puzzlePart] else { return [] }
        return records.compactMap { record in
            let lost: [Substring] = record.sheet.lines.filter { $0.verdict?.failure?.kind == TestResult.unrepeatedKind }
                .map { TestName($0.test.name).method }
            let students: [String] = (record.sheet.outcomes ?? []).map(\.student)
            guard !lost.isEmpty, !students.isEmpty else { return nil }
            return Notice(
                .check,
                "the moves of \(record.sheet.name) do not repeat, and earn nothing, in "
                    + "\(lost.joined(separator: ", ")). If they were saved with another kit, grade with that kit.",
                holding: .grades(Set(students)), confirmable: "moves of \(record.sheet.name) in \(lost)")
        }
    }
}
