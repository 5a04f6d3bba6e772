import Foundation
import XCTest

/// Text that users read avoids words that have a standard term, such as "picture" for timeline.
final class WordingTests: XCTestCase {
    private let refused = Pattern(
        #"(?i:\b(?:weathers?|succession|heirs?|reigns?|mend(?:s|ed|ing)?|hunt(?:s|ed|ing|ers?)?|yardsticks?|in vain"#
            + #"|told|hears?|heard|stands|right solutions?|pictures?|by hand|life|lives(?! in\b))\b)"#
            + #"|(?:^|[.?!] +|// |")Who "#)

    /// Text that goes into runs, so that changing it would change their digests.
    private let exemptions: [(path: String, text: String)] = [
        ("Tests/Lab3KVRaft/", "in vain"), ("Tests/Lab3KVRaft/", "never heard of"),
        ("Tests/Lab7Membership/", "in vain"),
        ("Sources/Lab2Raft/Grading/", "is to stand in vain"), ("Sources/Lab2Raft/Grading/", ", hears "),
        ("Sources/Kit/Simulator/SimulatedWorld/TraceKinds.swift", "stands still for"),
        ("Sources/Kit/Analysis/RunRecord/Text/Rewording.swift", "\""),
    ]

    private static let interpolation = #"\\\((?:[^()\n]|\((?:[^()\n]|\([^()\n]*\))*\))*\)"#
    /// The groups are the doc comment of a public declaration, any other comment, and a string literal.
    private let token = Pattern(
        #"((?:///.*\n *)++)(?=(?:@.*\s+)*(?:[a-z]+ )*(?:public|open) )|(//.*)"#
            + ##"|("{3}[\s\S]*?"{3}|#".*?"#|"(?:"## + WordingTests.interpolation + #"|\\.|[^"\\\n])*+")"#)
    /// Code, parameter names, link targets and interpolations, which may hold deprecated names.
    private let code = Pattern(#"```[\s\S]*?```|`[^`\n]*`|- \w+:|\]\([^)\s]*\)|"# + WordingTests.interpolation)

    /// The pieces of a file that users read.
    private func passages(of file: Document) -> [String] {
        // The keys of mutants are code, indented by four spaces.
        guard file.isSwift else { return [Pattern(#"(?m)^ {4}(?:Lab|MIT)\S+\.swift .*"#).removed(from: file.text)] }
        let isGrader = file.isGrader
        guard isGrader || !file.isIn("Tests/") else { return [] }
        let isSolution = file.isIn("Labs/") || file.path.contains("/Reference/")
        return token.matches(in: file.text).filter { match in
            let (comment, literal) = (match[2], match[3])
            if !comment.isEmpty { return isSolution || isGrader && comment.hasPrefix("///") }
            // A literal of one word is a key or a name.
            return literal.isEmpty || literal.contains(" ")
        }
        .map { $0[0] }
    }

    private func findings(in file: Document) -> [String] {
        let exempt = exemptions.filter { file.isIn($0.path) }.map(\.text)
        let checked = passages(of: file).filter { passage in
            !(passage.hasPrefix("\"") && exempt.contains { passage.contains($0) })
        }
        let text = checked.map { code.removed(from: $0) }.joined(separator: "\n")
        return refused.matches(in: text).map { "\(file.path): \($0[0])" }
    }

    func testUsersReadNoRefusedWord() {
        assertNone(Document.course.flatMap { findings(in: $0) })
    }

    func testARefusedWordIsFoundInAPage() {
        let page = Document("a.md", "The picture recommends `picture` and [this](Pictures/a.png).\nWho votes wins.")
        XCTAssertEqual(findings(in: page), ["a.md: picture", "a.md: Who "])
    }

    func testARefusedWordIsFoundWhereUsersReadSwift() {
        let text = """
            /// It hunts.
            public func a() { print("it was told \\(heard)", "mend") }  // The weather.
            /// The heir.
            func b() {}
            """
        func words(at path: String) -> [String] {
            findings(in: Document(path, text)).map { String($0.dropFirst(path.count + 2)) }
        }
        XCTAssertEqual(words(at: "Sources/Kit/A.swift"), ["hunts", "told"])
        XCTAssertEqual(words(at: "Tests/Lab2Raft/2A/A.swift"), ["hunts", "told", "heir"])
        XCTAssertEqual(words(at: "Labs/Lab2Raft/A.swift"), ["hunts", "told", "weather", "heir"])
        XCTAssertEqual(words(at: "Tests/Kit/Wire/A.swift"), [])
    }
}
