import XCTest

@testable import Bookkeeping
@testable import Grading

/// A grade never goes to the wrong student.
final class MatchingTests: ClassTestCase {
    private let plain = "ID,Name,Email\n0012,Jo Doe,jo@example.edu\n0013,Al Roe,al@example.edu\n"
    private let blackboard =
        "Last Name,First Name,Username,Student ID,Lab 2A [Total Pts: 60 Score] |1\nDoe,Jo,doe,1,\nRoe,Al,a_roe,2,\n"
    private let attempt = "_attempt_2027-02-08-21-15-00"

    private func check(
        _ roster: String, _ files: [String: String], gives expected: [String: String], saying text: String? = nil,
        line: UInt = #line
    ) throws {
        try? FileManager.default.removeItem(atPath: grades)
        try useRoster(roster)
        try grade(files)
        XCTAssertEqual(try results(), expected, "\(output)", line: line)
        if let text { assertSaid(text, line: line) }
    }

    func testCanvasMatchRequiresConsistentIDAndName() throws {
        let files = ["doejo_12_1_a.zip": "30", "roeal_LATE_13_2_a.zip": "22", "poeed_99_3_a.zip": "30"]
        try check(canvas(), files, gives: ["Doe": "30", "Roe": "22"], saying: "late: Roe, Al (13)")
        assertSaid("not on the roster: \"poeed_99_3_a\"")
        try check(canvas(), ["roeal_12_1_a.zip": "30"], gives: [:], saying: "conflict:")
        try check(canvas(), ["doemax_12_1_a.zip": "30"], gives: [:], saying: "unclear: Doe, Jo")
        try check(canvas(), ["doejomarie_12_1_a.zip": "30"], gives: ["Doe": "30"])
        try check(canvas(), ["anon_aB3_1_a.zip": "30"], gives: [:], saying: "anonymous grading")
    }

    func testPlainRosterIDIsNotTreatedAsCanvasID() throws {
        let files = ["doejo_13_1_a.zip": "30", "roeal_12_2_a.zip": "22"]
        try check(plain, files, gives: ["Jo": "30", "Al": "22"], saying: "matched by name only")
        try check("ID\n12\n13\n", files, gives: [:], saying: "Canvas ID")
        try check(plain, ["doejo_5_1_a.zip": "30", "doejo_6_2_a.zip": "30"], gives: [:], saying: "several accounts")
    }

    func testCanvasGroupsMatchByTeamColumn() throws {
        try check(canvas(), ["team1_12_1_a.zip": "30"], gives: [:], saying: "add a column Team")
        let teams = "Student,ID,Section,Team\n\"Doe, Jo\",12,A,Team 1\n\"Roe, Al\",13,A,Team 1\n\"Poe, Ed\",14,A,Two\n"
        try check(teams, ["team1_12_1_a.zip": "22"], gives: ["Doe": "22", "Roe": "22"])
        try check(teams, ["team1_14_1_a.zip": "22"], gives: [:], saying: "who is not in the team")
    }

    func testMoodleMatchesParticipantsAndGroups() throws {
        let groups = ["Red_9_assignsubmission_file/a.zip": "22", "Blue_7_assignsubmission_file/a.zip": "30"]
        try check(moodle(teams: ["Red", "Red", "Blue"]), groups, gives: ["Jo": "22", "Al": "22", "Ed": "30"])
        try check(moodle(), groups, gives: [:], saying: "conflict:")
        let blind = "Identifier,Grade,Last modified (grade)\nParticipant 7,,-\n"
        try check(blind, groups, gives: [:], saying: "conflict:")
        try check(blind, ["Participant_7_assignsubmission_file/a.zip": "30"], gives: ["Participant": "30"])
        let own = ["Jo Doe_7_assignsubmission_file/a.zip": "30"]
        try check(moodle(), own, gives: ["Jo": "30"])
        try check("ID,Vollständiger Name\nTeilnehmer/in7,Jo Doe\n", own, gives: [:], saying: "set to English")
    }

    func testBlackboardNeverMatchesTheEndOfAUserName() throws {
        let dropped = "Lab 2A_j_doe\(attempt)_a.zip"
        let files = [dropped: "30", "Lab 2A_doe_attempt_2027-02-01-00-00-00_a.zip": "22"]
        try check(blackboard, files, gives: ["Jo": "22"], saying: "not on the roster: \"Lab 2A_j_doe")
        try check(blackboard, [dropped: "30"], gives: [:])
        let names = "Name,Username\nJo Doe,doe\nAl Roe,a_roe\n"
        try check(names, files, gives: ["Jo": "22"])
        try check(names, [dropped: "30"], gives: [:], saying: "ambiguous:")
        try check(
            names, ["hw_2_doe\(attempt)_a.zip": "30", "hw_2_a_roe\(attempt)_a.zip": "0"],
            gives: ["Jo": "30", "Al": "0"])
        let receipt = ["hw_2_doe\(attempt).txt": "Name: Jo Doe (doe)\r\n", "hw_2_doe\(attempt)_a.zip": "30"]
        try check(names, receipt, gives: ["Jo": "30"])
        try check(blackboard, ["Lab 2A_1\(attempt)_a.zip": "30"], gives: [:])
        // The file name is ambiguous: assignment "Lab 2" by a_doe, or "Lab 2_a" (which matches Lab2A) by doe.
        let twins = "Last Name,First Name,Username,Lab2A [Total Pts: 30 Score] |1\nDoe,Jo,doe,\nDoe,Al,a_doe,\n"
        try check(twins, ["Lab 2_a_doe\(attempt)_a.zip": "30"], gives: [:], saying: "ambiguous:")
    }

    func testBlackboardUsesLastAttemptAndMatchesGroups() throws {
        let files = ["Lab 2A_doe\(attempt)_a.zip": "22", "Lab 2A_doe_attempt_2027-02-01-00-00-00_a.zip": "30"]
        try check(blackboard, files, gives: ["Jo": "22"], saying: "the last attempt counts")
        let group = ["Lab 2A_Team 1\(attempt)_a.zip": "30"]
        try check(blackboard, group, gives: [:], saying: "add a column Team")
        try check("Name,Username,Team\nJo,doe,Team 1\nAl,roe,Team 1\n", group, gives: ["Jo": "30", "Al": "30"])
    }

    func testBrightspaceMatchesByNameAndUsesLastAttempt() throws {
        let roster = "OrgDefinedId,Last Name,First Name,End-of-Line Indicator\n#012,Doe,Jo,#\n#013,Roe-Poe,Al,#\n"
        let files = [
            "1-9 - Jo Doe - Feb 8, 2027 915 PM - a.zip": "22", "1-9 - Jo Doe - Feb 8, 2027 1105 AM - a.zip": "30",
            "2-9 - Al Roe-Poe - 9 February, 2027 1200 AM/a.zip": "0", "index.html": "",
        ]
        try check(roster, files, gives: ["Jo": "22", "Al": "0"], saying: "the last attempt counts")
        XCTAssertEqual(ran.count, 3)
        try check(roster, ["12.zip": "30"], gives: ["Jo": "30"])
    }

    func testAutolabTakesTheHighestVersion() throws {
        let files = [
            "jo@example.edu_9_handin.zip": "30", "jo@example.edu_10_handin.zip": "22",
            "al@other.edu_1_handin.zip": "30",
        ]
        try check(plain, files, gives: ["Jo": "22"], saying: "not on the roster: \"al@other.edu")
    }

    func testGitHubClassroomMatchesByUserTeamOrRepository() throws {
        let roster = "identifier,github_username,name,group_name\na,codes,Jo,\nb,al-r,Al,\nc,ed,Ed,Red Team\n"
        let files = ["raft-1-al-r/a": "22", "raft-1-x-codes/a": "30", "raft-1-red-team/a": "0"]
        try check(roster, files, gives: ["Al": "22", "Ed": "0"], saying: "not on the roster: \"raft-1-x-codes\"")
        try check(roster, ["lab-2a-x-codes/a": "30"], gives: [:], saying: "ambiguous:")
        try check(roster, ["lab-2a-codes/a": "30"], gives: ["Jo": "30"])
        let export = "github_username,student_repository_name\njo,raft-blue\nal,raft-blue\n"
        try check(export, ["raft-blue/a": "22"], gives: ["jo": "22", "al": "22"])
    }

    func testGradescopeMatchesSubmittersAndReportsConflicts() throws {
        func export(_ people: String...) -> [String: String] {
            let lines = ["submission_1:", "  :submitters:"] + people.map { "  - " + $0.replacing("|", with: "\n    ") }
            return ["submission_1/a": "22", "submission_metadata.yml": lines.joined(separator: "\n")]
        }
        try check(
            plain, export(":sid: '12'|:name: Jo Doe", ":sid: ''|:email: AL@example.edu"),
            gives: ["Jo": "22", "Al": "22"])
        try check(plain, export(":sid: 12|:email: al@example.edu"), gives: [:], saying: "conflict:")
        try check(plain, export(":sid: 12|:name: Al Roe"), gives: [:], saying: "conflict:")
        try check(plain, export(":sid: 99|:name: Al Roe"), gives: [:], saying: "conflict:")
    }

    func testHandNamedSubmissionsMatchByIDOrName() throws {
        try check(plain, ["12.zip": "30", "roe, al/a": "22"], gives: ["Jo": "30", "Al": "22"])
        try check(plain, ["jo+13/a": "22"], gives: ["Jo": "22", "Al": "22"])
        try check(plain, ["jo+max/a": "22"], gives: [:], saying: "no student has the ID \"max\"")
        try check(plain + "14,Jo Doe,\n", ["Jo Doe/a": "30"], gives: [:], saying: "ambiguous:")
        try check(plain, ["12/a": "30", "jo/a": "22"], gives: ["Jo": "30 and 22"], saying: "Give all but one")
        try check("Matrikel;Name\n12;Doe\n", ["12/a": "30"], gives: [:], saying: "no ID column was recognised")
    }

    func testAnUnknownLayoutIsMatchedByWholeWords() throws {
        let roster = "ID,Username,Name,Email\n04711,jo-codes,Jo Doe,jo@example.edu\n4712,al99,Ál Roe,al@example.edu\n"
        let names = [
            "ds27-raft-jo-codes", "lab_2_4711_jo.zip", "2_jo@example.edu_hand_in.zip", "Raft (Doe, Jo) final.zip",
            "JoDoe-raft", "17-9 - 0004711 Jo Doe- Feb 8, 2027 915 PM", "raft_4711_2_jo.zip",
        ]
        for name in names {
            try check(roster, [name + "/a": "30", "x-al-roe/a": "22"], gives: ["Jo": "30", "Ál": "22"])
        }
        try check(roster, ["raft-al99-4711/a": "30"], gives: [:], saying: "ambiguous:")
        try check(roster, ["raft-al990/a": "30", "raft-doe/a": "30"], gives: [:], saying: "not on the roster")
        try check(plain, ["raft-feb-12/a": "30"], gives: [:], saying: "may mean something else")
        let files = ["2027-4711/a": "30", "2027-4712/a": "22", "2027-4799/a": "0"]
        try check(roster + "2027,ed,Ed Poe,\n", files, gives: [:], saying: "may mean something else")
        try check(canvas(), ["poeed_99_3_a.zip": "30"], gives: [:], saying: "not on the roster")
        try check("ID\n101\n", ["doejo_101_1_a.zip": "30"], gives: [:], saying: "Canvas ID")
    }

    func testFilesAreMergedOnlyForACommonAuthor() throws {
        let roster = "ID,Name\n4711,Jo Doe\n4712,Al Roe\n"
        for suffix in ["zip", "swift"] {
            let files = ["lab_2_4711_jo.\(suffix)": "30", "lab_2_4712_al.\(suffix)": "22", "scores.csv": ""]
            try check(roster, files, gives: ["Jo": "30", "Al": "22"])
            XCTAssertEqual(ran.count, 2)
        }
        try preview()
        assertSaid("\"scores.csv\" is a list or a table")
        try check(canvas(), ["doejo_12_1_a.zip": "30", "doejo_12_2_b.zip": "30"], gives: ["Doe": "30"])
        XCTAssertEqual(ran, ["doejo_12"])
    }

    func testTeamColumnGivesGradeToAllMembers() throws {
        let roster = "ID,Name,Team\n11,Jo,team1\n12,Al,Team1\n13,Ed,11\n"
        try check(roster, ["Team 1.zip": "22"], gives: ["Jo": "22", "Al": "22"])
        try check(roster, ["11.zip": "22"], gives: [:], saying: "ambiguous:")
        try check(roster, ["12.zip": "22"], gives: ["Al": "22"], saying: "with --teams")
        options.sharesWithTeams = true
        try check(roster, ["12.zip": "22"], gives: ["Jo": "22", "Al": "22"])
        try check("ID,Name,Team\n5,Jo,1-11\n6,Al,11-1\n", ["111.zip": "22"], gives: [:], saying: "ambiguous:")
    }

    func testManualMatchingSurvivesRegradeAndMerge() throws {
        try check(canvas(), ["team1_12_1_a.zip": "30", "poeed_14_2_a.zip": "22"], gives: ["Poe": "22"])
        let rows = try lines("Grades/matching.csv")
        XCTAssertEqual(
            rows[1], "Lab2A,poeed_14_2_a,\"Poe, Ed (14)\",\"Poe, Ed (14)\",matched: Canvas's number 14 and the name")
        let corrected = rows.joined(separator: "\n").replacing("team1_12_1_a,,", with: "team1_12_1_a,jdoe; 13,")
            .replacing("a,\"Poe, Ed (14)\",", with: "a,,")
        try put("Grades/matching.csv", corrected)
        for _ in 1...2 {
            try grade()
            XCTAssertEqual(try results(), ["Doe": "30", "Roe": "30"])
        }
        try merge([grades], to: "\(folder)/Merged")
        XCTAssertEqual(try lines("Merged/history/gradebook-all.csv"), try lines("Grades/gradebook.csv"))
        try put("Grades/matching.csv", "submission,student\nteam1_12_1_a,nemo\npoeed_14_2_a,77\n")
        assertProblem(":2: \"nemo\" is not on the roster", ":3: \"77\"") { try grade() }
    }
}
