import RunRecord
import XCTest

final class UnmarkedRunTests: XCTestCase {
    private let lines = [
        #"{"t":0,"kind":"run","version":1,"test":"T.A/testSECRET","seed":"SECRET"}"#,
        #"{"t":0,"kind":"machine","on":"S0","server":true}"#,
        #"{"t":0,"kind":"start","on":"S0"}"#,
        #"{"t":5,"kind":"note","on":"S0","text":"</script><b>early"}"#,
        #"{"t":7,"kind":"note","on":"the test","text":"SECRET (safety); the run goes on"}"#,
        #"{"t":900,"kind":"state","on":"S0","state":{"term":2}}"#,
        #"{"t":900,"kind":"sequel","events":[{"t":950,"kind":"note","text":"SECRET"}]}"#,
        #"{"t":1000,"kind":"note","on":"S0","text":"SECRET, after the failure"}"#,
        #"{"t":1000,"kind":"verdict","failure":{"kind":"SECRET","t":900,"on":["S0"],"severity":"safety","#
            + #""message":"SECRET","violation":[5]},"conformance":{"gaps":["SECRET"]}}"#,
    ]

    func testNothingNamesTheFailureAndTextStaysText() throws {
        let run = try XCTUnwrap(UnmarkedRun(lines: lines, showing: [Moment(machine: "S0", time: 5)]))
        let events = run.events.map { $0.cause + $0.consequences }.joined()
        XCTAssert(events.contains("early") && events.contains("term 2"), events)
        XCTAssertFalse((events + run.timeline).contains("SECRET"))
        XCTAssert(run.timeline.contains(#"\u003c/script>\u003cb>early"#))
    }

    func testARecordWithAnotherKindOfLineIsRefused() {
        XCTAssertNil(UnmarkedRun(lines: lines.prefix(3) + ["</script>"] + lines.dropFirst(3), showing: []))
        XCTAssertNil(UnmarkedRun(lines: lines.dropLast(), showing: []))
    }
}
