import GradePolicy
import Grading

/// The parts that one `labs grade --class` grades together. They have one deadline and one column in the gradebook.
package struct Assignment: Equatable, Sendable {
    /// Such as `Lab2A`; `Lab2` for several parts of it; or `Labs`.
    package let title: String
    /// Sorted by name.
    package let parts: [String]

    /// - Parameters:
    ///   - parts: those whose tests run.
    ///   - named: the labs and parts on the command line, which give the title. By default, the parts do.
    package init(parts: some Sequence<String>, named: [String]? = nil) {
        let all = Set(parts).sorted()
        // Hidden tests that belong to no lab must not change the key when they are added or removed.
        let ofLabs = all.filter { LabName.lab(of: $0) != nil }
        self.parts = ofLabs.isEmpty ? all : ofLabs
        let names = named ?? self.parts
        let labs = Set(names.map { LabName.lab(of: $0) ?? $0 })
        title = names.count == 1 ? names[0] : labs.count == 1 ? labs.joined() : "Labs"
    }

    /// The assignment of some tests. Hidden tests that name a part which does not exist do not change it.
    package init(of tests: [Exam.Test], named: [String]?) {
        let visible = tests.filter { !$0.isHidden }
        self.init(parts: (visible.isEmpty ? tests : visible).map(\.part), named: named)
    }

    /// The sections of the course file that set its deadline: its own, or else that of the lab with all its parts.
    var sections: [String] {
        let labs = Set(parts.compactMap(LabName.lab))
        return [key, title] + (labs.count == 1 ? labs : [])
    }

    /// Identifies it among the assignments of a folder.
    package var key: String { parts.joined(separator: "+") }

    /// Whether this name, from a course file or an adjustment, refers to the assignment.
    package func isCalled(_ name: String) -> Bool { name == title || name == key }

    /// Whether a lab or part, such as `Lab2`, has a part in common with it.
    package func overlaps(_ name: String) -> Bool { parts.contains { LabName.part($0, isIn: name) } }
}

/// A mistake in one of the instructor's files, or a folder of grades that cannot be used.
package struct ClassProblem: Error {
    package let sentence: String

    /// Reports all mistakes at once, if there are any.
    static func check(_ mistakes: [String]) throws {
        guard !mistakes.isEmpty else { return }
        let more = mistakes.count > 20 ? ["and \(mistakes.count - 20) more"] : []
        throw ClassProblem(sentence: (mistakes.prefix(20).map(\.capped) + more).joined(separator: "\n"))
    }
}
