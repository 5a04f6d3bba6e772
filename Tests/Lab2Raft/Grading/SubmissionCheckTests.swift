import Harness
import Lab2RaftGrading
import LabKit
import XCTest

final class SubmissionCheckTests: XCTestCase {
    func testAGoodLeaderPasses() {
        assertPasses(Good.self) { cluster in
            try cluster.expectAccepted("first", by: 0, at: 1...1)
            let first = Submission(index: 1, term: 1, isLeader: true)
            for number in 1...3 {
                let next = try XCTUnwrap(cluster.submit("command \(number)", to: 0))
                try cluster.expectNext(next, after: first, number: number, from: 0)
            }
            try cluster.expectAccepted("last", by: 0, at: 5...6)
        }
    }

    func testRefusedCommandIsReported() {
        assertFails(
            Good.self, "commandRefused", nodes: [1], term: 1,
            says: [
                "S1 was the leader a moment ago and should accept 'abc' at index 1 or 2",
                "start() returned that it is not the leader", "S1 and S2: follower in term 1",
            ]
        ) { cluster in
            try cluster.expectAccepted("abc", by: 1, at: 1...2)
        }
    }

    func testRefusalIsReportedDespiteCorrectIndex() {
        assertFails(
            TakesAndDenies.self, "commandRefused", nodes: [0], term: 1, says: ["returned that it is not the leader"]
        ) { cluster in
            try cluster.expectAccepted("abc", by: 0, at: 1...1)
        }
    }

    func testWrongIndexFromStartIsReported() {
        assertFails(
            CountsFromZero.self, "wrongSubmission", nodes: [0], term: 1, index: 0,
            says: ["should accept 'abc' at index 1, but start() returned index 0"]
        ) { cluster in
            try cluster.expectAccepted("abc", by: 0, at: 1...1)
        }
    }

    func testNonConsecutiveIndexIsReported() {
        assertFails(
            CountsFromZero.self, "wrongSubmission", nodes: [0], term: 1, index: 1,
            says: ["S0's start() returned index 1 for command 3 of a series", "got index 5, so this one must get 7"]
        ) { cluster in
            _ = cluster.submit("first", to: 0)
            let next = try XCTUnwrap(cluster.submit("next", to: 0))
            let first = Submission(index: 5, term: 1, isLeader: true)
            try cluster.expectNext(next, after: first, number: 2, from: 0)
        }
    }

    func testSubmittingToCrashedServerIsTestError() {
        assertFails(Good.self, "testError", nodes: [0], says: ["the test submits 'abc' to S0, which is down"]) {
            cluster in
            cluster.crash(0)
            try cluster.expectAccepted("abc", by: 0, at: 1...1)
        }
    }

    func testLogWithAllExpectedCommandsPasses() {
        assertPasses(Good.self) { cluster in
            try cluster.expectAll(["a", "b"], in: ["a", "b", "c"], seenBy: "its client saw it applied")
        }
    }

    func testLostCommandIsReported() {
        assertFails(
            Good.self, "lostCommand",
            says: ["'b' is not in the log, though its client saw it applied", "lose entries in a crash"]
        ) { cluster in
            try cluster.expectAll(["a", "b"], in: ["a", "c"], seenBy: "its client saw it applied")
        }
    }
}

/// `start` returns the correct index, but denies that the server is the leader.
private actor TakesAndDenies: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func start(_ command: [UInt8]) -> Submission {
        Submission(index: append(command).index, term: 1, isLeader: false)
    }
}

/// A leader whose first index is 0.
private actor CountsFromZero: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func start(_ command: [UInt8]) -> Submission {
        Submission(index: append(command).index - 1, term: 1, isLeader: true)
    }
}
