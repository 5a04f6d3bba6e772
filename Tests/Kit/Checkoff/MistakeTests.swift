import Foundation
import XCTest

@testable import InstructorCommands

final class MistakeTests: XCTestCase {
    /// Replaces the part of a file between ‹ and ›.
    private func changed(_ marked: String, _ kind: String, _ text: String) -> String? {
        let parts = marked.split(omittingEmptySubsequences: false) { "‹›".contains($0) }.map(\.utf8.count)
        let edit = Mistake.Edit(function: "f", kind: kind, start: parts[0], end: parts[0] + parts[1], text: text)
        let lines = Mistake.lines(of: Data(marked.filter { !"‹›".contains($0) }.utf8))
        return Mistake(edit, in: "Raft.swift", lines: lines)?.applied(to: lines).joined(separator: "\n")
    }

    func testAnEditIsWrittenAsAPersonWouldWriteIt() {
        let cases = [
            ("// é\r\nif a ‹<› b {\r\n", "relational", "<=", "// é\r\nif a <= b {\r\n"),
            ("guard ‹a›, b else { return }", "condition", "true", "guard b else { return }"),
            ("if a, ‹b› {", "condition", "true", "if a {"),
            ("x()\nguard ‹a› else { return }\ny()", "condition", "true", "x()\ny()"),
            ("next = last + ‹1›", "off by one", "0", "next = last"),
            ("cut(at: ‹index›)", "off by one", "(index + 1)", "cut(at: index + 1)"),
            ("c = ‹min(a, b.last)›", "min/max", "(b.last)", "c = b.last"),
            ("x()\n    ‹save()›\r\n}", "statement removed", "_ = ()", "x()\n}"),
        ]
        for (marked, kind, text, expected) in cases { XCTAssertEqual(changed(marked, kind, text), expected) }
    }

    func testAnEditThatWouldGiveItselfAwayIsNotUsed() {
        let cases = [
            ("if ‹a› {", "condition", "true"), ("if ‹a› {", "negation", "!(a)"), ("n += ‹1›", "off by one", "0"),
            ("x()\n// Saves it.\n‹save()›\ny()", "statement removed", "_ = ()"),
            ("x()\n‹save()›  // Saves it.\ny()", "statement removed", "_ = ()"),
            ("} else {\n‹save()›\n}", "statement removed", "_ = ()"), ("x = ‹a\n&& b›", "logical", "a"),
            ("x()\n‹›y()", "early return", "return; "),
        ]
        for (marked, kind, text) in cases { XCTAssertNil(changed(marked, kind, text), marked) }
    }

    func testTheOrderFollowsTheWeightsAndDiffersBetweenStudents() {
        let orders = (0..<400).map { student in
            CheckoffDice(parts: ["\(student)"]).shuffled([1, 3], name: { "\($0)" }, weight: { Double($0) })
        }
        XCTAssertEqual(Double(orders.count { $0 == [3, 1] }), 300, accuracy: 30)
    }
}
