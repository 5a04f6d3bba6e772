import Foundation
import XCTest

@testable import Bookkeeping
@testable import Grading

/// How the export rewrites Swift syntax that JPlag's grammar rejects.
final class JPlagTests: FolderTestCase {
    private func rewritten(_ source: String) -> String {
        String(decoding: JPlagSource.rewrite(Data(source.utf8)), as: UTF8.self)
    }

    private func check(_ pairs: KeyValuePairs<String, String>, line: UInt = #line) {
        for (source, expected) in pairs { XCTAssertEqual(rewritten(source), expected, line: line) }
    }

    func testTheSkeletonAndTheSubmissionsAreBothRewritten() throws {
        try put("Labs/Lab2Raft/Raft.swift", "actor Raft {}\n")
        try put("ann/Lab2Raft/Raft.swift", "actor Raft { func run() async {} }\n")
        let export = try JPlagExport("\(folder)/out", labs: ["Lab2Raft"], skeleton: "\(folder)/Labs")
        XCTAssert(try export.add(read("ann"), named: "ann"))
        let written = try ["skeleton", "submissions/ann"].map {
            try String(contentsOfFile: "\(folder)/out/\($0)/Lab2Raft/Raft.swift", encoding: .utf8)
        }
        XCTAssertEqual(written, ["class Raft {}\n", "class Raft { func run() {} }\n"])
    }

    func testRewriteRemovesConcurrencyAndEffectKeywords() {
        check([
            "public actor Raft: RaftPeer {}": "public class Raft: RaftPeer {}",
            "nonisolated func f() async throws(Failure) -> Int": "func f() -> Int",
            "nonisolated(unsafe) var x: Int { get async throws }": "var x: Int { get }",
            "for try await x in xs { n += try? await f(x) }": "for x in xs { n += f(x) }",
            "async let x = f()": "let x = f()",
            "Task { @Sendable in f() }": "Task { f() }",
            "Task { [weak self, peers] in f() }": "Task { f() }",
            "f { [peers] reply in g() }": "f { reply in g() }",
        ])
    }

    func testDeclarationsAreRewrittenToOlderSyntax() {
        check([
            "package func f(_ x: sending some P) -> (any Q)?": "func f(_ x: P) -> (Q)?",
            "package(set) var x = 0": "internal(set) var x = 0",
            "struct S: ~Copyable {}": "struct S: Copyable {}",
            "protocol P<A> { associatedtype A: Codable & Sendable }": "protocol P { associatedtype A: Codable }",
            "extension [[Int]] {}": "extension Array {}",
            "internal import Wire": "import Wire",
        ])
    }

    func testStatementsAndExpressionsAreRewrittenToOlderSyntax() {
        check([
            "if let a, var b { }": "if let a = a, var b = b { }",
            "guard let self else { }": "guard let self = self else { }",
            "let x = if a { 1 } else { 2 }": "let x = nil; if a { 1 } else { 2 }",
            "return try switch a { }": "return nil; switch a { }",
            "for case .done(let x)? in xs { }": "for case .done(let x) in xs { }",
            "#expect(a, b,)": "expect(a, b)",
            "if #available(macOS 13, *) { }": "if true { }",
            "f(repeat: x.continue, if: xs.map(\\.0))": "f(repeat_: x.continue_, if_: xs.map(\\._0))",
        ])
    }

    func testRewriteKeepsKeywordLikeIdentifiersAndOlderSyntax() {
        let source = """
            for actor in actors { actor.run(some, any: package, await: x.async) }
            var some = all & mask
            if some == 0 { copy(some) } else if let x = y { [1, 2].forEach(f) }
            switch x { case .a(let a, let b, let c): [a] as Set }
            let last = some
            print(last)
            """
        XCTAssertEqual(rewritten(source), source)
    }

    func testRewriteIgnoresKeywordsInCommentsAndStrings() {
        let source = "// actor A \"\n/* await /* try */ actor B */ f(\"actor C // await\", \"/*\")\n"
        XCTAssertEqual(rewritten(source + "actor D {}"), source + "class D {}")
        check([
            #"f("a\"", try x)"#: #"f("a''", x)"#,
            #"f("\(d[")"] /* " */) try ", try x)"#: #"f("'(d[')'] /* ' */) try ", x)"#,
            ##"f(#"a" try \("#, try x)"##: #"f("a' try '(", x)"#,
            "f(\"\"\"\n\" try x\n\"\"\", try x)": "f(\"\"\"\n' try x\n\"\"\", x)",
        ])
    }

    func testRewritePreservesLineNumbers() {
        check([
            "@available(\n*, message: \"\"\"\n\"\"\")\nfunc f()": "\n\n\nfunc f()",
            "#if compiler(>=6.0)\nf()\n#else\ng()\n#endif\n": "\nf()\n\ng()\n\n",
            "let x = try\r\n  await f(a,\r\n)\r\n": "let x = \r\n  f(a\r\n)\r\n",
        ])
    }

    func testRewritePreservesLineCountOfMalformedInput() {
        check(["f(\"open\nactor A {}": "f(\"open\"\nclass A {}", "/* actor A": "/* actor A", "": ""])
        XCTAssertEqual(JPlagSource.rewrite(Data([0xFF] + " try x".utf8)), Data("\u{FFFD} x".utf8))
        for piece in ["\"\\(", "#", "{[", ")", "@a(", "\\", "\"\"\"", "try ", "if let ", "extension [", "#if "] {
            let text = rewritten("\n" + String(repeating: piece, count: 5000) + "\n" + piece)
            XCTAssertEqual(text.utf8.count { $0 == UInt8(ascii: "\n") }, 2, piece)
        }
    }
}
