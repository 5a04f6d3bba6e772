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
    /// By the released and the later parts, because unpacking the kit takes seconds.
    private var sources: [[[String]]: ReleaseSource] = [:]

    private func course(_ lines: String...) throws -> Course {
        let text = (["format = 2", "labs = Lab2, Lab3", "[puzzles]"] + lines).joined(separator: "\n")
        return try CourseReader.read(Data(text.utf8), named: "course.ini", against: TestCatalogue(kit: repository))
    }

    private func date(_ text: String) throws -> Date {
        try XCTUnwrap(ISO8601DateFormatter().date(from: text.replacing(" ", with: "T") + ":00Z"))
    }

    /// Returns the files in a course's release, and the messages about its puzzles.
    private func release(_ course: Course, through last: String? = nil, earlier: [String] = []) throws -> (
        files: [String], notes: [String]
    ) {
        let scope = try ReleaseScope(
            course: course, through: last, catalogue: TestCatalogue(kit: repository),
            labs: CourseLab.all(in: repository))
        let source =
            try sources[[scope.parts, scope.laterParts]]
            ?? ReleaseSource(
                kit: repository, scope: scope, course: course, earlier: [], unpackingInto: folder(with: [:]))
        sources[[scope.parts, scope.laterParts]] = source
        let puzzles = try ReleasedPuzzles(course, from: source, earlier: earlier, at: date("2027-03-10 12:00"))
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
        var withoutSnapshots = try course("1 = 2", "10 = 5", "reveal = Lab2")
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
        XCTAssertEqual(notes, ["note: puzzle 1 is held back, because the code solves Lab3B, which is not released."])
        let released = try release(self.course("1 = 2", "reveal = all")).files
        XCTAssert(released.contains("Sources/Puzzles/01.edit"))
        XCTAssertEqual(try release(course, through: "Lab2B", earlier: released).files, released, "Students have it.")
        let other = try release(course, earlier: ["Sources/Puzzles/01.edit"]).files
        XCTAssertEqual(other, [], "Students had a puzzle of this number, but not this code.")
    }

    func testNoPuzzleRevealsTheCodeOfAnOpenPart() throws {
        try XCTSkipUnless(Git(folder: repository).hasCommittedKit, "needs git's history")
        let all = try Puzzle.all(in: repository).map { "\($0.number) = 1" }.joined(separator: "\n")
        func labs(whileOpen open: String) throws -> Set<String> {
            let sections = ["Lab2", "Lab3", "Lab5", "Lab6", "Lab7", "Lab8"].map {
                "[\($0)]\ndeadline = 2027-03-0\($0 == open ? 9 : 1)\nlate-limit = 2 days\n"
            }
            let text = "format = 3\nlabs = Lab2 Lab3 Lab5 Lab6 Lab7 Lab8\n[puzzles]\n\(all)\n" + sections.joined()
            let course = try CourseReader.read(Data(text.utf8), named: "", against: TestCatalogue(kit: repository))
            let code = try release(course).files.filter { $0.hasPrefix(Puzzle.releasedCode) }
            return Set(code.map { $0.hasSuffix("+Lease.swift") ? "extended" : String($0.split(separator: "/")[3]) })
        }
        let paxos: Set = ["Lab5PaxosKV"]
        XCTAssert(try labs(whileOpen: "").isSuperset(of: paxos.union(["Lab2Raft", "Lab3KVRaft", "extended"])))
        XCTAssertEqual(try labs(whileOpen: "Lab2"), paxos)
        XCTAssertEqual(try labs(whileOpen: "Lab3"), paxos)
        XCTAssertEqual(try labs(whileOpen: "Lab8"), paxos.union(["Lab2Raft", "Lab3KVRaft"]))
        XCTAssertFalse(try labs(whileOpen: "Lab5").contains { $0.hasPrefix("Lab5") })
    }

    func testAPartIsOpenUntilItsLastLimitHasPassed() throws {
        let due = "[Lab2]\ndeadline = 2027-03-08 12:00 UTC\n"
        let cases: [(settings: String, objection: String?)] = [
            ("", "write 'reveal = Lab2A' below [puzzles]"), ("reveal = Lab2", nil), ("reveal = Lab2B", "lacks"),
            (due, "lacks a deadline or a late-limit"), ("reveal = 2a\n" + due, nil),
            (due + "late-limit = 0", nil), (due + "late-limit = 47 hours", nil),
            (due + "late-limit = 2 days", "Lab2A, which is open until 2 days after 2027-03-08 12:00 +00:00."),
            (due + "late-limit = 0\ngrace = 3 days", "3 days after"),
            ("reveal = all\n[Lab2A]\ndeadline = 2027-04-01", "open until 2027-04-01"),
            (due + "late-limit = 3 days\n[Lab2A]\ndeadline = 2027-02-01\nlate-limit = 0", "after 2027-03-08"),
            ("[Lab2A]\ndeadline = 2027-03-10 00:00\nlate-limit = 0", "in any time zone"),
            ("[Lab2A]\ndeadline = 2027-03-09 23:59\nlate-limit = 0", nil),
        ]
        for (settings, expected) in cases {
            let found = try course("1 = 1", settings).objection(toRevealing: ["Lab2A"], at: date("2027-03-10 12:00"))
            XCTAssert(expected.map { found?.contains($0) == true } ?? (found == nil), "\(settings): \(found ?? "none")")
        }
        let asking = try course("1 = 1", "reveal = Lab2")
        XCTAssert(asking.text(for: .instructor).contains("reveal = Lab2"))
        XCTAssertThrowsError(try course("reveal = yes"))
    }

    func testInitReportsWhichPartDelaysPuzzleRelease() throws {
        let cases: [(puzzle: Int, labs: [String], part: String)] = [
            (1, ["Lab2", "Lab4"], "Lab2C"), (1, ["Lab2", "MIT3A"], "MIT3A"), (10, ["Lab3", "Lab4"], "Lab3B"),
            (15, ["Lab5"], "Lab5A"), (20, ["Lab6", "Lab7A"], "Lab7A"),
        ]
        for (puzzle, labs, part) in cases {
            var course = try course("\(puzzle) = 1")
            course.labs = labs
            XCTAssert(try course.puzzleNotes(in: TestCatalogue(kit: repository))[0].contains("write 'reveal = "))
            course.revealedParts = labs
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
