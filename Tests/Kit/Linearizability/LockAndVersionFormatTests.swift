import Linearizability
import XCTest

/// Files with histories of locks and of versioned registers.
final class LockAndVersionFormatTests: XCTestCase {
    private func line(_ op: String, _ fields: String, at call: Int = 1) -> String {
        #"{"client":0,"op":"\#(op)","call":\#(call),"end":\#(call + 1),\#(fields)}"# + "\n"
    }

    func testVersionedOperationsAreParsedFromJSONLines() throws {
        let parsed = try ParsedHistory(
            text: line("versioned-put", #""key":"x","value":"a","version":0,"output":"maybe""#)
                + line("versioned-get", #""key":"x","output":null"#, at: 3)
                + line("versioned-put", #""key":"x","value":"b","version":0,"output":"wrong-version""#, at: 5)
                + line("versioned-get", #""key":"x","output":["a",1]"#, at: 7))
        XCTAssertEqual(
            parsed.descriptions,
            [
                #"put(x, "a", version 0) → maybe"#, "get(x) → no key", #"put(x, "b", version 0) → wrong version"#,
                #"get(x) → "a", version 1"#,
            ])
        XCTAssertEqual(parsed.warnings, [])
        XCTAssertEqual(try parsed.isLinearizable(), true)
    }

    func testExplanationBlamesRejectedPutOnlyIfNoOtherPutMatchesRead() throws {
        func explain(_ outcomes: VersionedRegisterModel.Output...) throws -> Explanation<VersionedRegisterModel> {
            let operations: [(VersionedRegisterModel.Input, VersionedRegisterModel.Output)] =
                [(.put(key: "x", value: "a", version: 0), .done), (.put(key: "x", value: "b", version: 1), .done)]
                + outcomes.map { (.put(key: "x", value: "c", version: 1), $0) }
                + [(.get(key: "x"), .value("c", version: 2))]
            // The second put stays pending until the end, so that the get is the first response that cannot be
            // linearized.
            let history = operations.enumerated().map {
                ClientOperation(client: $0, input: $1.0, output: $1.1, call: 2 * $0, end: $0 == 1 ? 20 : 2 * $0 + 1)
            }
            return Explanation(of: try check(history, VersionedRegisterModel()), history, VersionedRegisterModel())
        }
        let refused = try explain(.wrongVersion)
        let put = #"client 2's put(x, "c", version 1) → wrong version"#
        XCTAssert(refused.words.contains("client 3 read match \(put), which returned at 5."), refused.words)
        XCTAssert(refused.timeline().contains(put), refused.timeline())
        XCTAssertNil(try explain(.wrongVersion, .maybe).refusedPut)
    }

    func testTimelineOfWronglyRejectedPutShowsPreviousPut() throws {
        let history: [VersionedRegisterModel.Entry] = [
            .init(client: 0, input: .put(key: "x", value: "a", version: 0), output: .done, call: 1, end: 2),
            .init(client: 1, input: .put(key: "x", value: "b", version: 1), output: .wrongVersion, call: 3, end: 4),
        ]
        let model = VersionedRegisterModel()
        let timeline = Explanation(of: try check(history, model), history, model).timeline()
        XCTAssert(timeline.contains(#"1: client 0's put(x, "a", version 0) → ok"#), timeline)
    }

    func testVersionedEventsAreParsedWithAndWithoutKeys() throws {
        let get = "1 :invoke :versioned-get"
        let single = "0 :invoke :versioned-put [7 0]\n0 :info :versioned-put\n\(get) nil\n1 :ok :versioned-get [7 1]"
        XCTAssertEqual(
            try ParsedHistory(text: single).descriptions, [#"put("7", version 0) → ?"#, #"get() → "7", version 1"#])
        let keyed = "0 :invoke :versioned-put [5 [7 0]]\n\(get) [5 nil]\n1 :ok :versioned-get [5 [7 1]]"
        XCTAssertEqual(
            try ParsedHistory(text: keyed).descriptions, [#"put(5, "7", version 0) → ?"#, #"get(5) → "7", version 1"#])
    }

    func testJepsenLockEventsAreParsed() throws {
        func history(_ release: String) throws -> ParsedHistory {
            let events = [(0, "acquire", "ok"), (0, "release", release), (1, "acquire", "ok")]
            return try ParsedHistory(
                text: events.map { "{:process \($0) :type :invoke :f :\($1)} {:process \($0) :type :\($2) :f :\($1)}" }
                    .joined())
        }
        XCTAssertEqual(try ["ok", "info", "fail"].map { try history($0).isLinearizable() }, [true, true, false])
        let keyed = try ParsedHistory(text: "0 :invoke :acquire [1 nil]\n1 :invoke :acquire [2 nil]")
        XCTAssertEqual(keyed.descriptions, ["acquire(1) → ?", "acquire(2) → ?"])
        XCTAssertEqual(keyed.warnings, [])
        XCTAssertEqual(try ParsedHistory(text: "0 :invoke :acquire :a").warnings.count, 1)
    }

    func testBadInputIsRefused() {
        assertRefused(line("acquire", #""name":"l""#), at: 1, "rename 'name' to 'key'")
        assertRefused(line("acquire", #""output":false"#), at: 1, "leave out the operations that failed")
        assertRefused(line("versioned-get", #""output":"a""#), at: 1, "a pair of the value and its version")
        assertRefused(line("versioned-put", #""value":"a","version":0"#), at: 1, "'output' is missing")
        assertRefused(line("versioned-put", #""value":"a","version":-1,"output":"ok""#), at: 1, "at least 0")
        assertRefused(line("versioned-put", #""value":"a","version":0,"output":"ErrMaybe""#), at: 1, "or maybe")
        assertRefused("0 :invoke :acquire nil\n1 :invoke :read nil", at: 2, "the earlier ones are of lock")
    }
}
