import Foundation

extension SurveyLine {
    /// The lines that the graders have written.
    package static func all(in data: Data) -> [SurveyLine] {
        data.split(separator: 0x0a).compactMap { try? JSONDecoder().decode(SurveyLine.self, from: $0) }
    }
}

extension [SurveyLine] {
    /// Returns a message, including a remedy, for each hidden test that cannot be scored as written.
    /// - Parameters:
    ///   - listed: the hidden tests that XCTest lists.
    ///   - sources: the text of their files.
    package func unscoredTests(among listed: [String], sources: [String]) -> [String] {
        let remedy: String = "Make it a method of a LabTestCase that always starts one scenario with points."
        var sentences: [String] = listed.compactMap { test in
            switch count(where: { $0.test == test }) {
            case 0: "\(test) cannot be scored, because it is skipped or starts no scenario. \(remedy)"
            case 1:
                TestName(test).overriddenPart.map {
                    "\(test) counts for \(TestName(test).coursePart), not \($0), because its folder's name decides. "
                        + "Move it, or rename its class."
                }
            default: "\(test) cannot be scored, because it starts several scenarios. Give each a test of its own."
            }
        }
        for source in sources.sorted() where source.contains("import Testing") {
            let code: String = source.replacing(/(?m)^\s*\/\/.*/, with: "")
            let names: [Substring] = code.matches(of: /(?s)@Test\b.*?func\s+(`[^`]+`|\w+)/).map(\.1)
            sentences += names.map { "\($0) cannot be scored, because it is a @Test function. \(remedy)" }
            if let owner = code.firstMatch(of: /(?s)(\w+)\s*:\s*LabTestCase.*#(?:expect|require)\(/)?.1 {
                sentences.append("#expect and #require cannot be scored. In \(owner), use XCTAssert and XCTUnwrap.")
            }
        }
        return sentences
    }
}
