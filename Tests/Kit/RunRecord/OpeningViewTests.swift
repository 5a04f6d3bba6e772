import Linearizability
import XCTest

/// A page opens on what its text is about.
final class OpeningViewTests: PageTestCase {
    private func bytes(_ lines: [String]) -> [UInt8] { Array((lines.joined(separator: "\n") + "\n").utf8) }

    func testTimelineReachesTheHarmOrSaysThatItStops() throws {
        let sequel = #"{"t":5000000,"kind":"sequel","events":[{"t":900000000,"kind":"crash","on":"S100.0"}]}"#
        let verdict = """
            {"t":5000000,"kind":"verdict","failure":{"kind":"votedTwice","t":5000000,"on":[],"afterwards":"Harm.",\
            "requirement":"2A.2","requirementText":"One vote.",\
            "later":{"kind":"twoLeaders","severity":"safety","t":900000000,"on":["S100.0"]}}}
            """
        try expect(
            [
                ("both are marked", "labels.filter(({ text }) => `${text}`.startsWith('✗')).length === 2"),
                ("the step is there", "laterEvent.kind === 'crash' && isSeen(laterEvent.t, laterEvent.t)"),
                ("the requirement has its text", "by('failure').textContent.includes('2A.2: One vote.')"),
            ], in: sampleOfGroups() + bytes([sequel, verdict]))
        try expect(
            [("it says so", "by('failure').textContent.includes('stops earlier')")],
            in: sampleOfGroups() + bytes([verdict]))
    }

    func testShardedRunOpensOnAHandOver() throws {
        let idle: [String] = (1...200).map { #"{"t":\#($0)0000000,"kind":"note","on":"S101.0","text":"polls"}"# }
        try expect(
            [
                ("the move is in view", "isSeen(2e6, 2e6) && isSeen(4e6, 4e6) && !isSeen(end, end)"),
                ("the selection is not red", "drawCursor(), pen.strokeStyle === theme.selection"),
            ], in: sampleOfGroups() + bytes(idle))
        let loss = #"{"t":5000000,"kind":"state","on":"S100.0","state":{"configuration":3,"serves":[]}}"#
        let verdict = #"{"t":2e9,"kind":"verdict","failure":{"t":2e9,"since":1e9,"on":[],"message":"shard 0"}}"#
        try expect(
            [
                ("the loss is selected", "view.selected.t === 5e6 && isSeen(5e6, 5e6)"),
                ("and marked", "labels.some(({ text }) => `${text}` === 'no group serves shard 0')"),
            ], in: sampleOfGroups() + bytes([loss] + idle + [verdict]))
    }

    func testLargeHistoryOpensOnTheConflict() throws {
        typealias Entry = ClientOperation<KeyValueModel.Input, KeyValueModel.Output>
        var history: [Entry] = (0..<2000).map { (number: Int) in
            let time: Int = number * 10
            return Entry(client: 0, input: .put(key: "x", value: "\(number)"), output: .done, call: time, end: time + 5)
        }
        history.append(Entry(client: 1, input: .get(key: "x"), output: .value("0"), call: 20_000, end: 20_005))
        let model = KeyValueModel()
        try expect(
            [
                ("the stale read is legible", "drawChart(), isWide(stuck)"),
                ("the other operation is named", "textsOf(drawChart).some(({ text }) => text.startsWith('◀'))"),
                ("Core goes there", "home(), conflicting.some(isWide) && !isWide(stuck)"),
            ], inPage: Explanation(of: try check(history, model), history, model).page(title: "long"),
            helpers: LabelLayoutTests.overlaps
                + "const isWide = (o) => from <= o.call && o.end <= to && x(o.end) - x(o.call) > 80;")
    }
}
