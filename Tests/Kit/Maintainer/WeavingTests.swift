import XCTest

@testable import Weaving

final class WeavingTests: XCTestCase {
    private static let path = "Lab/Server.swift"
    private static let source = """
        enum Timing {
            static let pause = 10
        }
        struct Saved: Codable {
            var term = 0
            var vote = 0
        }
        struct Progress {
            var next = 1
        }
        actor Server {
            private var count = 0
            init() {}
            func wait() -> Int { Timing.pause }
            func run() async { await other.step() }
            nonisolated func idle() async { await nap() }
        }
        """
    private let base = WeavingBase(
        commonTo: [[path: source]], interfaces: ["protocol Peer {\nfunc inspect() -> Int\n}"])

    private func bug(_ number: Int = 1, _ edits: (old: String, new: String)...) throws -> WovenBug {
        let text = edits.reduce(Self.source) { $0.replacing($1.old, with: $1.new) }
        return try WovenBug(number: number, texts: [Self.path: text], base: base)
    }

    /// Weaves the bugs into one source file, and returns it on one line without the markers.
    private func woven(_ bugs: WovenBug...) -> String {
        WovenSolution(bugs, in: base).texts[Self.path, default: ""].split(separator: "\n")
            .filter { !$0.hasPrefix("//") }.flatMap { $0.split(separator: " ") }.joined(separator: " ")
    }

    private func assert(_ text: String, contains part: String, line: UInt = #line) {
        XCTAssertTrue(text.contains(part), text, line: line)
    }

    func testWeavingTurnsEachChangedFunctionBodyIntoBranch() throws {
        assert(
            woven(try bug(1, ("{ Timing.pause }", "{ 1 }")), try bug(2, ("{ Timing.pause }", "{ 2 }"))),
            contains: "func wait() -> Int { guard !isSelected(bug: 1) else { return 1 } "
                + "guard !isSelected(bug: 2) else { return 2 } do { return Timing.pause } }")
    }

    func testWeavingCopiesChangedConstantAndBranchesWhereItIsUsed() throws {
        let text = woven(try bug(7, ("pause = 10", "pause = 99")))
        assert(text, contains: "static let pause = 10 static let pause_bug7 = 99 }")
        assert(text, contains: "(bug: 7) else { return Timing.pause_bug7 } do { return Timing.pause }")
    }

    func testBugsMayAddPropertiesOfTheSameName() throws {
        let edit = ("var next = 1", "var next = 1\nprivate var last = 0")
        assert(woven(try bug(1, edit), try bug(2, edit)), contains: "= 1 var last_bug1 = 0 var last_bug2 = 0 }")
    }

    func testRenamingPrivateMemberDoesNotAffectOtherTypes() throws {
        let text = woven(try bug(1, ("other.step() }", "step() }\nprivate func step() async { await other.step() }")))
        assert(text, contains: "private func step_bug1() async { await other.step() }")
        assert(text, contains: "await step_bug1() return")
    }

    func testOnlyBranchesOfIsolatedAsyncFunctionsBeginWithAHop() throws {
        let text = woven(try bug(1, ("other.step()", "a()"), ("nap()", "b()")))
        assert(text, contains: "else { await enterBranch() await a() return } do { await enterBranch() await other")
        assert(text, contains: "else { await b() return } do { await nap() return }")
    }

    func testWeavingRejectsEditsThatAffectOtherBugs() {
        let edits = [
            ("var term = 0", "var term = 0\nvar extra = 0"),
            ("var term = 0\n    var vote = 0", "var vote = 0\nvar term = 0"),
            ("var term = 0", "var term = 0\nprivate enum CodingKeys: CodingKey { case term }"),
            ("var term = 0", "var term = 0\nfunc encode(to encoder: any Encoder) throws {}"),
            ("struct Progress {", "struct Progress: Hashable {"),
            ("init() {}", "init() {}\nfunc inspect() -> Int { 1 }"),
            ("init() {}", "init() {}\nlet id: Int"),
            ("init() {}", "init() {}\nlet task = Task { }"),
            ("init() {}", "init(id: Int = 0) {}"),
            ("actor Server", "struct Ping: RPC {}\nactor Server"),
            ("actor Server", "extension Progress: Codable {}\nactor Server"),
            ("init() {}", "init() {"),
        ]
        for edit in edits { XCTAssertThrowsError(try bug(1, edit), edit.1) }
        XCTAssertThrowsError(try WovenBug(number: 1, texts: [Self.path: Self.source, "Lab/New.swift": ""], base: base))
    }

    func testCompilerErrorsAreAttributedToBugVariants() throws {
        let bugs = [
            try bug(1, ("{ Timing.pause }", "{ first }")), try bug(2, ("{ Timing.pause }", "{ second }")),
            try bug(3, ("nap()", "third()")), try bug(4),
        ]
        let solution = WovenSolution(bugs, in: base)
        func culprits(at code: String) throws -> Set<Int> {
            let lines = solution.texts[Self.path, default: ""].split(separator: "\n", omittingEmptySubsequences: false)
            let line = try XCTUnwrap(lines.firstIndex { $0.contains(code) }) + 1
            return solution.culprits(in: [
                "/kit/\(Self.path):\(line):3: error: no", "/kit/\(Self.path):1:1: note: a: b",
            ])
        }
        XCTAssertEqual(try culprits(at: "second"), [2])
        XCTAssertEqual(try culprits(at: "return Timing.pause"), [1, 2])
        XCTAssertEqual(try culprits(at: "other.step"), [1, 2, 3])
        XCTAssertEqual(solution.culprits(in: ["error: link command failed"]), [1, 2, 3, 4])
    }

    func testWeavingBaseUsesMostCommonVersionOfEachFile() {
        let solutions = [["a": "1", "b": "x"], ["a": "2", "b": "y"], ["a": "1", "b": "y", "c": ""]]
        XCTAssertEqual(WeavingBase(commonTo: solutions, interfaces: []).texts, ["a": "1", "b": "y"])
    }
}
