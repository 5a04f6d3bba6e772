import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Grading

final class ProgramSearchTests: FolderTestCase {
    private let marker = "log(\"begin here (Lab 2A)\")\n"

    override func setUpWithError() throws {
        try super.setUpWithError()
        for file in ["Lab2Raft/Raft.swift", "Python/raft.py"] { try put("Labs/\(file)", marker) }
        try put("Labs/Go/raft.go", "package main\n" + marker)
        try put("Labs/Python/quorum.py", "# The library\n")
    }

    private func folders(taking forms: [Form] = Form.builtIn) -> LabFolders {
        var folders = labs
        folders.programs = ProgramFolders(taken: forms, skeleton: "\(folder)/Labs")
        return folders
    }

    private func take(_ path: String = "s", as forms: [Form] = Form.builtIn, edited: Set<String> = []) throws
        -> Submission
    {
        var folders = self.folders(taking: forms)
        folders.programs?.edited = edited
        return try Submission(at: "\(folder)/\(path)", labs: folders)
    }

    private func refusal(as forms: [Form] = Form.builtIn) -> String {
        do { return "taken as \(try take(as: forms).form)" } catch {
            return (error as? Refusal)?.sentence ?? "\(error)"
        }
    }

    func testMITsGoIsTakenWithTheYearOfItsCourse() throws {
        try put("s/src/raft/raft.go", "package raft\n")
        let (usual, dated) = (try take(), try take(as: [.go, .mitGo(year: 2021)]))
        XCTAssertEqual(dated.form, .mitGo(year: 2021))
        XCTAssertEqual(dated.files, usual.files)
        XCTAssertNotEqual(Submission.Intake.success(dated).contents, Submission.Intake.success(usual).contents)
        try put("s/src/raft/raft.go", "package main\n")
        XCTAssertEqual(try take(as: [.go, .mitGo(year: 2021)]).form, .go)
    }

    func testReplacedModulesAreCarriedAndAreNoSolutions() throws {
        let replacements = [
            "a => ../lib/a // a comment", "// b => ../b", "c => \"../../../c\"", "d => example.com/d v1",
        ]
        try put("s/labs/src/go.mod", "module labs\nreplace (\n\(replacements.joined(separator: "\r\n"))\n)\n")
        for file in ["src/raft/raft.go", "lib/a/go.mod", "lib/a/raft.go", "b/go.mod", "b/b.go"] {
            try put("s/labs/\(file)", "package raft\n")
        }
        try put("c/go.mod")
        let submission = try take()
        XCTAssertEqual(
            submission.programFiles.keys.sorted(), ["lib/a/go.mod", "lib/a/raft.go", "src/go.mod", "src/raft/raft.go"])
        XCTAssertEqual(submission.notes.map { $0.contains("\"../../../c\", which is not in") }, [true])
        try put("packed.zip", submission.zipArchive)
        XCTAssertEqual(try take("packed.zip").files, submission.files)
    }

    func testOnlyPackingFollowsAReplacementOutOfTheFolder() throws {
        try put("s/src/go.mod", "module labs\nreplace a => ../a\n")
        for file in ["src/raft/raft.go", "a/go.mod", "a/a.go", "other/b.go"] { try put("s/\(file)", "package raft\n") }
        XCTAssertEqual(try take("s/src").programFiles.keys.sorted(), ["go.mod", "raft/raft.go"])
        XCTAssertEqual(try Submission(Upload.packing("\(folder)/s/src"), labs: folders()).files, try take().files)
        XCTAssertEqual(try take().files.count, 4)
    }

    func testVendoredModulesHaveTheirOwnLimitsAndAreNoSolutions() throws {
        try put("s/raft.go", "package main\n")
        try put("s/vendor/modules.txt")
        try put("s/vendor/example.com/raft/raft.go", "package raft\n" + String(repeating: "\n", count: 300_000))
        try shell("tar czf s.tgz s")
        for path in ["s", "s.tgz"] {
            XCTAssertEqual(try take(path).form, .go)
            XCTAssertEqual(try take(path).programFiles.count, 3)
            XCTAssertEqual(try take(path).notes, [])
        }
        try shell("mv s/vendor s/mine")
        XCTAssert(refusal().contains("the limit is 262144"))
    }

    func testAnIgnoredArchiveIsNotMentioned() throws {
        for file in ["go.mod", "raft/raft.go"] { try put("s/src/\(file)", "package raft\n") }
        try put("s/submission.zip", take().zipArchive)
        XCTAssertEqual(try take().notes.count, 1)
        var folders = self.folders()
        folders.ignored = ["\(folder)/s/./submission.zip"]
        XCTAssertEqual(try Submission(at: "\(folder)/s", labs: folders).notes, [])
    }

    func testStartersThatWereNotBegunDoNotCount() throws {
        try shell("cp -R Labs s")
        XCTAssertEqual(try take().form, .swift)
        try put("s/Lab2Raft/Raft.swift", "// An earlier release\n" + marker)
        try put("s/Python/raft.py", "mine = 1\n")
        XCTAssertEqual(try take().files.keys.sorted(), ["Python/quorum.py", "Python/raft.py"])
        XCTAssert(try take().notes[0].hasPrefix("the code in Swift is not used"))
        try put("s/Lab2Raft/Raft.swift", marker)
        XCTAssert(refusal(as: [.swift]).contains("is in Python (in \"Python\"), but this assignment takes only Swift"))
        try put("s/Lab2Raft/Raft.swift", "// " + marker)
        XCTAssert(refusal().contains("holds two solutions"))
        XCTAssertEqual(try take(as: [.swift]).notes, ["the code in Python (in \"Python\") is not used."])
    }

    func testALooseFileGetsTheRestOfItsStarter() throws {
        try put("s/raft.py", "mine = 1\r\n".data(using: .utf16)!)
        try shell("tar czf s.tgz s")
        for path in ["s", "s/raft.py", "s.tgz"] {
            let submission = try take(path)
            XCTAssertEqual(submission.programFiles["quorum.py"], Data("# The library\n".utf8))
            XCTAssertEqual(submission.programFiles["raft.py"]?.prefix(8), Data("mine = 1".utf8))
        }
    }

    func testMITsGoIsItsWholeModuleAndSurvivesPacking() throws {
        for file in ["raft/raft.go", "raft/test_test.go", "raft-old/raft.go", "labgob/labgob.go", "go.mod", "Makefile"]
        {
            try put("s/src/\(file)", "package raft\n")
        }
        let submission = try take()
        XCTAssertEqual(submission.form, .mitGo())
        XCTAssertEqual(
            submission.programFiles.keys.sorted(), ["go.mod", "labgob/labgob.go", "raft-old/raft.go", "raft/raft.go"])
        try put("packed.zip", submission.zipArchive)
        XCTAssertEqual(try take("packed.zip").files, submission.files)
    }

    func testAnEarlierArchiveIsNotPackedAgain() throws {
        try put("s/raft.py", "mine = 1\n")
        try put("s/submission.zip", take().zipArchive)
        try put("s/raft.py", "mine = 2\n")
        try put("s/quorum.py")
        XCTAssertEqual(try take().programFiles.keys.sorted(), ["quorum.py", "raft.py"])
        XCTAssertEqual(try take().notes, [])
    }

    func testWorkInTheKitsOwnFolderIsNoStarter() throws {
        try put("Labs/Python/raft.py", "mine = 1\n")
        try put("Labs/Python/submission.zip", take("Labs/Python").zipArchive)
        try put("Labs/Python/raft.py", "mine = 2\n")
        for path in ["Labs/Python", "Labs"] {
            XCTAssertEqual(try take(path, edited: ["Python/raft.py"]).programFiles["raft.py"], Data("mine = 2\n".utf8))
        }
    }

    func testAnArchiveBesideTheFolderIsABackup() throws {
        try put("s/repository/Labs/Python/raft.py", "mine = 1\n")
        try put("s/submission.zip", take().zipArchive)
        try put("s/repository/Labs/Python/raft.py", "mine = 2\n")
        XCTAssertEqual(try take().programFiles["raft.py"], Data("mine = 2\n".utf8))
        XCTAssert(try take().notes.contains { $0.hasSuffix("submission.zip/Labs/Python\") is not used.") })
    }

    func testACopyOfTheStarterDoesNotHideTheWork() throws {
        for (file, text) in [("raft.py", "mine = 2\n"), ("raft_orig.py", marker), ("old/raft.py", "mine = 1\n")] {
            try put("s/\(file)", text)
        }
        XCTAssertEqual(try take().programFiles["raft.py"], Data("mine = 2\n".utf8))
    }

    func testOddNamesNeitherTrapNorReachTheBuild() throws {
        for name in ["raft.py", "\u{301}a.py", "\u{301}b.py"] { try put("s/\(name)") }
        XCTAssertEqual(try take().programFiles.count, 4)
        try put("s/quorum.py/x.py")
        XCTAssert(refusal().contains("both a file and a folder"))
    }

    func testLinksAndStrangersAreRefused() throws {
        for name in ["notes.txt", "report.pdf"] { try put("s/\(name)") }
        XCTAssert(refusal(as: [.python]).contains("no solution in Python, which has a file named raft.py"))
        try shell("ln -s ../Labs/Python/raft.py s/raft.py")
        XCTAssert(refusal().contains("is a link"))
    }
}
