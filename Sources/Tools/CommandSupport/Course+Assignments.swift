import CourseFile
import GradePolicy

/// What packing and grading must agree on.
extension Course {
    /// Normalises the names on a command line, so that `puzzles` is accepted in any letter case.
    package static func parts(named words: [String]) -> [String] {
        words.map { $0.lowercased() == TestName.puzzlePart.lowercased() ? TestName.puzzlePart : $0 }
    }

    /// The forms that an assignment takes.
    /// - Parameter parts: its labs and parts; empty for all of the course.
    package func forms(for parts: [String]) -> [Form] {
        let names: [String] = parts.isEmpty ? labs ?? TestedProgram.labs : parts
        let able: [Form] = forms.filter { names.contains(where: $0.canSolve) }
        return able.isEmpty ? [.swift] : able
    }

    /// Whether a lab earns points in this course.
    package func grades(_ lab: CourseLab) -> Bool {
        (labs?.contains { $0.hasPrefix(lab.number) } ?? !LabName.isOnRequest(lab.name))
            && (!lab.isWarmUp || testPoints.keys.contains { $0.hasPrefix(lab.number) })
    }
}
