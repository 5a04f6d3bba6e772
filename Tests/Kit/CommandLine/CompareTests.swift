import Foundation
import GradePolicy
import RunRecord
import Weaving
import XCTest

@testable import StudentCommands

/// How `labs compare` explains failures.
final class CompareTests: XCTestCase {
    private func result(
        _ test: String, violating number: String? = nil, _ severity: Severity = .safety, at time: Double = 1
    ) -> ResultLine {
        var failure = ResultLine.Failure(
            kind: "kind", nodes: [], term: nil, index: nil, virtualTime: time, section: nil, message: "got <b>",
            question: nil)
        failure.requirement = number
        failure.severity = severity
        return ResultLine(
            test: test, seed: 1, passed: number == nil, points: 1, virtualSeconds: time, servers: 3, rpcs: 0, bytes: 0,
            commits: 0, digest: "", wallMilliseconds: 0, failure: number == nil ? nil : failure, proof: nil)
    }

    func testViolationsAreSortedBySeverityAndCiteShortestRun() {
        var warned = result("d")
        warned.warnings = ["2A.9", "2A.14"].compactMap { result("d", violating: $0, .efficiency).failure }
        let all = ViolatedRequirement.all(in: [
            warned, result("a", violating: "2A.14", .efficiency), result("b", violating: "2B.5", at: 9),
            result("c", violating: "2B.5"),
        ])
        XCTAssertEqual(all.map(\.citation.subject), ["2B.5", "2A.14", "2A.9"])
        XCTAssertEqual(all.map(\.failedTests), [["b", "c"], ["a"], []])
        XCTAssertEqual(all.first?.test, "c")
    }

    func testCodeIsShownOnlyOnRequest() throws {
        var violation = try XCTUnwrap(ViolatedRequirement.all(in: [result("a", violating: "2B.5")]).first)
        violation.links = [.init(function: "A.vote", file: "A.swift", line: 3, code: ["secret < 1"])]
        for text in [violation.lines.joined(), String(decoding: try JSONEncoder().encode(violation), as: UTF8.self)] {
            XCTAssert(text.contains("A.vote") && !text.contains("secret"), text)
        }
        let page = ComparePage.section(for: violation)
        XCTAssert(page.contains("<details><summary>A.vote, A.swift:3</summary><pre>secret &lt; 1</pre>"), page)
        XCTAssert(page.contains("got &lt;b&gt;"), page)
    }

    func testTheEndingRepeatsTheFirstViolationAndTheFirstShowCommand() {
        var violations = ViolatedRequirement.all(
            in: ["Kit.1", "2A.2", "2B.5"].map { result("Lab2BTests.A/test", violating: $0) })
        for index in 1...2 { violations[index].links = [.init(function: "A.vote", file: "A.swift", line: 3, code: [])] }
        XCTAssertEqual(violations[2].lines.last?.hasSuffix("labs compare Lab2 --show 2B.5"), true)
        let ending = CompareReport.ending(with: violations, page: "a.html").joined(separator: " ")
        XCTAssert(ending.contains(/Kit\.1.*labs replay.*2A\.2.*labs compare Lab2 --show 2A\.2 .*a\.html$/), ending)
        XCTAssertFalse(ending.contains("2B.5"), ending)
    }

    func testBugIsLinkedToTheOverloadThatItChanges() {
        let bugs = [("grant", "Servers vote twice."), ("store", "Entries vanish.")].map {
            "Bug: \($1)\nExpect: Lab2ATests.A/testOther\n@@ Lab A.answer\n-\($0)()"
        }
        let requirement = Requirement(
            number: "2A.1", severity: .safety, sentence: "A server votes once.", kinds: [], tests: [], alsoIn: [],
            isGeneral: true, isMITs: false)
        for comment in ["", "\n    /// A server votes once.\n"] {
            let source =
                "struct A {\n\(comment)    func answer(_ a: Append) {\n        store()\n    }\n"
                + "    func answer(_ a: Vote) {\n\(comment)        grant()\n    }\n}"
            let tree = SourceTree(texts: ["Lab/A.swift": source])
            let index = BugIndex(texts: bugs, reference: tree, functions: tree.functions(of: "Lab"))
            XCTAssertEqual(index.functions(for: requirement).map(\.name), ["A.answer(Vote)"])
        }
    }

    private func links(_ number: String, in lab: String, handling message: String? = nil) throws -> [String] {
        let rubric = Rubric(lab: lab, buildsOn: [], requirements: [])
        let sentence = "Each operation takes effect exactly once."
        let requirement = Requirement(
            number: number, severity: .safety, sentence: sentence, kinds: [], tests: [], alsoIn: [], isGeneral: true,
            isMITs: false)
        return try XCTUnwrap(ReferenceLinks(rubric)).links(for: requirement, handling: message).map(\.function)
    }

    func testTheHandlerOfTheMessageAtTheFailureComesFirst() throws {
        for (message, first) in [
            (nil, "RaftCore.answer(RequestVote)"), ("Unknown", "RaftCore.answer(RequestVote)"),
            ("RequestVote.Reply", "RaftCore.receive(RequestVote.Reply)"),
        ] {
            XCTAssertEqual(try links("2A.4", in: "Lab2Raft", handling: message).first, first)
        }
    }

    func testTheCalleeThatHoldsTheAnswerIsIncluded() throws {
        XCTAssert(try links("3A.20", in: "Lab3KVRaft").contains("WaitingRequests.resolve"))
        XCTAssert(try links("4B.5", in: "Lab4ShardKV").contains("ShardStore.awaits"))
    }

    func testThePlaceThatResetsTheStateIsIncluded() throws {
        for (number, function) in [
            ("2A.3", "RaftCore.startElection"), ("2A.4", "RaftCore.startElection"),
            ("2A.8", "Raft.restartElectionTimer"), ("2B.10", "PeerProgress.init"), ("2B.22", "RaftCore.followLeader"),
        ] {
            XCTAssert(try links(number, in: "Lab2Raft").contains(function), number)
        }
    }

    func testAnEnumCaseIsNotACall() {
        for (body, callees) in [("send(.snapshot(1))", []), ("raft.snapshot(1)", ["B.snapshot"])] {
            let source: String =
                "struct A {\n    func run() {\n        \(body)\n    }\n}\n"
                + "struct B {\n    func snapshot(_ index: Int) {\n        save()\n    }\n}"
            let functions: [SourceFunction] = SourceTree(texts: ["Lab/A.swift": source]).functions(of: "Lab")
            XCTAssertEqual(functions.flatMap(CallGraph(functions).callees).map(\.name), callees)
        }
    }

    func testTheMessageIsThatOfTheViolatingStep() throws {
        let record = """
            {"t":0,"kind":"run","version":1}
            {"t":1,"kind":"send","on":"S1","id":2,"to":"S0","rpc":"RequestVote","answers":1}
            {"t":1,"kind":"send","on":"S1","id":3,"to":"S0","rpc":"AppendEntries"}
            {"t":2,"kind":"receive","on":"S0","id":2}
            {"t":3,"kind":"receive","on":"S0","id":3}
            {"t":3,"kind":"verdict","failure":{"violation":[3]}}
            """
        XCTAssertEqual(try RecordedRun(reading: Array(record.utf8)).handledMessage, "RequestVote.Reply")
    }

    private func layers(of test: String, failures: Int = 20, isLowerBroken: Bool = false, run: @escaping Layers.Run)
        throws -> String
    {
        var violations = ViolatedRequirement.all(in: [result(test, violating: "3A.2")])
        let own = (0..<20).map { result(test, violating: $0 < failures ? "3A.2" : nil) }
        let lower = [result("Lab2ATests.A/testLower", violating: isLowerBroken ? "2A.1" : nil)]
        try Layers(solution: "Labs", run: run, rerun: { _ in own }, check: { _ in lower }).explain(&violations)
        return violations.flatMap(\.layers).joined(separator: " ")
    }

    func testDependenciesAreReplacedUntilFailureDisappears() throws {
        var replaced: [[String]] = []
        let text = try layers(of: "Lab4BTests.A/test") { _, folders, tests in
            replaced.append(folders.filter { $0.value.hasSuffix("/Reference") }.keys.sorted())
            return Array(repeating: self.result(tests[0], violating: replaced.count == 1 ? "3A.2" : nil), count: 20)
        }
        XCTAssertEqual(replaced, [["Lab2Raft"], ["Lab2Raft", "Lab3KVRaft"]])
        XCTAssert(text.contains(/also fails on the reference's Raft.*20 of 20 runs.*Look at your Lab3KVRaft/), text)
    }

    func testDependencyStaysSuspectIfItsReplacementDoesNotBuild() throws {
        let text = try layers(of: "Lab4ATests.A/test") { name, _, tests in
            if name.hasSuffix("Lab2Raft") { throw CommandError("", status: 3) }
            return Array(repeating: self.result(tests[0]), count: 20)
        }
        XCTAssert(text.contains("Look at your Raft and Lab3KVRaft"), text)
    }

    func testRareFailureBlamesOnlyALayerThatFailsItsOwnTests() throws {
        let passes: Layers.Run = { _, _, tests in Array(repeating: self.result(tests[0]), count: 20) }
        let text = try layers(of: "Lab3ATests.A/test", failures: 1, run: passes)
        XCTAssert(text.contains(/1 of 20 runs.*0 of 20.*Timing may explain/) && !text.contains("Look at"), text)
        let broken = try layers(of: "Lab3ATests.A/test", failures: 1, isLowerBroken: true, run: passes)
        XCTAssert(broken.hasSuffix("Look at your Raft first: it fails its own testLower."), broken)
    }

    func testViolationShowsTheEvidenceOfItsReport() {
        var violation = ViolatedRequirement.all(in: [result("Lab3ATests.A/test", violating: "3A.2")])[0]
        var report = FailureReport(test: violation.test, seed: 1, width: 100)
        report.facts = [.init(.departure, "S0 voted again."), .init(.hint, "Twice."), .init(.check, "Why?")]
        report.excerpt = .init(.evidence, "S0 applies\n  entry 2")
        violation.addEvidence(from: report)
        XCTAssertEqual(violation.paragraphs.suffix(3).map(\.text), ["Twice.", "S0 applies entry 2", "Why?"])
        for lines in [violation.lines, violation.reminder] { XCTAssert(lines.contains("  Departure: S0 voted again.")) }
    }

    func testInconclusiveRerunBlamesNoDependency() throws {
        let test = "Lab3ATests.A/test"
        XCTAssert(try layers(of: test) { _, _, _ in [] }.contains("no result"))
        XCTAssert(try layers(of: test) { _, _, _ in [self.result(test, violating: "3A.1")] }.contains("3A.1 instead"))
        let unbuilt = try layers(of: test) { _, _, _ in throw CommandError("/a/B.swift:1:2: error: no hint", status: 3)
        }
        XCTAssert(unbuilt.contains("the interfaces differ (B.swift:1:2: error: no hint)"), unbuilt)
        for part in ["Lab2A", "Lab6A", "MIT3A"] {
            XCTAssertEqual(try layers(of: "\(part)Tests.A/b") { _, _, _ in [] }, "")
        }
    }

    func testRunsDivergeAtTheFirstEventThatDiffers() throws {
        func record(_ events: (time: Int, kind: String)...) -> [UInt8] {
            let lines = events.map { #"{"t":\#($0.time),"kind":"\#($0.kind)","on":"S0"}"# }
            return Array(([#"{"t":0,"kind":"run","version":1,"options":""}"#] + lines).joined(separator: "\n").utf8)
        }
        let bytes = record((1000, "start"), (9000, "crash"))
        let run = try RecordedRun(reading: bytes)
        XCTAssertNil(
            Divergence(run, try RecordedRun(reading: record((1000, "start"), (2000, "note"), (9000, "crash")))))
        XCTAssertEqual(Divergence(run, try RecordedRun(reading: record((1000, "start"))))?.time, 9000)
        let divergence = try XCTUnwrap(Divergence(run, RecordedRun(reading: record((1000, "start"), (5000, "crash")))))
        let marked = try RecordedRun(reading: divergence.marking(bytes))
        XCTAssertEqual(marked.events.map(\.time), [1000, 5000, 9000])
        XCTAssertEqual(marked.header["options"]?.text, "the runs diverge at 0.000005 s; ")
    }
}
