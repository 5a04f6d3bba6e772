import XCTest

@testable import Bookkeeping

final class ClassroomExportTests: ClassTestCase {
    private let web = """
        name,first_name,last_name,usernames,score,max_score,submissions,submitted_at,late,commit,review,release
        Ann Ash,Ann,Ash,"ann, bob",9,9,2,2027-02-09T10:00:00.000Z,yes,https://github.com/o/ds-raft-ann/commit/1,,
        Cy Cole,Cy,Cole,cy,9,9,1,2027-02-07T10:00:00.000Z,no,https://github.com/o/ds-raft-cy/commit/2,,
        Di Dunn,Di,Dunn,di,0,,0,,,,,
        """
    private let commandLine = """
        username,first_name,last_name,score,max_score,datetime,submission_tag,submitted_by,review_url,late,override
        ann,,,9,9,2027-02-09T10:00:00Z,submit/2027-02-09T10Z-a1b2c3d,bob,https://x/o/ds-raft-ann,,
        ann,,,5,9,2027-02-01T10:00:00Z,submit/2027-02-01T10Z-b1b2c3d,ann,https://x/o/ds-raft-ann,,
        bob,,,5,9,2027-02-01T10:00:00Z,submit/2027-02-01T10Z-b1b2c3d,ann,https://x/o/ds-raft-ann,,
        bob,,,9,9,2027-02-09T10:00:00Z,submit/2027-02-09T10Z-a1b2c3d,bob,https://x/o/ds-raft-ann,,
        cy,Cy,Cole,9,9,2027-02-07T10:00:00Z,submit/2027-02-07T10Z-c1b2c3d,cy,https://x/o/ds-raft-cy,,
        di,Di,Dunn,,,,,,,,
        """

    func testBothExportsGiveTeamsAndTimes() throws {
        try useCourse("time-zone = UTC\nlate-penalty = 10% per day\n[Lab2A]\ndeadline = 2027-02-08\n")
        for export in [web, commandLine].flatMap({ [$0, $0.replacing(/https:[^,]*/, with: "")] }) {
            try shell("rm -rf Grades")
            try useRoster(export)
            if !export.contains("https") { try adjust("all,Lab2A,matched,by name,there are no links") }
            let heads = ["ds-raft-ann/.git/HEAD": "a1b2c3d", "ds-raft-cy/.git/HEAD": "c1b2c3d"]
                .mapValues { $0 + String(repeating: "0", count: 33) }
            try grade(["ds-raft-ann/a": "30", "ds-raft-cy/a": "22"].merging(heads) { $1 })
            XCTAssertEqual(try results(), ["ann": "27", "bob": "27", "Cy": "22"], export)
            assertSaid("3 of 4 students have a grade", "no submission: Di Dunn (di)")
            XCTAssertEqual(attention, [])
            // The class's own roster has neither teams nor times.
            try useRoster("username,first_name,last_name\nann,,\nbob,,\ncy,Cy,Cole\n")
            try merge([], to: grades)
            XCTAssertEqual(try results(), ["ann": "27", "bob": "27", "Cy": "22"], export)
        }
    }

    func testALaterExportMovesNobodyToAnotherRepository() throws {
        let later = web.replacing("\"ann, bob\"", with: "ann").replacing(",cy,", with: ",\"bob, cy\",")
        for export in [web, later] {
            try useRoster(export)
            try grade(["ds-raft-ann/a": "30", "ds-raft-cy/a": "22"])
        }
        assertSaid("no earlier grade of Lab2A changed", "Lab2A keeps its teams")
    }

    func testAnotherAssignmentsExportCanBeReplaced() throws {
        for export in [web.replacing("ds-raft", with: "ds-kv"), web] {
            try useRoster(export)
            try grade(["ds-raft-ann/a": "30", "ds-raft-cy/a": "22"])
        }
        assertNeedsAttention("with --teams, --assignment and --reset-times")
        (options.sharesWithTeams, options.resetsTimes) = (true, true)
        try merge([], to: grades, assignment: "Lab2A")
        assertDidNotSay("no submission is a repository", "by words")
    }

    func testADamagedListInTheDownloadIsAnError() throws {
        for list in [commandLine + "\ned,\"Ed", commandLine.replacing("datetime", with: "x")] {
            assertProblem("scores.csv") { try grade(["ds-raft-cy/a": "22", "scores.csv": list]) }
        }
    }

    func testACampusLoginIsNotSomebodyElsesGitHubName() throws {
        try useRoster("Username,GitHub\nccole,cy\ncy,young\n")
        try grade(["ds-raft-cy/a": "22", "scores.csv": commandLine])
        XCTAssertEqual(try results(), ["ccole": "22"])
    }

    func testAMemberOfAGroupWhoIsNotOnTheRoster() throws {
        try useRoster("Name,GitHub\nAnn,ann\nBob,bop\n")
        try grade(["ds-raft-ann/a": "22", "scores.csv": commandLine])
        assertSaid("not on the roster: bob, who is in a group")
    }

    func testAGroupHasTheTimeOfTheGradedCommitInTheNewestList() throws {
        try useCourse("time-zone = UTC\nlate-penalty = 10% per day\n[Lab2A]\ndeadline = 2027-02-08\n")
        try useRoster(commandLine.replacing(/.*a1b2c3d.*\n/, with: ""))
        for (commit, work, result) in [("b1b2c3d", "22", "22"), ("a1b2c3d", "30", "27")] {
            try grade([
                "ds-raft-ann/a": work, "ds-raft-ann/.git/HEAD": commit + String(repeating: "0", count: 33),
                "scores.csv": commandLine.replacing(/\nann.*a1b2c3d.*/, with: ""),
            ])
            XCTAssertEqual(try results(), ["ann": result, "bob": result])
            options.roster = nil
        }
    }

    func testAStudentInTwoGroupsNeedsAttention() throws {
        try useRoster(web.replacing(",cy,", with: ",\"bob, cy\","))
        try grade(["ds-raft-ann/a": "30", "ds-raft-cy/a": "22"])
        assertNeedsAttention("lines 2 and 3 of")
    }
}
