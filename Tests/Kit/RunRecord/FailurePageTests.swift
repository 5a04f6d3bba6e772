import Foundation
import XCTest

@testable import RunRecord

/// How the timeline of a failed run presents the failure.
final class FailurePageTests: PageTestCase {
    func testTimelineOpensAtViolation() throws {
        try expect([
            ("the verdict is there", "document.getElementById('title').textContent.includes('noLeader')"),
            ("an event before it is selected", "view.selected.t <= run.verdict.failure.t && view.selected.on === 'S0'"),
            ("it is in view", "isSeen(run.verdict.failure.t, run.verdict.failure.t)"),
            ("the address names it", "location.hash === `#e${view.selected.i}`"),
            (
                "text is no markup",
                "document.body.textContent.includes('<' + '/script>') && !document.querySelector('#event script')"
            ),
        ])
    }

    func testTimelineOpensAtTheDeparture() throws {
        let departure = #"{"t":2500000,"on":"S1","fact":"S1 voted.","rule":"Do not.","details":["Before: a"]}"#
        let record = String(decoding: sampleRecord(), as: UTF8.self)
            .replacing(#""passed":false"#, with: #""passed":false,"conformance":{"departures":[\#(departure)]}"#)
        try expect(
            [
                ("it is selected", "view.selected.t === 2500000 && view.selected.on === 'S1'"),
                ("it is in view", "isSeen(2500000, 2500000)"),
                ("it is explained", "/S1 voted.*Before: a.*Do not/.test(by('failure').textContent)"),
                ("a shortened list keeps its length", "brief([{}, {}, '… 9 more …', {}, {}]).includes('10 more')"),
            ], in: Array(record.utf8))
    }

    func testTimelineOpensAtStartOfStall() throws {
        try expect(
            [
                ("S1 crashed then", "view.selected.kind === 'crash' && view.selected.t === run.verdict.failure.since"),
                ("that is marked", "isSeen(run.verdict.failure.since, run.verdict.failure.since)"),
                ("v goes to the end", "press('v'), view.selected.t === run.verdict.failure.t"),
                ("b comes back", "press('b'), view.selected.kind === 'crash'"),
            ], in: sampleRecord(since: 3_200_000))
        try expect([("else there is no way there", "by('beginning').hidden")])
    }

    func testLeaderlessPeriodDescribesElections() throws {
        func words(_ servers: String, _ since: String) -> String {
            "wordsOnElections({ on: \(servers), since: \(since), t: 9e6 }).map(({ text }) => text)"
        }
        try expect([
            (
                "who did not, of one",
                words("['S1']", "0") + ".join() === 'There was no leader among S1 for 0.0 s, starting at 0.000000 s. "
                    + "No server started an election.'"
            ),
            (
                "an election and its votes",
                "electionWords(candidacies[0]) === 'S0 started an election for term 1: S1 voted for it.'"
            ),
            ("one of them leads", words("['S0']", "0") + ".length === 0"),
            ("nobody waited", words("['S1']", "null") + ".length === 0"),
        ])
    }

    func testElectionIsExplainedByLastLeaderMessage() throws {
        let record = String(decoding: sampleRecord(since: 9_500_000), as: UTF8.self).replacingOccurrences(
            of: #"{"t":10000000"#,
            with: """
                {"t":9100000,"kind":"start","on":"S1"}
                {"t":9100000,"kind":"state","on":"S1","state":{"role":"follower","term":1}}
                {"t":9200000,"kind":"send","on":"S0","id":5,"to":"S1","rpc":"AppendEntries","body":{"term":1}}
                {"t":9300000,"kind":"receive","on":"S1","id":5}
                {"t":9400000,"kind":"send","on":"S0","id":6,"to":"S1","rpc":"InstallSnapshot","body":{"term":1}}
                {"t":9500000,"kind":"state","on":"S1","state":{"role":"candidate","term":2}}
                {"t":10000000
                """)
        let words =
            "S1 last received a leader's message (S0's AppendEntries) 0 ms before its election for term 2. "
            + "After that, S0's InstallSnapshot was lost."
        try expect(
            [
                ("the failure says it", "by('failure').textContent.includes(\"\(words)\")"),
                ("and the event", "refreshNow(), by('event').textContent.includes(\"\(words)\")"),
                (
                    "the first had heard of none",
                    "reasonToStand(candidacies[0]) === 'S0 had not yet received a message from any leader.'"
                ),
            ], in: Array(record.utf8))
    }
}
