import Foundation
import XCTest

/// `labs check`: the verdict is the exit status.
final class CheckProcessTests: ProcessTestCase {
    override func setUpWithError() throws {
        try super.setUpWithError()
        let put = #"{"client":1,"op":"put","key":"x","value":"a","call":1,"end":2}"#
        // This history is too long to check within a small step budget.
        let long = (1...6).flatMap {
            [
                #"{"client":\#($0),"op":"cas","old":1,"new":1,"output":false,"call":1,"end":9}"#,
                #"{"client":\#($0),"op":"write","value":\#($0 % 2),"call":10,"end":19}"#,
            ]
        }
        let files: [String: [String]] = [
            "good.jsonl": [put],
            "bad.jsonl": [put, #"{"client":2,"op":"get","key":"x","output":"","call":3,"end":4}"#],
            "broken.jsonl": [put, #"{"client":2,"op":"get","key":"#],
            "good.log": ["INFO  jepsen.util - 1\t:invoke\t:read\tnil", "INFO  jepsen.util - 1\t:ok\t:read\tnil"],
            "open.txt": [#"{:process 1, :type :invoke, :f :get, :key "x", :value nil}"#],
            "long.jsonl": long,
            "short.jsonl": [#"{"client":1,"op":"read","output":5,"call":1,"end":2}"#],
            "skew.txt": [
                "0 :invoke :txn [[:r 1 nil] [:append 2 1]]", "1 :invoke :txn [[:r 2 nil] [:append 1 1]]",
                "0 :ok :txn [[:r 1 nil] [:append 2 1]]", "1 :ok :txn [[:r 2 nil] [:append 1 1]]",
            ],
            "conflict.txt": [
                "0 :ok :txn [[:r 1 nil] [:append 2 1] [:append 3 1]]",
                "1 :ok :txn [[:r 2 nil] [:append 1 1] [:append 3 2]]",
            ],
            "failed.txt": ["0 :invoke :txn [[:r 1]]", "1 :invoke :txn [[:r 1]]", "0 :fail :txn nil"],
            "empty": [],
            "folder/empty": [],
        ]
        for (name, lines) in files { try write(lines.map { $0 + "\n" }.joined(), to: name) }
    }

    func testExitStatusMatchesVerdict() throws {
        try expect(
            labs: "check",
            [
                (["good.jsonl"], 0, "good.jsonl: linearizable"),
                (["good.log"], 0, "good.log: linearizable"),
                (["bad.jsonl"], 1, "it must see everything"),
                (["--budget", "3", "long.jsonl"], 4, "A larger budget"),
            ])
    }

    func testAHistoryWithoutACompletedOperationIsUndecided() throws {
        try write("0 :invoke :write 1\n0 :fail :write 1\n", to: "refused.txt")
        try write(
            #"{"client":1,"op":"versioned-put","value":"a","version":0,"output":"maybe","call":1,"end":2}"#,
            to: "maybe.jsonl")
        try expect(
            labs: "check",
            [
                (["empty"], 4, "empty: undecided (no model needed, 0 operations"),
                (["--model", "key-value", "empty"], 4, "nothing was checked"),
                (["refused.txt"], 4, "nothing was checked"),
                (["maybe.jsonl"], 4, "nothing was checked"),
                (["open.txt", "--html", "open.html"], 4, "nothing was checked"),
            ])
        try expect(file: "open.html", contains: "nothing was checked")
    }

    func testTimesThatContradictTheFileMustGiveTheSameVerdict() throws {
        for read in ["nil", "1", "2"] {
            try write(
                """
                {:process 0 :type :invoke :f :write :value 1 :time 1}
                {:process 1 :type :invoke :f :read :value nil :time 5}
                {:process 0 :type :ok :f :write :value 1 :time 2}
                {:process 1 :type :ok :f :read :value \(read) :time 6}
                """, to: "\(read).edn")
        }
        try expect(
            labs: "check",
            [
                (["nil.edn"], 4, "the order of the times gives 'not linearizable'. Sort the events"),
                (["1.edn"], 0, "give the same verdict"),
                (["2.edn"], 1, "The time on line 3 is earlier than the time on line 2."),
            ])
    }

    func testAClientsOwnOperationsNeverOverlap() throws {
        let put = #"{"client":0,"op":"put","key":"x","value":"a","call":1,"end":2}"#
        for (name, client, output) in [("stale", 0, ""), ("fresh", 0, "a"), ("wrong", 0, "b"), ("other", 1, "")] {
            let get = #"{"client":\#(client),"op":"get","key":"x","output":"\#(output)","call":2,"end":3}"#
            let between = #"{"client":0,"op":"put","key":"y","value":"a","call":2,"end":2}"#
            try write([put, between, get].joined(separator: "\n"), to: name)
        }
        try expect(
            labs: "check",
            [
                (["stale"], 4, "first on line 3"), (["fresh"], 0, "linearizable"), (["other"], 0, "linearizable"),
                (["wrong"], 1, "not linearizable"),
            ])
    }

    func testAnEventWithoutItsColonIsNotSkipped() throws {
        try write("0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 ok :read 5\n", to: "typo.txt")
        try expect(labs: "check", [(["typo.txt"], 2, "typo.txt:4: the type 'ok' lacks its colon")])
    }

    func testWorstVerdictDeterminesExitStatus() throws {
        try expect(
            labs: "check",
            [
                (["--budget", "3", "long.jsonl", "short.jsonl"], 1, "undecided"),
                (["broken.jsonl", "bad.jsonl"], 2, "broken.jsonl:2: "),
            ])
    }

    func testJSONFormatReportsVerdictsAndErrors() throws {
        try expect(
            labs: "check",
            [
                (["--format", "json", "bad.jsonl"], 1, #""verdict":"not linearizable""#),
                (["--format", "json", "broken.jsonl"], 2, #""line":2"#),
                (["--format", "json", "good.log"], 0, #""verdict":"linearizable""#),
                (["--format", "json", "good.log", "empty"], 4, #""peakBytes":"#),
            ])
    }

    func testHTMLOptionWritesTimelines() throws {
        try expect(
            labs: "check",
            [
                (["bad.jsonl", "--html", "page.html"], 1, "not linearizable"),
                (["bad.jsonl", "good.log", "--html", "pages"], 1, "not linearizable"),
                (["--html", "good.log", "good.log"], 2, "would overwrite"),
                (["--html", "/dev/null/page.html", "good.log"], 2, "/dev/null"),
            ])
        for page in ["page.html", "pages/bad.jsonl.html", "pages/good.log.html"] {
            try expect(file: page, contains: "</html>")
        }
        try expect(file: "good.log", contains: "INFO  jepsen.util")
    }

    func testIsolationOptionChecksTransactions() throws {
        try expect(
            labs: "check",
            [
                (["--isolation", "snapshot-isolation", "skew.txt"], 0, "snapshot-isolation satisfied (2 transactions"),
                (["--isolation", "serializable", "skew.txt", "--html", "skew.html"], 1, "Anomaly: write skew (G2)"),
                (["--isolation", "serializable", "--format", "json", "skew.txt"], 1, #""lines":[1,2]"#),
                (["--isolation", "snapshot-isolation", "--budget", "1", "conflict.txt"], 4, "Raise --budget"),
                (["--isolation", "serializable", "good.log"], 2, "good.log:1: "),
                (["--isolation", "serializable", "--model", "lock", "skew.txt"], 2, "--model does not apply"),
                (["--isolation", "strong", "skew.txt"], 2, "read-committed or snapshot-isolation"),
                (["--isolation", "strong-serializable", "skew.txt"], 1, "strict-serializable violated"),
                (["--isolation", "serializable", "failed.txt"], 4, "0 committed, 1 failed, 1 unknown"),
                (["skew.txt"], 2, "pass --isolation"),
            ])
        try expect(file: "skew.html", contains: "<svg")
    }

    func testALongCycleIsAbridged() throws {
        let cycle = (0..<500).map { "\($0) :ok :txn [[:r \($0) nil] [:append \(($0 + 1) % 500) 1]]\n" }
        try write(cycle.joined(), to: "cycle.txt")
        let output = try expect([labs, "check", "--isolation", "serializable", "cycle.txt"], 1, "486 more lines")
        XCTAssertLessThan(output.split(separator: "\n").count, 30)
        XCTAssert(output.contains("must come before itself"), output)
    }

    func testWrongUsageExitsWithStatus2() throws {
        try expect(
            labs: "check",
            [
                (["--model", "cas-register", "good.jsonl"], 2, "cas-register"),
                (["nowhere"], 2, "no such file"),
                (["folder"], 2, "is a folder"),
                ([], 2, "is missing"),
                (["--speed", "good.log"], 2, "'--speed' is not an option"),
                (["--model", "queue", "good.log"], 2, "cas-register or key-value"),
                (["--format", "xml", "good.log"], 2, "text or json"),
                (["--budget", "0", "good.log"], 2, "--budget 0 is not"),
            ])
    }
}
