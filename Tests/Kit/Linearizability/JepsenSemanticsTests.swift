import Linearizability
import XCTest

/// The semantics of Jepsen's events.
final class JepsenSemanticsTests: XCTestCase {
    func testFailedOperationHasNoEffect() throws {
        let start = done("write", "1") + "1 :invoke :cas [1 2]\n1 :fail :cas [1 2]\n"
        XCTAssertEqual(try verdict(start + read("1")), true)
        XCTAssertEqual(try verdict(start + read("2")), false)
    }

    func testAnIndeterminateOperationMayHappenAtAnyLaterTime() throws {
        let start = done("write", "1") + "0 :invoke :write 2\n0 :info :write :timed-out\n"
        XCTAssertEqual(try verdict(start + read("1")), true)
        XCTAssertEqual(try verdict(start + read("1") + read("2")), true)
        XCTAssertEqual(try verdict(start + read("2") + read("1")), false)
    }

    func testIndependentKeysAreCheckedOneByOne() throws {
        let start = done("write", "[1 5]") + done("write", "[\"1\" 6]") + done("cas", "[1 [5 7]]")
        XCTAssertEqual(try verdict(start + read("[1 7]") + read("[\"1\" 6]") + read("[2 nil]")), true)
        XCTAssertEqual(try verdict(start + read("[1 6]")), false)
        XCTAssertEqual(try verdict(start + done("cas", "[1 7 8]") + read("[1 8]")), true)
        XCTAssertEqual(try ParsedHistory(text: done("append", "[:k 3]")).descriptions, [#"append(:k, "3")"#])
    }

    func testAmbiguousPairErrorSuggestsKeysOption() throws {
        let text = "\n" + done("write", "[1 5]") + done("write", "[2 6]") + read("[1 5]")
        assertRefused(text, at: 2, "'[1 5]' is ambiguous: it may be a key and a value; pass --keys independent")
        XCTAssertEqual(try verdict(text) { $0.keys = .independent }, true)
        XCTAssertEqual(try verdict(text) { $0.keys = .single }, false)
        assertRefused(done("write", "3") + "0 :invoke :read [1 nil]", at: 3, "the one on line 1 does not")
        assertRefused(done("write", "3"), at: 1, "expected [key value]") { $0.keys = .independent }
        assertRefused("0 :invoke :read [1 nil]\n0 :ok :read [2 3]", at: 1, "returns key '2'")
    }

    func testAKeyFieldNamesTheRegister() throws {
        let write = #"{"process":0,"type":":invoke","f":":write","key":"a","value":[1,2]}"#
        XCTAssertEqual(try ParsedHistory(text: write).descriptions, [#"write(key "a", [1 2]) → ?"#])
        assertRefused(write + "\n" + #"{"process":1,"type":"invoke","f":"write","value":1}"#, at: 2, "has no key")
    }

    func testInitialValueAndNilReadOptionsChangeVerdict() throws {
        XCTAssertEqual(try verdict(read("0")), false)
        XCTAssertEqual(try hint(read("0"))?.contains("--initial"), true)
        XCTAssertEqual(try verdict(read("0") + done("write", "0") + read("0")) { try $0.setInitialValue("0") }, true)
        XCTAssertEqual(try verdict(read("nil")) { try $0.setInitialValue("0") }, false)
        XCTAssertThrowsError(try ParsedHistory(text: "") { try $0.setInitialValue("0 1") })
        let lost = done("write", "1") + read("nil")
        XCTAssertEqual(try hint(lost)?.contains("--nil-reads unknown"), true)
        XCTAssertEqual(try verdict(lost) { $0.nilReads = .unknown }, true)
        XCTAssertNil(try hint(done("write", "1") + read("1") + read("2")))
    }

    /// A write by process 0, and a read of nil by process 1. Each event is its process, its type and its time.
    private func timed(_ events: (process: Int, type: String, time: String)...) -> String {
        events.map { process, type, time in
            let call = process == 0 ? ":write :value 1" : ":read :value nil"
            return "{:process \(process) :type :\(type) :f \(call) :time \(time)}\n"
        }.joined()
    }

    func testTimesThatContradictTheFileGiveASecondOrder() throws {
        func verdicts(_ text: String) throws -> [String] {
            let parsed = try ParsedHistory(text: text)
            XCTAssertEqual(parsed.warnings, ["The time on line 3 is earlier than the time on line 2."])
            return try [parsed.content, XCTUnwrap(parsed.contentByTime)].map { try $0.verdict(budget: 100).word }
        }
        for (early, late) in [("2", "5"), ("2.25", "2.5"), ("2", "2.5"), ("2.5", "3.0")] {
            XCTAssertEqual(
                try verdicts(timed((0, "invoke", "1"), (1, "invoke", late), (0, "ok", early), (1, "ok", "6"))),
                ["linearizable", "not linearizable"])
            XCTAssertEqual(
                try verdicts(timed((0, "invoke", "1"), (0, "ok", late), (1, "invoke", early), (1, "ok", "6"))),
                ["not linearizable", "linearizable"])
        }
    }

    func testTimesThatCannotChangeAVerdictGiveNoSecondOrder() throws {
        for text in [
            timed((0, "invoke", "1"), (0, "ok", "2"), (1, "invoke", "2.0"), (1, "ok", "2")),
            timed((0, "invoke", "2"), (1, "invoke", "1"), (0, "ok", "4"), (1, "ok", "3")),
            timed((0, "invoke", "1"), (0, "info", "9"), (1, "invoke", "2"), (1, "ok", "nil")),
        ] {
            let parsed = try ParsedHistory(text: text)
            XCTAssertEqual(parsed.warnings, [], text)
            XCTAssertNil(parsed.contentByTime, text)
        }
    }

    func testTimesThatGiveNoOrderAreRefused() {
        assertRefused(timed((0, "invoke", "2"), (0, "ok", "1")), at: 2, "has gone back since line 1")
        assertRefused(timed((0, "invoke", "nil"), (1, "invoke", "5"), (0, "ok", "2")), at: 1, "has no time")
        assertRefused(timed((0, "invoke", "1"), (0, "ok", "\"noon\"")), at: 2, "is not a number")
    }

    func testDamagedEventsAreRefusedAndNotSkipped() {
        let cases: [(text: String, reason: String)] = [
            ("0 :okay :read 1", "type ':okay' is unknown"), ("c1 :invoke :read nil", "number the clients"),
            ("0 :invoke :write", "expected a value"), ("0 :invoke :write two words", "after the value"),
            ("0 :invoke :txn [[:r 1 nil]]", "'txn' is not an operation"), ("0 :invoke :cas 3", "write [old new]"),
            ("0 :info :write 1", "has not invoked"), ("1 :invoke :read nil", "the one on line 1 is still open"),
            ("1 :ok :write 2", "completes write '2', but invoked write '1'"),
            ("0 :invoke :\u{9b}31m nil", #"'\u{009B}31m'"#),
        ]
        for (text, reason) in cases { assertRefused("1 :invoke :write 1\n" + text, at: 2, reason) }
        assertRefused("{:process 0 :type :invoke :f :write :val 1}", at: 1, "'value' is missing")
        assertRefused("{:process 0 :type :invoke :f :write :value 1 :value 2}", at: 1, "two different values")
    }

    private func done(_ function: String, _ value: String) -> String {
        "0 :invoke :\(function) \(value)\n0 :ok :\(function) \(value)\n"
    }

    private func read(_ value: String) -> String { "0 :invoke :read nil\n0 :ok :read \(value)\n" }

    private func verdict(_ text: String, _ configure: (inout ReadingOptions) throws -> Void = { _ in }) throws -> Bool?
    {
        try ParsedHistory(text: text, configure).isLinearizable()
    }

    private func hint(_ text: String) throws -> String? {
        guard case .registers(let history, let model) = try ParsedHistory(text: text).content,
            case .notLinearizable(let evidence) = try check(history, model)
        else { return "there is no violation" }
        return model.hint(forCore: evidence.core, of: history)
    }
}
