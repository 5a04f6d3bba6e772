import XCTest

@testable import RunRecord

final class CausesTests: XCTestCase {
    func testCausesOfWrongResultIncludeWriteAndOmitReplication() {
        let run = Script()
        run.call(1, by: "C0", ["op": "put", "key": "x", "value": "lost"])
        let put = run.deliver("Put", from: "C0", to: "S0", ["key": "x", "value": "lost"])
        for _ in 0..<20 { run.heartbeat() }
        run.reply(to: put, ["done": "yes"])
        run.answer(1, by: "C0", .none)
        for _ in 0..<20 { run.heartbeat() }
        run.call(2, by: "C0", ["op": "get", "key": "x"])
        run.reply(to: run.deliver("Get", from: "C0", to: "S0", ["key": "x"]), ["value": "old"])
        run.answer(2, by: "C0", .text("old"))
        run.call(3, by: "C0", ["op": "get", "key": "later"], after: 0)

        let causes = run.causes(on: "C0")
        let marked = causes.entries.filter(\.isViolation)
        XCTAssertEqual(marked.map(\.consequences), [#"get("x") returns "old""#])
        XCTAssertEqual(causes.entries.last?.isViolation, true)
        let write = causes.entries.first { $0.cause.contains("S0 receives from C0: Put") }
        XCTAssertEqual(write?.consequences, #"sends AppendEntries to S1; at 0.420000 s, replies (done: "yes")"#)
        XCTAssertLessThanOrEqual(causes.entries.count { $0.cause.contains("AppendEntries") }, 2)
        XCTAssert(Set(causes.violation).isSubset(of: causes.lines))
    }

    func testOperationOnAnotherKeyIsNotMarkedAsViolation() {
        let run = Script()
        run.call(1, by: "C0", ["op": "get", "key": "x"])
        run.reply(to: run.deliver("Get", from: "C0", to: "S0", ["key": "x"]), ["value": "old"])
        run.answer(1, by: "C0", .text("old"))
        run.call(2, by: "C0", ["op": "put", "key": "y", "value": "1"])
        run.reply(to: run.deliver("Put", from: "C0", to: "S0", ["key": "y"]), ["done": "yes"])
        run.answer(2, by: "C0", .none)
        let causes = run.causes(on: "C0", ["kind": .text("notLinearizable"), "message": .text(#"get("x") is stale"#)])
        XCTAssertEqual(causes.entries.filter(\.isViolation).map(\.consequences), [#"get("x") returns "old""#])
    }

    func testCausesIncludeOtherServersAppendsAtFailingIndex() {
        let run = Script()
        run.state("S2", ["log": .fields([("from", .number(1)), ("terms", .list([.number(1), .number(1)]))])])
        for _ in 0..<50 { run.heartbeat() }
        run.state("S0", ["commitIndex": .number(2)])
        XCTAssert(run.text(on: "S0", ["index": .number(2)]).contains("S2: appends entries 1-2 of term 1"))
    }

    func testRepeatedRequestIsShownOnceWithCountAndStartTime() {
        let run = Script()
        run.call(1, by: "C0", ["op": "get", "key": "x"])
        for _ in 0..<30 { run.reply(to: run.deliver("Get", from: "C0", to: "S1", ["key": "x"]), ["no": "leader"]) }
        let causes = run.causes(on: "C0", isAtStep: false)
        XCTAssertEqual(causes.violation, [])
        XCTAssertEqual(
            causes.entries.map(\.cause).filter { $0.contains("S1 receives") },
            [#"0.600000 s  S1 receives from C0: Get(key: "x")  (30 times since 0.020000 s)"#])
    }

    func testUnansweredRequestIsReported() {
        let run = Script()
        run.call(1, by: "C0", ["op": "get", "key": "x"])
        run.deliver("Get", from: "C0", to: "S0", ["key": "x"])
        for _ in 0..<49 { run.heartbeat() }
        XCTAssert(run.text(on: "C0", isAtStep: false).contains("has not replied by 1.000000 s"))
    }

    func testRequestIsNotReportedUnansweredIfRecordMayLackReply() {
        let losses: [(Script, Int) -> Void] = [
            { run, _ in run.line(.crash, on: "C0", [:]) },
            { $0.line(.lost, on: "S0", ["id": .number($1), "why": .text("unreachable")]) },
            { run, request in
                // Pad the record, so that the reply falls into the part that the analysis skips.
                for _ in 0..<100 { run.heartbeat() }
                run.reply(to: request, ["value": "1"])
                for _ in 0..<24_000 { run.line(.machine, on: "S2", [:], after: 0) }
            },
        ]
        for lose in losses {
            let run = Script()
            run.call(1, by: "C0", ["op": "get", "key": "x"])
            lose(run, run.deliver("Get", from: "C0", to: "S0", ["key": "x"]))
            for _ in 0..<49 { run.heartbeat() }
            let text = run.text(on: "C0", isAtStep: false)
            XCTAssert(text.contains("S0 receives from C0") && !text.contains("has not replied"), text)
        }
    }

    func testAHandlerThatReturnsNilGetsAHint() {
        let run = Script()
        for _ in 0..<3 {
            let id = run.deliver("Get", from: "C0", to: "S1", ["key": "x"])
            run.line(.lost, on: "C0", ["id": .number(id), "why": .text("unanswered")])
        }
        XCTAssert(run.text(on: "C0", isAtStep: false).contains("its handler returns nil"))
        let hints = run.causes(on: "C0", isAtStep: false).hints
        XCTAssertEqual(hints.map { $0.hasPrefix("a handler for Get returned nil 3 times, first on S1") }, [true])
    }

    func testAMissingHandlerIsNotSaidToReturnNil() {
        let run = Script()
        for _ in 0..<3 {
            let id = run.deliver("Get", from: "C0", to: "S1", ["key": "x"])
            run.line(.note, on: "S1", ["text": .text("no handler for Get")], after: 0)
            run.line(.lost, on: "C0", ["id": .number(id), "why": .text("unanswered")])
        }
        let text = run.text(on: "C0", isAtStep: false)
        XCTAssert(text.contains("no handler for Get") && !text.contains("returns nil"), text)
        XCTAssertEqual(run.causes(on: "C0", isAtStep: false).hints, [])
    }

    func testAnEffectOfSeveralRepliesHasItsOwnLine() {
        let run = Script()
        let ids = ["S1", "S2"].map { run.deliver("Vote", from: "S0", to: $0, ["term": "old"]) }
        run.reply(to: ids[0], ["granted": "yes"], after: 0)
        run.reply(to: ids[1], ["granted": "no"], after: 0)
        run.state("S0", ["role": .text("leader")], after: 0)
        let text = run.text(on: "S0")
        for reply in [#"S1: (granted: "yes")"#, #"S2: (granted: "no")"#] {
            XCTAssert(text.contains("from \(reply), to Vote(term: \"old\") => \n"), text)
        }
        XCTAssertEqual(run.causes(on: "S0", ["cause": .number(0)]).excerpt, "0.020000 s  S0: role leader")
    }

    func testEventsAndEvidenceConcernTheSubject() {
        let run = Script()
        for key in ["x", "y", "z"] {
            run.reply(to: run.deliver("Put", from: "C0", to: "S0", ["key": key]), ["ok": key])
        }
        let causes = run.causes(on: "C0", ["subjects": .list([.text("x")]), "severity": .text("safety")])
        XCTAssertEqual(Set(causes.entries.map { $0.cause.contains(#""x""#) }), [true])
        XCTAssertNil(causes.excerpt)
    }

    func testEqualRepliesToDifferentRequestsAreNotCountedAsCopies() {
        let run = Script()
        for key in ["x", "y", "y", "y"] { run.reply(to: run.deliver("Put", from: "C0", to: "S0", ["key": key]), [:]) }
        let text = run.text(on: "C0", ["messages": .list([.number(6)])], isAtStep: false)
        XCTAssert(text.contains(#"to Put(key: "y")  (2 times since 0.040000 s)"#), text)
    }

    func testEvidenceOperationEarlyInLongRecordIsShown() {
        let run = Script()
        for _ in 0..<100 { run.heartbeat() }
        run.call(1, by: "C0", ["op": "put", "key": "early"])
        run.reply(to: run.deliver("Put", from: "C0", to: "S2", ["key": "early"]), ["done": "yes"])
        run.answer(1, by: "C0", .none)
        for _ in 0..<24_000 { run.line(.machine, on: "S2", [:], after: 0) }
        run.state("S0", ["term": .number(1)])
        let entries = run.causes(on: "S0", ["operations": .list([.number(1)]), "cause": .number(0)], limit: 1).entries
        XCTAssertEqual(entries.map(\.isEvidence), [true, true, true, false])
        XCTAssert(entries.dropLast().allSatisfy { $0.cause.contains("early") })
    }

    func testEvidenceRequestIsShownWithPrecedingReply() {
        let run = Script()
        run.reply(to: run.deliver("AppendEntries", from: "S0", to: "S1", [:]), ["success": "no"])
        run.state("S2", ["term": .number(1)])
        let resend = run.deliver("AppendEntries", from: "S0", to: "S1", ["key": "large"])
        for _ in 0..<50 { run.heartbeat() }
        let text = run.causes(on: "S0", ["messages": .list([.number(resend)])], limit: 1).text
        XCTAssert(text.contains { $0.hasPrefix("  * ") && $0.contains("large") }, "\(text)")
        XCTAssert(text.contains { $0.contains(#"from S1: (success: "no")"#) }, "\(text)")
    }

    func testLimitControlsNumberOfSelectedSteps() {
        let run = Script()
        for term in 1...100 { run.state("S0", ["term": .number(term)]) }
        XCTAssertEqual(run.causes(on: "S0", limit: 3).entries.count, 3)
        XCTAssertGreaterThan(run.causes(on: "S0", limit: 90).entries.count, Causes.usualLimit)
    }
}

/// Writes the record of three servers and a client. Most events come 10 ms after the one before.
private final class Script {
    private let lines = RecordWriter()
    private var now: UInt64 = 0
    private var messages: [(rpc: String, from: String, to: String)] = []

    init() {
        for server in ["S0", "S1", "S2"] {
            line(.machine, on: server, ["server": .flag(true)], after: 0)
            line(.machine, on: server, ["group": .text("S")], after: 0)
        }
    }

    func line(_ kind: RecordKind, on machine: String, _ fields: [String: RecordValue], after: UInt64 = 10) {
        now += after * 1_000_000
        let names: [StaticString] = ["server", "group", "id", "why", "state", "op", "key", "value", "output", "text"]
        lines.line(kind, at: now, on: machine) { line in
            for name in names { fields["\(name)"].map { line.append(name, $0) } }
        }
    }

    func state(_ server: String, _ variable: [String: RecordValue], after: UInt64 = 10) {
        line(.state, on: server, ["state": .fields(variable.map { ($0, $1) })], after: after)
    }

    func call(_ id: Int, by client: String, _ fields: [String: String], after: UInt64 = 10) {
        line(.call, on: client, fields.mapValues(RecordValue.text).merging(["id": .number(id)]) { $1 }, after: after)
    }

    func answer(_ id: Int, by client: String, _ output: RecordValue) {
        line(.answer, on: client, ["id": .number(id), "output": output], after: 0)
    }

    @discardableResult
    func deliver(
        _ rpc: String, from: String, to: String, _ body: [String: String], answers: Int? = nil, after: UInt64 = 10
    ) -> Int {
        messages.append((rpc, from, to))
        lines.line(.send, at: now, on: from) { line in
            line.append("id", .number(messages.count))
            line.append("to", .text(to))
            line.append("rpc", .text(rpc))
            if let answers { line.append("answers", .number(answers)) }
            line.append("body", .fields(body.sorted { $0.key < $1.key }.map { ($0, .text($1)) }))
        }
        line(.receive, on: to, ["id": .number(messages.count)], after: after)
        return messages.count
    }

    func reply(to id: Int, _ body: [String: String], after: UInt64 = 10) {
        let request = messages[id - 1]
        deliver(request.rpc, from: request.to, to: request.from, body, answers: id, after: after)
    }

    func heartbeat() { reply(to: deliver("AppendEntries", from: "S0", to: "S1", ["key": "x"]), ["success": "yes"]) }

    func causes(on machine: String, _ more: [String: RecordValue] = [:], isAtStep: Bool = true, limit: Int? = nil)
        -> Causes
    {
        let failure = [("t", RecordValue.number(Int(now))), ("on", .list([.text(machine)]))] + more.map { ($0, $1) }
        return Causes(in: lines.bytes, of: .fields(failure), isAtStep: isAtStep, limit: limit)
    }

    func text(on machine: String, _ more: [String: RecordValue] = [:], isAtStep: Bool = true) -> String {
        causes(on: machine, more, isAtStep: isAtStep).entries.map { "\($0.cause) => \($0.consequences)\n" }.joined()
    }
}
