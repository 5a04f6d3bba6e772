import CourseFile
import Foundation
import GradePolicy
import Puzzling
import Weaving
import XCTest

@testable import CourseCommands
@testable import Grading

/// Tests/Project/Students/puzzles.sh plays and grades the puzzles.
final class PuzzleTests: XCTestCase {
    private func course(_ lines: String...) throws -> Course {
        let text = (["format = 2", "labs = Lab2, Lab3", "[puzzles]"] + lines).joined(separator: "\n")
        return try CourseReader.read(Data(text.utf8), named: "course.ini", against: TestCatalogue(kit: repository))
    }

    /// Returns the files in a course's release, and the messages about its puzzles.
    private func release(_ course: Course, through last: String? = nil, earlier: [String] = []) throws -> (
        files: [String], notes: [String]
    ) {
        let scope = try ReleaseScope(
            course: course, through: last, catalogue: TestCatalogue(kit: repository),
            labs: CourseLab.all(in: repository))
        let source = try ReleaseSource(
            kit: repository, scope: scope, course: course, earlier: [], unpackingInto: folder(with: [:]))
        let puzzles = try ReleasedPuzzles(course, from: source, earlier: earlier)
        let students = try ReleaseFolder(folder(with: [:]))
        try puzzles.write(to: students)
        return ((source.files + students.files).filter { $0.contains("Puzzles/") }, puzzles.notes)
    }

    func testReleasedCourseFileListsOnlyReleasedPuzzles() throws {
        let course = try course("1 = 2", "Puzzle 10 = 5 points", "deadline = 2027-02-09 23:59")
        XCTAssertEqual(course.puzzles, [1: 2, 10: 5])
        XCTAssertEqual(course.points(of: TestName("Puzzles/puzzle10"), usually: 1), 5)
        XCTAssertNil(course.points(of: TestName("Puzzles/puzzle2"), usually: 1))
        let text = course.released(parts: ["Lab2A"], tests: [], puzzles: [1]).text(for: .student)
        let released = try CourseReader.read(Data(text.utf8), named: "", against: TestCatalogue(kit: repository))
        XCTAssertEqual(released.puzzles, [1: 2])
        XCTAssertNotNil(released.latePolicies[TestName.puzzlePart]?.deadline)
        XCTAssertFalse(course.released(parts: ["Lab2A"], tests: []).text(for: .student).contains("uzzles"))
        for (line, mistake) in ["99 = 1": "'99' is not a puzzle", "1 = many": "'many' is not valid for puzzle 1"] {
            XCTAssertThrowsError(try self.course(line)) { XCTAssert("\($0)".contains(mistake), "\($0)") }
        }
    }

    func testReleaseContainsOnlyAssignedPuzzlesAndTheirCode() throws {
        try XCTSkipUnless(Git(folder: repository).hasCommittedKit, "needs git's history")
        XCTAssertEqual(try release(course()).files, [])
        var withoutSnapshots = try course("1 = 2", "10 = 5")
        withoutSnapshots.labs = ["Lab2", "Lab3A"]
        let (files, notes) = try release(withoutSnapshots, through: "Lab2")
        let code = "Sources/Puzzles/Code/Lab2Raft/"
        XCTAssertEqual(files.filter { !$0.hasPrefix(code) }, ["Sources/Puzzles/01.edit"])
        XCTAssert(files.contains(code + "RaftCore.swift"))
        XCTAssertFalse(files.contains(code + "Raft+Lease.swift"), "a puzzle of Lab 2 must not reveal Lab 6")
        XCTAssertEqual(notes.count, 2)
        XCTAssert(notes.last?.contains("a complete solution of Lab2Raft") == true)
        XCTAssertEqual(notes.first, "note: puzzle 10 is held back, because Lab3A is not released.")
    }

    func testAPuzzleIsHeldBackWhileItsCodeSolvesAnUnreleasedPart() throws {
        try XCTSkipUnless(Git(folder: repository).hasCommittedKit, "needs git's history")
        let course = try course("1 = 2")
        let (files, notes) = try release(course, through: "Lab2A")
        XCTAssertEqual(files, [])
        XCTAssertEqual(notes, ["note: puzzle 1 is held back, because its code solves Lab3B, which is not released."])
        let file = "Sources/Puzzles/01.edit"
        XCTAssert(try release(course, through: "Lab2B", earlier: [file]).files.contains(file), "Students have it.")
    }

    func testInitReportsWhichPartDelaysPuzzleRelease() throws {
        let cases: [(puzzle: Int, labs: [String], part: String)] = [
            (1, ["Lab2", "Lab4"], "Lab2C"), (1, ["Lab2", "MIT3A"], "MIT3A"), (10, ["Lab3", "Lab4"], "Lab3B"),
            (15, ["Lab5"], "Lab5A"), (20, ["Lab6", "Lab7A"], "Lab7A"),
        ]
        for (puzzle, labs, part) in cases {
            var course = try course("\(puzzle) = 1")
            course.labs = labs
            let notes = try course.puzzleNotes(in: TestCatalogue(kit: repository))
            XCTAssert(notes.count == 1 && notes[0].contains("until \(part) is released"), "\(notes)")
        }
    }

    func testEachReleasedVersionOfThePuzzlesIsRecordedOnce() throws {
        let file = "\(Puzzle.releasedCode)/Lab2Raft/Raft.swift"
        let git = Git(folder: try folder(with: [file: "", "README.md": ""]))
        try git.run("init", "--quiet")
        for text in ["old", "new", nil, "old"] {
            unlink("\(git.folder)/\(file)")
            try text?.write(toFile: "\(git.folder)/\(file)", atomically: true, encoding: .utf8)
            try git.run("add", "--all")
            try git.runAsAuthor("commit", "--quiet", "--message", "A release")
        }
        let editions = try folder(with: [:])
        let new = try PuzzleEditions.record(from: git, in: editions)
        XCTAssertEqual(try new.map { try String(contentsOfFile: "\($0)/\(file)", encoding: .utf8) }, ["old", "new"])
        XCTAssertEqual(try PuzzleEditions.record(from: git, in: editions), [])
    }

    func testFingerprintIgnoresMacOSMetadataFiles() throws {
        let extras: [[String: String]] = [
            [:], [".DS_Store": "1", "A/.DS_Store": "2", "A/._B.swift": "3"], ["A/C": ""],
        ]
        let prints = try extras.map { extra in
            var fingerprint = Fingerprint()
            try fingerprint.add(folder: folder(with: extra.merging(["A/B.swift": "b"]) { $1 }))
            return fingerprint.description
        }
        XCTAssertEqual(prints[0], prints[1])
        XCTAssertNotEqual(prints[0], prints[2])
    }

    func testExtraReleaseFilesCannotIncludePuzzlesOrSolutions() throws {
        let scope = try ReleaseScope(
            course: Course(), through: nil, catalogue: TestCatalogue(kit: repository),
            labs: CourseLab.all(in: repository))
        for file in ["Sources/Puzzles/01.edit", Puzzle.solutions, "Labs/puzzles.json"] {
            let list = AllowList(scope: scope, manifest: "", folders: [], extraFiles: [file], isInstalled: true)
            XCTAssertFalse(list.allows(file), file)
            XCTAssertThrowsError(try list.checkExtraFiles(among: [file]), file)
        }
    }

    func testSubmittedCodeIsBuiltWhereItCannotReadAPuzzle() throws {
        let files = [
            "Package.swift", "Labs/puzzles.json", "Labs/Lab2Raft/Raft.swift", "Sources/Puzzles/01.edit",
            "Tests/Hidden/NewFolders.swift", Puzzle.solutions,
        ]
        let kit = try folder(with: files.reduce(into: [:]) { $0[$1] = "" })
        let home = try folder(with: [:])
        _ = try Mirror.copy(kit: kit, labs: [], hidden: [], to: "\(home)/kit", staging: "\(home)/hidden")
        let copied = try FileManager.default.subpathsOfDirectory(atPath: "\(home)/kit")
        XCTAssert(copied.contains("Labs/Lab2Raft/Raft.swift"))
        XCTAssertEqual(copied.filter { $0.lowercased().contains("puzzles") }, [])
    }

    /// Other tests apply all puzzles to the Raft that later labs extend, but a release may contain only Lab 2's Raft.
    func testEachPuzzleAppliesToTheCodeOfItsOwnLab() throws {
        let puzzles = try Puzzle.all(in: repository)
        XCTAssertEqual(puzzles.map(\.number), Array(1...max(puzzles.count, 1)))
        for group in Dictionary(grouping: puzzles, by: \.part).values {
            var correct = SourceTree()
            for (lab, folder) in try Puzzle.code(of: group) { try correct.replace(lab, with: folder) }
            for puzzle in group {
                var changed = correct
                XCTAssertNoThrow(try changed.apply(Edit.all(in: puzzle.change)), puzzle.file)
            }
        }
    }

    func testStoredProgressKeepsWhatWasSolved() throws {
        let stored = try Data(contentsOf: URL(fileURLWithPath: "\(storedCourse)/puzzles.json"))
        let progress = try PuzzleProgress(reading: stored)
        XCTAssertEqual(progress.solutions.entries.keys.sorted(), Array(1...24))
        XCTAssertEqual([progress.entries[13]?.attempt?.count, progress.entries[18]?.hints], [2, 1])
        XCTAssertEqual(progress.data, stored)
    }

    func testProgressFileReadsVersion1AndReportsCorruption() throws {
        func read(_ puzzles: String, version: Int = 1) throws -> PuzzleProgress {
            let text = #"{"format": "quorum puzzles", "version": \#(version), "puzzles": \#(puzzles)}"#
            return try PuzzleProgress(reading: Data(("\u{feff}" + text).utf8))
        }
        let progress = try read(#"{"3": {"solution": ["heal"], "attempt": ["settle"]}, "4": {"hints": 2}}"#)
        XCTAssertEqual([progress.entries[3]?.solution, progress.entries[3]?.attempt], [["heal"], ["settle"]])
        XCTAssertEqual(try PuzzleProgress(reading: progress.data).entries, progress.entries)
        XCTAssertEqual(Array(progress.solutions.entries.keys), [3])
        let cases: [(puzzles: String, version: Int, cause: String)] = [
            ("{}", 2, "Update the kit"), ("{", 1, "not a JSON object"), (#"{"one": {}}"#, 1, "a puzzle's number"),
            (#"{"1": {"solution": "heal"}}"#, 1, "such as"), (#"{"1": {"solution": ["a\n"]}}"#, 1, "puzzle 1: move 1"),
            (#"{"1": {"hints": -1}}"#, 1, "number of hints"),
        ]
        for (puzzles, version, cause) in cases {
            XCTAssertThrowsError(try read(puzzles, version: version), puzzles) {
                XCTAssert(($0 as? CommandError)?.message.contains(cause) == true, "\($0)")
            }
        }
    }
}
