import GradePolicy
import Grading

/// The parts that one `labs grade --class` grades together. They have one deadline and one column in the gradebook.
package struct Assignment: Equatable, Sendable {
    /// Such as `Lab2A`; `Lab2` for several parts of it; or `Labs`.
    package let title: String
    /// Sorted by name.
    package let parts: [String]

    /// - Parameters:
    ///   - parts: the lab parts whose tests run.
    ///   - named: the labs and parts on the command line, from which the title is derived; nil to derive it from
    ///     `parts`.
    package init(parts: some Sequence<String>, named: [String]? = nil) {
        let all = Set(parts).sorted()
        // Hidden tests that belong to no lab must not change the key when they are added or removed.
        let ofLabs = all.filter { LabName.lab(of: $0) != nil }
        self.parts = ofLabs.isEmpty ? all : ofLabs
        let names = named ?? self.parts
        let labs = Set(names.map { LabName.lab(of: $0) ?? $0 })
        title = names.count == 1 ? names[0] : labs.count == 1 ? labs.joined() : "Labs"
    }

    /// Creates the assignment that covers these tests, ignoring hidden tests that name a nonexistent part.
    package init(of tests: [Exam.Test], named: [String]?) {
        let visible = tests.filter { !$0.isHidden }
        self.init(parts: (visible.isEmpty ? tests : visible).map(\.part), named: named)
    }

    /// The course file sections that may set the deadline, in order of precedence: the assignment's own, then its lab's
    /// if all parts belong to one lab.
    var sections: [String] {
        let labs = Set(parts.compactMap(LabName.lab))
        return [key, title] + (labs.count == 1 ? labs : [])
    }

    /// Uniquely identifies the assignment within a grades folder.
    package var key: String { parts.joined(separator: "+") }

    /// Whether this name, from a course file or an adjustment, refers to the assignment.
    package func isCalled(_ name: String) -> Bool { name == title || name == key }

    /// Whether a lab or part, such as `Lab2`, has a part in common with this assignment.
    package func overlaps(_ name: String) -> Bool { parts.contains { LabName.part($0, isIn: name) } }

    /// The parts that this assignment and a different one both grade.
    func parts(sharedWith other: Assignment) -> [String] { key == other.key ? [] : parts.filter(other.parts.contains) }

    /// Whether this is `other` with some parts added, or with some dropped.
    func isVariant(of other: Assignment) -> Bool {
        title == other.title && parts(sharedWith: other).count == max(1, min(parts.count, other.parts.count))
    }
}

extension Problem {
    /// Reports all mistakes at once, if there are any.
    static func check(_ mistakes: [String]) throws {
        guard !mistakes.isEmpty else { return }
        let more = mistakes.count > 20 ? ["and \(mistakes.count - 20) more"] : []
        throw Problem((mistakes.prefix(20).map(\.capped) + more).joined(separator: "\n"))
    }
}
