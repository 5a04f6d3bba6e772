import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// Work that was handed in but not graded is never called absent.
final class ShardTests: ClassTestCase {
    private let work = ["al/a": "30", "bo/a": "22", "cy/a": "22"]

    override func setUpWithError() throws {
        try useRoster("Username\nal\nbo\ncy\ndi\n")
        try download(work)
    }

    private func run(_ number: Int, stoppingAfter limit: Int? = nil) throws {
        try grade(to: "\(folder)/S\(number)", shard: (number, 2), stoppingAfter: limit)
    }

    private func merge(_ numbers: Int...) throws { try merge(numbers.map { "\(folder)/S\($0)" }, to: grades) }

    func testAShardIsReportedUntilItIsFinished() throws {
        options.testOptions = ["--allow": ["dump"]]
        try run(2)
        options.testOptions = nil
        assertDidNotSay("unfinished")
        try merge(2)
        assertSaid("shard 1 of 2 of Lab2A is missing", "open: Lab2A of al; of cy:", "no submission: di")
        try run(1, stoppingAfter: 1)
        try merge(1, 2)
        try merge()
        assertSaid("shard 1 of 2 of Lab2A did not finish", "open: Lab2A of cy:", "without 1 open grade; import")
        assertDidNotSay("no submission: cy", "shard 2")
        XCTAssert(try text("Grades/scores.csv").contains(",incomplete,"))
        XCTAssertEqual(try GradesFolder(grades).facts["Lab2A"]?.options, ["--allow": ["dump"]])
        try run(1)
        try merge(1)
        assertSaid("; import", "of cy: incomplete -> 22 of 30 (its grading has finished)")
    }

    func testWorkThatCameInAfterItsShardRanWaits() throws {
        for number in 1...2 { try run(number) }
        try download(work.merging(["bo/a": "30", "di/a": "30"]) { $1 })
        try run(1)
        try merge(1, 2)
        assertSaid("shard 2 of 2 of Lab2A ran before the class changed", "open: Lab2A of bo; of di:")
        XCTAssertEqual(try lines("Grades/gradebook.csv").dropFirst(), ["al,30", "bo,", "cy,22", "di,"])
        try grade()
        try merge(1, 2)
        assertSaid("4 of 4 students", "; import")
    }

    func testAnInterruptedClassIsReportedBesideAnotherClass() throws {
        try grade(to: "\(folder)/S1", stoppingAfter: 2)
        try grade(["di/a": "30"], to: "\(folder)/S2")
        try merge(1, 2)
        assertSaid("the grading of Lab2A did not finish", "open: Lab2A of cy:")
    }

    func testADamagedListIsRefusedAndFoldersWithoutOneStillMerge() throws {
        try run(2)
        try put("S2/shards/Lab2A.json", "{")
        assertProblem("Lab2A.json is damaged") { try merge(2) }
        try shell("rm -r S2/shards")
        try merge(2)
        assertSaid("no submission: al", "; import")
    }

    func testAnAssignmentWithoutAnyRecordIsReported() throws {
        try grade()
        part = "Lab2B"
        try run(1, stoppingAfter: 0)
        try merge(1)
        assertSaid("nothing of Lab2B is graded yet")
    }

    func testAFolderWithOneRegradedStudentDoesNotHideAMissingShard() throws {
        try run(2)
        try grade(["bo/a": "30"], to: "\(folder)/S3")
        try merge(2, 3)
        assertSaid("shard 1 of 2 of Lab2A is missing", "of cy: grading has not finished")
        try grade(["cy/a": "30"], to: "\(folder)/S4", stoppingAfter: 0)
        try merge(4)
        assertDidNotSay("duplicate")
    }

    func testAShardSaysThatItMustBeMerged() throws {
        try run(2)
        XCTAssertEqual(output.last?.contains("labs merge"), true)
    }

    func testThePageDoesNotWaitForAReplacedAttempt() throws {
        try download([
            "Lab2A_al_attempt_2027-03-01-10-00-00_a.zip": "0", "Lab2A_al_attempt_2027-03-02-10-00-00_a.zip": "30",
        ])
        try run(2)
        try merge(2)
        XCTAssert(try ClassPage.html(title: "", of: current()).contains("1 of 1 submission graded"))
    }
}
