import Foundation
import Linearizability
import Serializability
import TransactionFiles
import XCTest

final class TransactionFileTests: XCTestCase {
    private func file(_ lines: [String]) throws -> TransactionFile {
        try TransactionFile(Array(lines.joined(separator: "\n").utf8))
    }

    func testEveryFormatGivesTheSameTransactions() throws {
        let events = [
            (0, "invoke", "[[:append 1 5] [:r 2 nil]]"), (1, "invoke", "[[:r 1 nil]]"),
            (2, "invoke", "[[:append 2 6]]"),
            (0, "info", "[[:append 1 5] [:r 2 nil]]"), (1, "ok", "[[:r 1 [5]]]"), (2, "fail", "[[:append 2 6]]"),
            (1, "invoke", "[]"),
        ]
        func json(_ edn: String) -> String {
            [(" ", ","), (":append", #""append""#), (":r", #""r""#), ("nil", "null")]
                .reduce(edn) { $0.replacingOccurrences(of: $1.0, with: $1.1) }
        }
        let edn = events.map { "{:process \($0), :type :\($1), :f :txn, :value \($2)}" }
        let text = events.map { "\($0)\t:\($1)\t:txn\t\($2)" }
        let formats = [
            edn + ["{:process :nemesis, :type :info, :f :kill}", "{:process -1, :type :info, :f :kill}"],
            ["["] + edn.map { "#jepsen.history.Op" + $0 } + ["]"],
            events.map { #"{"process":\#($0),"type":"\#($1)","value":\#(json($2))}"# },
            text + [":nemesis\t:info\t:start\tnil"],
            ["INFO starting"] + text.map { "INFO [2021-02-26 13:13:46,251] jepsen worker 1 - jepsen.util \($0)" },
            events.map { #"{"logger_name":"jepsen.util","message":"\#($0) :\#($1) :txn \#($2)"}"# },
        ]
        for lines in formats {
            let transactions = try file(lines).transactions
            XCTAssertEqual(transactions.map(\.outcome), [.unknown, .committed, .aborted, .unknown], lines[1])
            XCTAssertEqual(transactions.map(\.start), [1, 2, 3, 7])
            XCTAssertEqual(transactions.map(\.end), [nil, 5, nil, nil])
            XCTAssertEqual(
                transactions.map(\.operations),
                [
                    [.append(key: "1", value: "5"), .read(key: "2", list: [])], [.read(key: "1", list: ["5"])],
                    [.append(key: "2", value: "6")], [],
                ])
        }
    }

    func testValuesWithDifferentTypesOrBytesAreDistinct() throws {
        let value = "[[:append 1 1] [:append 1 \"1\"] [:append 1 \"\u{c5}\"] [:append 1 \"\u{212b}\"]]"
        XCTAssertEqual(try file(["0 :ok :txn \(value)"]).verdict(at: .serializable, budget: 1).word, "satisfied")
    }

    func testAHistoryWithoutACommitIsUndecided() throws {
        let invoke = "0 :invoke :txn [[:append 1 1]]"
        for lines in [[invoke], [invoke, "0 :fail :txn nil"], [invoke, "0 :info :txn nil"]] {
            for level in IsolationLevel.allCases {
                let verdict = try file(lines).verdict(at: level, budget: 100)
                XCTAssertEqual(verdict.word, "undecided")
                XCTAssert(verdict.page(title: "", level: level).contains("nothing was checked"))
            }
        }
    }

    func testOnlyACommittedReadNeedsAResult() throws {
        let invoke = "0 :invoke :txn [[:r 1]]"
        let history = try file([invoke, "0 :fail :txn [[:r 1]]", invoke, "0 :ok :txn [[:r 1 [2]]]"])
        XCTAssertEqual(history.transactions.last?.operations, [.read(key: "1", list: ["2"])])
        XCTAssertThrowsError(try file([invoke, "0 :ok :txn [[:r 1]]"]))
    }

    func testStrictSerializabilityCheckRequiresInvocations() throws {
        let history = try file(["{:type :ok, :value [[:append :x 1]]}", "{:type :ok, :value [[:r :x []]]}"])
        XCTAssertEqual(try history.verdict(at: .serializable, budget: 1).word, "satisfied")
        XCTAssertEqual(history.warnings(at: .serializable).count, 1)
        XCTAssertThrowsError(try history.verdict(at: .strictSerializable, budget: 1))
    }

    func testTimesThatContradictTheFileMustGiveTheSameVerdict() throws {
        func verdict(reading list: String, at level: IsolationLevel) throws -> String {
            try file([
                "{:process 0 :type :invoke :value [[:append :x 1]] :time 1}",
                "{:process 1 :type :invoke :value [[:r :x nil]] :time 5}",
                "{:process 0 :type :ok :value [[:append :x 1]] :time 2}",
                "{:process 1 :type :ok :value [[:r :x \(list)]] :time 6}",
            ]).verdict(at: level, budget: 100).word
        }
        XCTAssertEqual(try verdict(reading: "[]", at: .strictSerializable), "undecided")
        XCTAssertEqual(try verdict(reading: "[]", at: .serializable), "satisfied")
        XCTAssertEqual(try verdict(reading: "[1]", at: .strictSerializable), "satisfied")
        XCTAssertEqual(try verdict(reading: "[2]", at: .strictSerializable), "violated")
    }

    func testAMalformedHistoryHasOneErrorWithItsLine() {
        let invoke = "0 :invoke :txn [[:append 1 1]]"
        let examples: [([String], Int, String)] = [
            ([invoke, invoke], 2, "still open"),
            ([invoke, "1 :ok :txn [[:r 1 nil]]"], 2, "has not invoked"),
            (["1 :ok :txn [[:r 1 nil]]", invoke], 1, "has not invoked"),
            ([invoke, "0 :ok :txn [[:append 1 2]]"], 2, "invoked other operations on line 1"),
            (["{:type :invoke :value []}", "{:type :info :value [[:append 1 2]]}"], 2, "invoked other operations"),
            ([invoke, "0 :ok :txn nil"], 2, "is not a transaction"),
            ([invoke, "1 :invoke :txn [[:append 1 1]]"], 2, "here and on line 1"),
            ([invoke, "1 :invoke :txn [[:w 1 1]]"], 2, "list-append"),
            ([invoke, "1 :invoke :txn [[:r 1 7]]"], 2, "list-append"),
            ([invoke, "1 :invoke :txn [[:append 1]]"], 2, "list-append"),
            ([invoke, "1 :invoke :txn [[:append 1 2]"], 2, "never closed"),
            (["0 :invoke :read nil"], 1, "leave out --isolation"),
            ([#"{"client":1,"op":"get","key":"x","call":1}"#], 1, "JSON lines"),
            ([#"{"logger_name":"other","message":"hello"}"#], 1, "not a history"),
            (["", "hello"], 2, "not a history"),
        ]
        for (lines, line, words) in examples {
            XCTAssertThrowsError(try file(lines).verdict(at: .serializable, budget: 1), "\(lines)") { error in
                XCTAssertEqual((error as? HistoryFileError)?.line, line, "\(lines)")
                XCTAssert("\(error)".contains(words), "\(error)")
            }
        }
    }

    func testThePageDrawsTheCycleAndEscapesText() throws {
        let history = try file([
            #"{:type :ok, :value [[:r "<b>" nil] [:append 2 1]]}"#,
            #"{:type :ok, :value [[:r 2 nil] [:append "<b>" 1]]}"#,
        ])
        let page = try history.verdict(at: .serializable, budget: 1).page(title: "<b>", level: .serializable)
        XCTAssertEqual(page.components(separatedBy: "<path").count - 1, 2)
        XCTAssert(page.contains("write skew"))
        XCTAssertFalse(page.contains("<b>"))
    }

    func testRealHistoriesGetExpectedVerdicts() throws {
        var folder = URL(fileURLWithPath: #filePath).resolvingSymlinksInPath()
        for _ in 0..<5 { folder.deleteLastPathComponent() }
        folder.append(path: "shared/data/transactions")
        guard FileManager.default.fileExists(atPath: folder.path) else { throw XCTSkip("needs ../shared") }
        let levelsSatisfied = [
            ("postgres-read-committed.edn", 1), ("postgres-repeatable-read.edn", 2), ("postgres-serializable.edn", 4),
            ("elle-paper-example.edn", 1), ("elle-paper-example.json", 1), ("elle-si-without-g-single.edn", 2),
            ("elle-cli-30.edn", 2),
        ]
        for (name, count) in levelsSatisfied {
            let history = try TransactionFile(Array(try Data(contentsOf: folder.appending(path: name))))
            for (index, level) in IsolationLevel.allCases.enumerated() {
                let verdict = try history.verdict(at: level, budget: 10_000_000)
                XCTAssertEqual(verdict.word, index < count ? "satisfied" : "violated", "\(name) \(level)")
            }
        }
    }
}
