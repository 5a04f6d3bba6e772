import Linearizability
import XCTest

@testable import RunRecord

/// No two labels overlap in either timeline, at any zoom.
final class LabelLayoutTests: PageTestCase {
    /// `isLegible(draw)` draws a frame and throws if two of its texts overlap. It measures what reaches the canvas, and
    /// so does not depend on how the page lays out its labels.
    static let overlaps = """
        function textsOf(draw) {
          const context = canvas.getContext('2d'), texts = [];
          context.fillText = function (text, x, y, most = Infinity) {
            const size = this.measureText(text), scale = Math.min(1, most / size.width);
            texts.push({ text, left: x - size.actualBoundingBoxLeft, right: x + size.actualBoundingBoxRight * scale,
              top: y - size.actualBoundingBoxAscent, bottom: y + size.actualBoundingBoxDescent });
          };
          draw();
          delete context.fillText;
          return texts;
        }
        function isLegible(draw) {
          const texts = textsOf(draw);
          texts.forEach((a, index) => {
            const b = texts.slice(0, index).find((b) => Math.min(a.right, b.right) > Math.max(a.left, b.left)
              && Math.min(a.bottom, b.bottom) > Math.max(a.top, b.top));
            if (b) throw new Error(`[${a.text}] overlaps [${b.text}]`);
          });
          return texts.length > 1;
        }
        const times = (count) => [...Array(count).keys()];
        """

    func testRunTimelineLabelsDoNotOverlap() throws {
        let everyZoom = "showAll(), times(12).every(() => (zoom(0.7), isLegible(draw)))"
        let everyEvent = "showEnd(), times(40).every(() => (step(-1), isLegible(draw)))"
        for record in [crowdedRecord(), sampleRecord(since: 3_200_000), sampleOfGroups(), sampleOfClients()] {
            try expect(
                [
                    ("as it opens", "isLegible(draw)"),
                    ("at every zoom", everyZoom),
                    ("with any event selected", everyEvent),
                    ("in linear time", "toggleScale(), " + everyZoom),
                    ("on a phone", "canvas.style.width = '360px', " + everyZoom),
                ], inPage: String(decoding: RunPage(of: record).html, as: UTF8.self), helpers: Self.overlaps)
        }
    }

    func testImportantLabelsAreNotOmitted() throws {
        let shows = "const shows = (part) => textsOf(draw).some(({ text }) => text.includes(part));"
        try expect(
            [
                ("the violation", "showAll(), shows('noLeader')"),
                ("the selected message", "select(run.messages.get(21).send), shows('AppendEntries term')"),
                ("a note, given room", "times(3).forEach(() => zoom(0.5)), shows('sends heartbeat')"),
            ], inPage: String(decoding: RunPage(of: crowdedRecord()).html, as: UTF8.self),
            helpers: Self.overlaps + shows)
    }

    func testHistoryTimelineLabelsDoNotOverlap() throws {
        let history = (0..<60).map { number in
            ClientOperation<KeyValueModel.Input, KeyValueModel.Output>(
                client: number % 3, input: .put(key: "x", value: "WWWWWWWWWWWWWWWWWWWW\(number)"), output: .done,
                call: number * 10, end: number * 10 + 29)
        }
        let marks = (0..<20).map { TimeMark(time: 250 + $0 * 5, text: "server \($0) crashes") }
        let model = KeyValueModel()
        try expect(
            [("at every zoom", "show(first, last), times(10).every(() => (zoom(0.7), isLegible(drawChart)))")],
            inPage: Explanation(of: try check(history, model), history, model, marks: marks).page(title: "crowded"),
            helpers: Self.overlaps)
    }

    func testThePageRewordsStoredTextAsReportsDo() throws {
        let table = rewordings.map { "\($0.stored)=\($0.displayed)" }.joined(separator: ";")
        try expect([("the tables agree", "rewordings.map((pair) => pair.join('=')).join(';') === '\(table)'")])
    }

    /// Thirty terms in a row, each with a note, a partition, and a message that arrives twice.
    private func crowdedRecord() -> [UInt8] {
        var lines = [#"{"t":0,"kind":"run","version":1}"#]
        func add(_ microseconds: Int, _ kind: String, on server: Int, _ fields: String) {
            lines.append(#"{"t":\#(microseconds * 1000),"kind":"\#(kind)","on":"S\#(server)",\#(fields)}"#)
        }
        for server in 0..<3 {
            add(0, "machine", on: server, #""server":true,"group":"S""#)
            add(0, "start", on: server, #""id":0"#)
        }
        for term in 1...30 {
            let time = term * 2000
            let leader = term % 3
            let follower = (term + 1) % 3
            let log = #""log":{"from":\#(term),"terms":[\#(term)]}"#
            add(time, "state", on: leader, #""state":{"role":"leader","term":\#(term),\#(log)}"#)
            add(time, "note", on: leader, #""text":"sends heartbeats for term \#(term)""#)
            let body = #""rpc":"AppendEntries","body":{"term":\#(term)}"#
            add(time, "send", on: leader, #""id":\#(term),"to":"S\#(follower)",\#(body)"#)
            for delay in [900, 950, 1000] { add(time + delay, "receive", on: follower, #""id":\#(term)"#) }
            add(time + 1000, term % 2 == 0 ? "mend" : "cut", on: 0, #""links":[["S0","S1"]]"#)
        }
        let failure = #"{"kind":"noLeader","t":61000000,"since":60000000,"on":["S0"]}"#
        lines.append(#"{"t":61000000,"kind":"verdict","passed":false,"failure":\#(failure)}"#)
        return Array((lines.joined(separator: "\n") + "\n").utf8)
    }
}
