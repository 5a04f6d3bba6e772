import XCTest

@testable import Weaving

final class SwiftOutlineTests: XCTestCase {
    private func declarations(_ source: String) throws -> [SwiftDeclaration] {
        try XCTUnwrap(SwiftOutline(SwiftToken.all(in: source))).flattened
    }

    func testWordsAreFoundInInterpolationsButNotInStringsOrComments() throws {
        let source = ##"log("a } \(b("c")) \" d", #"e \(f) \#(g)"#)  /* h /* i */ */ j // k"##
        let tokens = try XCTUnwrap(SwiftToken.all(in: source))
        XCTAssertEqual(tokens.filter(\.isWord).map(\.text), ["log", "b", "g", "j"])
        XCTAssertEqual(tokens.dropLast().source, ##"log("a } \(b("c")) \" d", #"e \(f) \#(g)"#)"##)
    }

    func testMalformedSourceIsRejected() {
        for source in ["func f() {", "}", "let a = \"b", "/* a", "#if A\nlet a = 1\n#endif", "let a = 1; let b = 2"] {
            XCTAssertNil(SwiftOutline(SwiftToken.all(in: source)), source)
        }
    }

    func testMembersAreClassifiedAsStoredComputedOrPrivate() throws {
        let all = try declarations(
            """
            struct Table<Key: Hashable>: Codable, Sendable where Key: Codable {
                private(set) var count = 0
                private var last: Key? { didSet { count += 1 } }
                static let limit = 3
                var isEmpty: Bool { count == 0 }
                var size: Int { get { 1 } set {} }
                @discardableResult
                func f(_ g: () -> Int = { 1 }) -> Int { g() }
            }
            """)
        XCTAssertEqual(all[0].conformances, ["Codable", "Sendable"])
        XCTAssertEqual(all.filter(\.isStored).map(\.name), ["count", "last"])
        XCTAssertEqual(all.filter(\.hasStatements).map(\.name), ["isEmpty", "f"])
        XCTAssertEqual(all.filter { $0.privateModifier != nil }.map(\.name), ["last"])
    }

    func testImplicitReturnsAreMadeExplicit() throws {
        let expected = [
            "func f() {}": "return",
            "func f(g: () -> Int) { g() }": "g()\nreturn",
            "var a: Int { b\n.c { return 1 } }": "return b\n.c { return 1 }",
            "var a: Int { if b { 1 } else { 2 } }": "return if b { 1 } else { 2 }",
            "var a: Int { if b { return 1 } else { return 2 } }": "if b { return 1 } else { return 2 }",
            "func f() -> Int { g()\nreturn 1 }": "g()\nreturn 1",
        ]
        for (source, statements) in expected { XCTAssertEqual(try declarations(source)[0].statements, statements) }
    }
}
