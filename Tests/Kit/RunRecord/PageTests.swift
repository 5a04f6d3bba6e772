import Foundation
import XCTest

@testable import RunRecord

/// Tests a run's timeline page as text and, if Chromium is installed, in a browser.
final class PageTests: PageTestCase {
    private func page() -> String { String(decoding: RunPage(of: sampleRecord()).html, as: UTF8.self) }

    func testPageIsSelfContained() {
        let page = page()
        for text in ["http:", "https:", "src=", "<link", "@import", "import("] {
            XCTAssertFalse(page.contains(text), text)
        }
        // The only closing tags belong to the record's script and the page's script. The tag inside the record is
        // escaped.
        XCTAssertEqual(page.components(separatedBy: "</script>").count, 3)
    }

    func testKeysStepThroughEventsAndJumpToCauses() throws {
        try expect([
            ("Home selects the set-up, which is one event", "press('Home'), view.selected.i === 1"),
            ("in a word", "sentence(view.selected) === 'set-up: S0, S1 start'"),
            ("a step forward", "press('ArrowRight'), view.selected.i === 2"),
            ("and back", "press('ArrowLeft'), view.selected.i === 1"),
            ("of one machine", "press('ArrowRight', true), view.selected.on === 'S1' && view.selected.i > 2"),
            (
                "a vote follows from its request",
                "select(vote), causesOf(vote)[0].id === 1 && causesOf(vote)[0].kind === 'receive'"
            ),
            (
                "the cause is jumped to, and shows its past",
                "press('c'), view.selected.kind === 'receive' && view.past.has('S0')"
            ),
            (
                "what came after is no cause",
                "view.past.get('S0') < run.events.findIndex((event) => event.state?.role === 'leader')"
            ),
            ("the past goes away", "press('p'), view.past === undefined"),
            (
                "and on the way back to the violation",
                "press('c'), view.past && (press('v'), view.past === undefined && !location.hash.includes('past'))"
            ),
        ])
    }

    func testOperationResultLinksToItsCauses() throws {
        let answer = "select(run.events.find((event) => event.kind === 'return' && event.on === "
        try expect(
            [
                ("it follows from the reply", answer + "'C0')), press('c'), view.selected.id === 2"),
                ("which the server sent", "press('c'), view.selected.kind === 'send' && view.selected.on === 'S0'"),
                (
                    "when it had got the question",
                    "press('c'), view.selected.kind === 'receive' && view.selected.id === 1"
                ),
                (
                    "a test's answer follows from what the server was",
                    answer + "'the test')), press('c'), view.selected.state.role === 'leader'"
                ),
                ("a read shows the write before it", "writeBefore(run.operations.get(3).call).id === 4"),
            ], in: sampleOfClients())
    }

    func testTimeAxisStaysVisibleWhileLanesScroll() throws {
        // The time axis has a plain background, and the lanes are shaded.
        let colour = "(top) => pen.getImageData(gutter() + 2, top + 3, 1, 1).data.join()"
        try expect([
            ("lanes that fit scroll nowhere", "scrolledAway() === 0"),
            (
                "in a low frame they do",
                "by('lanes').style.maxHeight = '40px', by('lanes').scrollTop = 40, draw(), scrolledAway() === 40"
            ),
            ("and the times move along", "(\(colour))(40) === (\(colour))(0)"),
            (
                "back at the top there is a lane",
                "by('lanes').scrollTop = 0, draw(), (\(colour))(40) !== (\(colour))(0)"
            ),
        ])
    }

    func testServerTableShowsStateAtCursor() throws {
        try expect([
            (
                "a value without a name has none in words",
                "brief({ voters: { majority: { _0: [0, 1] } }, _id: 1 }) === '(voters (majority (0 1)), _id 1)'"
            ),
            (
                "a case has no empty brackets",
                "fields({ done: { _0: { put: { _0: { ok: {} } } } } }) === 'done (put (ok))'"
            ),
            ("at first nobody has a term", "select(run.events[0]), refreshNow(), cells('S1').includes('')"),
            ("then the voter has one", "select(vote), refreshNow(), cells('S1').join() === 'follower,1,S0,,'"),
            (
                "a log appears",
                "select(run.events.find((event) => event.state?.log)), logOf(machine('S0'), "
                    + "view.selected.i).join() === '1'"
            ),
            ("who is down has none", "select(run.events.at(-1)), refreshNow(), cells('S1')[0] === 'down'"),
        ])
    }

    func testServerTableShowsVotesAndMembersAtCursor() throws {
        let record =
            String(decoding: sampleRecord(), as: UTF8.self) + """
                {"t":10000000,"kind":"state","on":"S0","state":\
                {"voters":"2 of S0, S1 and S2","learners":["S3"],"stateSize":99}}

                """
        try expect(
            [
                (
                    "who has whose votes, also when a voter is gone",
                    "select(run.events.at(-1)), refreshNow(), cells('S0')[3] === 'S0 S1'"
                ),
                (
                    "who takes part, and the state's size",
                    "cells('S0').slice(4).join() === '1,2 of S0, S1 and S2,S3,99'"
                ),
                (
                    "a vote on its way doesn't count yet",
                    "select(vote), refreshNow(), cells('S0')[3] === 'S0'"
                ),
            ], in: Array(record.utf8))
    }

    func testSnapshotIsShownAsOneLogCell() throws {
        try expect(
            [
                ("of the log at the cursor", "refreshNow(), logTexts().join() === 'snapshot up to 6,2'"),
                ("and of that in the lane", "machine('S0').strips.at(-1).tail.join() === '2,2'"),
                (
                    "whose entries are no news",
                    "sentence(run.events[2]) === 'S0 now has log (from 6, terms 2); snapshotIndex 6, was 0'"
                ),
                ("before there were entries", "select(run.events[1]), refreshNow(), logTexts().join() === '1,1,1'"),
            ], in: sampleOfSnapshot())
    }

    func testInFlightMessageIsDrawnToEndOfRun() throws {
        var lines = String(decoding: sampleRecord(), as: UTF8.self).split(separator: "\n")
        let place = try XCTUnwrap(lines.firstIndex { $0.contains("\"lost\"") })
        // S1 is down, and S0 has not noticed.
        lines[place] = #"{"t":9000000,"kind":"send","on":"S0","id":4,"to":"S1","rpc":"AppendEntries","body":{}}"#
        let record = lines.joined(separator: "\n")
        try expect(
            [
                ("one message has not arrived", "all.filter(isUnderWay).map(({ send }) => send.id).join() === '3'"),
                (
                    "nor would one to a server that is down, but that is lost",
                    "view.selected = run.messages.get(4).send, refreshNow(), "
                        + "by('event').textContent.includes(`S1 can't be reached`)"
                ),
                (
                    "its line goes to the end of the run",
                    "press('0'), refreshNow(), targets.some(({ event, line }) => event?.id === 3 && line[2] === x(end))"
                ),
            ], in: Array(record.utf8))
    }

    func testFiltersSearchAndLinksControlSelection() throws {
        try expect([
            (
                "a filter hides its messages from steps",
                "view.hidden.add('RequestVote'), press('Home'), passed().every((event) => rpcOf(event) !== "
                    + "'RequestVote')"
            ),
            (
                "search finds an event",
                "document.getElementById('search').value = 'crashes', search(1), view.selected.kind === 'crash'"
            ),
            (
                "and says if there is none",
                "document.getElementById('search').value = 'xyz', search(1), "
                    + "document.getElementById('found').textContent === 'nothing found'"
            ),
            ("a link selects its event", "location.hash = '#e3', openLink() && view.selected.i === 3"),
            ("a broken link does nothing", "location.hash = '#e999', !openLink() && view.selected.i === 3"),
            (
                "both scales keep the order",
                "[1, 2].every(() => (toggleScale(), run.events.every((event, i) => !i || placeOf(event.t) >= "
                    + "placeOf(run.events[i - 1].t))))"
            ),
            ("all of the run can be seen", "press('0'), isSeen(0, 0) && isSeen(end, end)"),
        ])
    }

    func testSearchShortcutsNavigateMatches() throws {
        try expect([
            ("the field gets the keys", "press('/'), document.activeElement === by('search')"),
            (
                // Chromium also fires a `search` event on Enter, which must not advance the selection again.
                "Enter goes to the first match, and not on to the second",
                "press('Home'), by('search').value = 's0 receives', pressInSearch('Enter'), "
                    + "by('search').dispatchEvent(new Event('search')), by('found').textContent === '1 of 1' "
                    + "&& view.selected.id === 2"
            ),
            ("then keys are the picture's", "document.activeElement === canvas"),
            (
                "the matches are counted",
                "by('search').value = 'receives from', press('Home'), press('n'), press('n'), "
                    + "by('found').textContent === '2 of 3'"
            ),
            ("back", "press('N'), by('found').textContent === '1 of 3'"),
            ("and around", "press('N'), by('found').textContent === '3 of 3'"),
            (
                "Escape leaves the text there",
                "press('/'), pressInSearch('Escape') === false && document.activeElement === canvas"
            ),
            (
                "which is selected when one searches again",
                "press('/'), by('search').selectionStart === 0 && by('search').selectionEnd === 'receives from'.length"
            ),
        ])
    }

    func testGroupsCollapseAndShardMovesAreShown() throws {
        try expect(
            [
                (
                    "each group is one lane",
                    "shown.filter((lane) => lane.kind === 'group').length === 2 && shown.length === 2"
                ),
                (
                    "until it is opened",
                    "toggleGroup('S101'), refreshNow(), shown.map((lane) => lane.name).join() === "
                        + "'S100,S101,S101.0,S101.1'"
                ),
                ("and closed", "press('g'), refreshNow(), shown.length === 2"),
                (
                    "the shard moves",
                    "moves.length === 1 && moves[0].shard === 1 && moves[0].from === 'S100' && moves[0].to === 'S101'"
                ),
                ("when it has gone and come", "moves[0].t === 2e6 && moves[0].arrival === 4e6"),
            ], in: sampleOfGroups())
    }

    func testAllPanelsFitInWindow() throws {
        try expect([
            (
                "lanes, event, servers and failure are in the window",
                "refreshNow(), ['lanes', 'event', 'servers', 'failure'].every((name) => { const box = "
                    + "by(name).getBoundingClientRect(); return box.height > 0 && box.bottom <= innerHeight; })"
            ),
            ("which doesn't scroll", "document.documentElement.scrollHeight <= innerHeight"),
        ])
    }

    func testSelectedClientLaneScrollsIntoView() throws {
        let calls = (0..<60).map { client in
            #"{"t":1000000,"kind":"call","on":"C\#(client)","id":\#(client + 10),"op":"get"}"#
        }
        let record = String(decoding: sampleOfClients(), as: UTF8.self) + calls.joined(separator: "\n")
        let place = "by('lanes').scrollTop"
        try expect(
            [
                ("the last is scrolled to", "select(run.events.at(-1)), refreshNow(), \(place) > 500"),
                ("nothing else scrolls", "\(place) = 300, press('o'), refreshNow(), \(place) === 300"),
                ("and the first", "press('Home'), refreshNow(), \(place) < 100"),
            ], in: Array(record.utf8))
    }

    func testTwoRunsAreShownSideBySide() throws {
        let both = try SideBySide.record(of: sampleRecord(), and: sampleRecord(), marked: "ref ")
        try expect(
            [
                (
                    "each server has a lane",
                    "['S0', 'S1', 'ref S0', 'ref S1'].every((name) => shown.some((lane) => lane.name === name))"
                ),
                ("at one time both lead", "cells('S0')[0] === 'leader' && cells('ref S0')[0] === 'leader'"),
            ], in: both)
    }
}
