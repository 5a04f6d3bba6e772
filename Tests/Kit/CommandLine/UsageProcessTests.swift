import Foundation
import XCTest

/// What `labs grade` and `labs serve` refuse before they build anything.
final class UsageProcessTests: ProcessTestCase {
    private let solution = ["--solution", "\(repository)/Labs"]

    func testGradeRefusesWrongOptions() throws {
        try write("12 34\n", to: "seeds")
        try expect(
            labs: "grade",
            [
                (["Lab2A"], 2, "pass either --solution DIR"),
                (["Lab2A", "--solution", "nowhere"], 5, "there is no submission"),
                (solution + ["Lab99"], 2, "there is no lab 'Lab99'"),
                (solution + ["--speed"], 2, "'--speed' is not an option"),
                (solution + ["--format", "xml"], 2, "--format xml is not known"),
                (solution + ["--seeds", "0"], 2, "--seeds 0 is not understood"),
                (solution + ["--seeds-file", "seeds"], 2, #""12 34" is not a seed"#),
                (solution + ["--hidden", "nowhere"], 2, "there is no such folder"),
                (solution + ["--out", "nowhere/sheet"], 2, "can't be written"),
            ])
    }

    func testGradeMakesASeedsFileInAnyKitButNeverReplacesOne() throws {
        try expect(["sh", "-c", "mkdir -p Sources/Tools/Launcher && touch Package.swift"], 0)
        try expect(
            labs: "grade",
            [
                (["--seeds-file", "exam.seeds"], 0, "Wrote 10 seeds to exam.seeds"),
                (["--seeds", "3", "--seeds-file", "exam.seeds"], 2, "already exists"),
            ])
    }

    func testAKitThatOverlapsASubmissionMustBeNamed() throws {
        try write("#error(\"compiled\")", to: "Class/ada/Package.swift")
        try write("", to: "Class/ada/Sources/Tools/Launcher/main.swift")
        try write("// Ada's", to: "Class/ada/Labs/Lab2Raft/Raft.swift")
        try expect(["sh", "-c", "mkdir Links && ln -s ../Class/ada Links && ln -s ../../Links Class/ada/Out"], 0)
        let inside = ["env", "-C", "Class/ada", labs]
        let subjects = [["--solution", "."], ["--solution", "Labs"], ["--class", ".."], ["--class", "../../Links"]]
        for subject in subjects + [["--class", "Out"]] {
            for command in ["grade", "checkoff"] {
                try expect(inside + [command, "Lab2A"] + subject, 2, "may be a student's copy")
            }
        }
        try expect(inside + ["grade", "Lab2A"], 2, "pass either --solution DIR or --class DIR.")
        let trusted = ["grade", "Lab2A", "--solution", "Labs", "--dry-run", "--kit", repository]
        try expect(inside + trusted, 0, "course: there is no course file")
        try write("format = 3", to: "term.ini")
        try expect(inside + trusted, 0, "/term.ini", environment: ["LAB_COURSE": "../../term.ini"])
    }

    func testGradeRefusesOptionsThatDoNotFitAClass() throws {
        try write("nothing", to: "Class/bob.zip")
        try write("Name,Username\nBob B,bob\n", to: "roster.csv")
        let all = ["--class", "Class", "--to", "Grades"]
        try expect(
            labs: "grade",
            [
                (all + ["--shard", "1/2"], 2, "--shard needs --seeds-file"),
                (all + ["--shard", "1/2", "--seeds-file", "missing"], 2, "--shard needs --seeds-file"),
                (all + ["--out", "sheet"], 2, "--out is for one submission"),
                (all + ["--format", "classroom50"], 2, "describes one student"),
                (solution + ["--roster", "roster.csv"], 2, "--roster needs a whole class"),
            ])
    }

    func testServeRefusesWrongOptions() throws {
        try expect(
            labs: "serve",
            [
                (["Lab2"], 2, "'Lab2' cannot be served; write one of Lab3, Lab6, Lab8"),
                (["Lab3", "--servers", "0"], 2, "--servers 0 is not understood"),
                (["Lab3", "--delay", "25"], 2, "write a time with its unit"),
                (["Lab6", "--reads", "fast"], 2, "write one of log, readIndex"),
                (["Lab3", "--minutes", "2"], 2, "applies only together with --check"),
                (["Lab3", "--reads", "log"], 2, "'--reads' is not expected"),
                (["Lab3", "--id", "0"], 2, "--id and --peers go together"),
                (["Lab3", "--id", "0", "--peers", "127.0.0.1"], 2, "is not an address"),
                (["Lab3", "--first-start"], 2, "applies only together with --id and --peers"),
            ])
        try expect(["LAB_SOLUTION=nowhere", labs, "serve", "Lab3"], 2, "nowhere/Lab3KVRaft. Unset LAB_SOLUTION")
    }
}
