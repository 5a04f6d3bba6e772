import Sampling
import XCTest

@testable import RunRecord

/// A failure's timeline fills the window, and opens on the violation and its causes.
final class FirstViewTests: PageTestCase {
    private let helpers =
        LabelLayoutTests.overlaps + """
            const isInFrame = (height) => height > above && height < by('lanes').clientHeight;
            const isInView = (time) => x(time) > gutter() && x(time) < canvas.clientWidth;
            const isInWindow = (node) => node.getBoundingClientRect().bottom <= innerHeight;
            function isInList(node) {
              const [item, list] = [node, node.closest('.causes')].map((each) => each.getBoundingClientRect());
              return item.top >= list.top && item.bottom <= Math.min(list.bottom, by('panel').offsetTop);
            }
            function isNumbered({ number, on, t }) {
              return textsOf(draw).some(({ text, left, bottom }) => text === String(number) && isInFrame(bottom)
                && Math.abs(left - x(t)) < 50 && Math.abs(bottom - heightOf(on)) < 8);
            }
            const kinds = (events) => events.map(({ kind }) => kind);
            const steps = () => causeSteps.map(({ on, events }) => `${on} ${kinds(events)}`).join('; ');

            """

    /// - Parameter sizes: the page is checked once in each window.
    private func check(
        _ conditions: [(what: String, script: String)], in record: [UInt8], sizes: [String] = ["1440,900"],
        line: UInt = #line
    ) throws {
        for size in sizes {
            try expect(
                conditions.map { ("\($0.what) at \(size)", $0.script) },
                inPage: String(decoding: RunPage(of: record).html, as: UTF8.self), helpers: helpers, window: size,
                line: line)
        }
    }

    private let layout = [
        ("the lanes fill their frame", "Math.abs(shown.height - by('lanes').clientHeight) <= 1"),
        ("which takes most of the window", "shown.height > innerHeight * 0.55 && isInWindow(by('panel'))"),
        ("no labels overlap", "isLegible(draw)"),
        ("the violation is in view", "isInView(run.verdict.failure.t)"),
        ("and named", "textsOf(draw).some(({ text }) => text.startsWith('✗ '))"),
        ("each cause has its number", "framedSteps.length > 1 && framedSteps.every(isNumbered)"),
        ("causes are apart", "framedSteps.every(({ t }, i) => !i || x(t) - x(framedSteps[i - 1].t) > 20)"),
        ("the last is in view in the list", "isInList(document.querySelector('.causes > .steps > :last-child'))"),
    ]

    func testLayoutFitsEveryWindowAndClusterSize() throws {
        let windows = ["1920,1080", "1440,900", "1280,720"]
        // The sample has both extremes: few servers in a large window, and many in a small one.
        for (index, servers) in [3, 5, 15].enumerated() {
            let sizes = (0..<sampleSize(1, of: 3)).map { windows[(index + $0) % 3] }
            try check(layout, in: record(servers: servers), sizes: sizes)
        }
    }

    func testRecordedCausesAreShownAsNumberedSteps() throws {
        let named = [
            ("they are the steps", "steps() === 'S2 state; S0 state,send; S2 receive,state'"),
            ("the last is the violation", "causeSteps.map((step) => step.isViolation).join() === 'false,false,true'"),
            ("which is selected", "view.selected.state.votedFor === 'S0'"),
            ("and described", "textsOf(draw).some(({ text }) => text === '3. receives RequestVote; votedFor = S0')"),
        ]
        try check(named, in: record(servers: 3))
        let whole = record(servers: 3)
        let shortened = ShortenedRecord.lines(of: whole, limit: whole.count / 2)
        try check(named + [("it is shortened", "run.events.some(({ kind }) => kind === 'gap')")], in: shortened)
    }

    func testTheProblemAndTheViolatingStepAreInViewBesideManyWords() throws {
        let words = String(repeating: "Many words. ", count: 200)
        let long = String(decoding: record(servers: 15), as: UTF8.self)
            .replacing(#""kind":"votedForOutdated""#, with: #""kind":"votedForOutdated","question":"\#(words)""#)
            .replacing(#""rpc":"RequestVote""#, with: #""rpc":"\#(words.prefix(180))""#)
        try check(
            [
                ("the step is in the list", "isInList(document.querySelector('.steps .bad'))"),
                ("and in the drawing", "isNumbered(causeSteps.at(-1))"),
                ("the problem is in view", "document.querySelector('.words').scrollTop === 0"),
            ], in: Array(long.utf8), sizes: ["1280,800"])
    }

    func testOnlyLostMessagesAndServersWithoutAMajorityAreRed() throws {
        let lines =
            [#"{"t":0,"kind":"run","version":1}"#]
            + (0..<3).map { #"{"t":0,"kind":"machine","on":"S\#($0)","server":true,"group":"S"}"# }
            + [#"{"t":1,"kind":"cut","links":[["S2","S0"],["S0","S2"],["S2","S1"],["S1","S2"]]}"#]
            + [1, 2, 3, 900_000_000].enumerated().flatMap { id, delay in
                [
                    #"{"t":\#(10 * id + 10),"kind":"send","on":"S0","id":\#(id),"to":"S1","rpc":"Ping","body":{}}"#,
                    #"{"t":\#(10 * id + 10 + delay),"kind":"receive","on":"S1","id":\#(id)}"#,
                ]
            } + [#"{"t":900000050,"kind":"verdict","passed":true}"#]
        let isRed = """
            ((body) => { let red = false; const stroke = pen.stroke;
              pen.stroke = () => { red ||= pen.strokeStyle === theme.bad; }; body(); pen.stroke = stroke; return red; })
            """
        try check(
            [
                ("the late message is named", "showAll(), textsOf(draw).some(({ text }) => text === 'late')"),
                ("but not red", "view.selected = undefined, !\(isRed)(drawMessages)"),
                ("the majority is not", "!\(isRed)(() => drawServer(shown.of.get('S0')))"),
                ("the other server is", "\(isRed)(() => drawServer(shown.of.get('S2')))"),
            ], in: Array((lines.joined(separator: "\n") + "\n").utf8))
    }

    func testARecordWithoutCausesShowsTheMessagesThatLedToItsLastStep() throws {
        let chain = ("they are the steps", "steps() === 'S0 state,send; S2 receive,state'")
        try check(layout + [chain], in: record(servers: 3, namesCauses: false))
    }

    func testInitialViewIncludesStartOfStall() throws {
        let beginning = ("the beginning is in view", "isInView(1e9) && x(end) - x(1e9) > canvas.clientWidth / 2")
        try check(layout + [beginning], in: record(servers: 5, since: 1_000_000_000))
    }

    func testLostMessageIsShownAtItsSendTime() throws {
        let lines = [
            #"{"t":0,"kind":"run","version":1}"#,
            #"{"t":1000,"kind":"send","on":"S0","id":1,"to":"S1","rpc":"Ping","body":{}}"#,
            #"{"t":2000,"kind":"send","on":"S0","id":2,"to":"S1","rpc":"Get","body":{}}"#,
            #"{"t":3000,"kind":"receive","on":"S1","id":2}"#,
            #"{"t":4000,"kind":"lost","on":"S0","id":2,"why":"unanswered"}"#,
            #"{"t":9000,"kind":"lost","on":"S1","id":1,"why":"lost"}"#,
            #"{"t":9000,"kind":"verdict","failure":{"kind":"stuck","t":9000,"on":["S0"],"causes":[4,5]}}"#,
        ]
        let words = "sends Ping, which does not reach S1|gets no reply to Get, whose handler returned nil"
        try check(
            [
                ("the times", "causeSteps.map(({ t }) => t).join() === '1000,4000'"),
                ("the words", "causeSteps.map(stepWords).join('|') === '\(words)'"),
            ], in: Array((lines.joined(separator: "\n") + "\n").utf8))
    }

    /// S1 sends heartbeats for ten seconds, and the last server gets an entry after two. At the end, that server votes
    /// for S0, within a millisecond of the request.
    private func record(servers: Int, namesCauses: Bool = true, since: Int? = nil) -> [UInt8] {
        var lines = [#"{"t":0,"kind":"run","version":1}"#]
        var causes: [Int] = []
        func add(_ microseconds: Int, _ kind: String, on server: Int, _ fields: String, isCause: Bool = false) {
            if isCause { causes.append(lines.count) }
            lines.append(#"{"t":\#(microseconds * 1000),"kind":"\#(kind)","on":"S\#(server)",\#(fields)}"#)
        }
        for server in 0..<servers {
            add(0, "machine", on: server, #""server":true,"group":"S""#)
            add(0, "state", on: server, #""state":{"role":"\#(server == 1 ? "leader" : "follower")","term":1}"#)
        }
        let voter = servers - 1
        for round in 1...100 {
            let time = round * 100_000
            let follower = 2 + round % (servers - 2)
            add(time, "note", on: 1, #""text":"sends a heartbeat""#)
            add(time, "send", on: 1, #""id":\#(round),"to":"S\#(follower)","rpc":"AppendEntries","body":{"term":1}"#)
            add(time + 900, "receive", on: follower, #""id":\#(round)"#)
            guard round == 20 else { continue }
            add(time + 950, "state", on: voter, #""state":{"log":{"from":1,"terms":[1]}}"#, isCause: true)
        }
        add(10_050_000, "state", on: 0, #""state":{"role":"candidate","term":2}"#, isCause: true)
        add(10_050_000, "send", on: 0, #""id":101,"to":"S\#(voter)","rpc":"RequestVote","body":{}"#, isCause: true)
        add(10_050_400, "receive", on: voter, #""id":101"#, isCause: true)
        add(10_050_400, "state", on: voter, #""state":{"votedFor":"S0"}"#, isCause: true)
        let keys =
            namesCauses ? #","causes":\#(causes),"violation":\#(since == nil ? Array(causes.suffix(2)) : [])"# : ""
        let times = #""t":10050400000,"since":\#(since.map(String.init) ?? "null")"#
        let failure = #"{"kind":"votedForOutdated",\#(times),"on":["S\#(voter)","S0"]\#(keys)}"#
        lines.append(#"{"t":10050400000,"kind":"verdict","passed":false,"failure":\#(failure)}"#)
        return Array((lines.joined(separator: "\n") + "\n").utf8)
    }
}
