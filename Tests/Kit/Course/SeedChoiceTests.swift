import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading
@testable import InstructorCommands

/// Which seeds and which cap `labs grade` takes. `Old` has grades of Lab2A, whose one seed is not 1 modulo 60.
final class SeedChoiceTests: XCTestCase {
    private var root = ""
    private let oldSeed: UInt64 = 0xc7d8_ec90_f9a3_1515
    private let appeal = "Lab2A --solution @alice"

    override func setUpWithError() throws {
        root = try folder(with: ["course.ini": "format = 3"])
        try FileManager.default.copyItem(atPath: "\(storedCourse)/../Grades", toPath: "\(root)/Old")
        let variable = ProcessInfo.processInfo.environment[Course.variable]
        setenv(Course.variable, "\(root)/course.ini", 1)
        addTeardownBlock {
            if let variable { setenv(Course.variable, variable, 1) } else { unsetenv(Course.variable) }
            try Course.load(hidden: [])
        }
    }

    private func put(_ text: String, at file: String) throws {
        try Secrets.write(Data(text.utf8), to: "\(root)/\(file)")
    }

    private func put(seeds: some Sequence<UInt64>, at file: String) throws {
        try put(seeds.map { "\($0)\n" }.joined(), at: file)
    }

    /// `@` stands for the temporary folder.
    private func arguments(_ line: String) throws -> Arguments {
        try Course.load(hidden: [])
        return Arguments(line.split(separator: " ").map { $0.replacing("@", with: root + "/") }.map(String.init))
    }

    private func options(_ line: String) throws -> GradeOptions {
        var words = try arguments(line)
        if line.contains("--class") { words = try arguments(line + " --regrade") }
        let request = try GradeRequest(&words)
        return try GradeOptions(request, in: request.folder.map(GradesFolder.init) ?? GradesFolder())
    }

    private func run(_ line: String) throws -> Int32 {
        var words = try arguments(line)
        return try grade(&words)
    }

    private func assertRefused(_ line: String, _ texts: String..., at source: UInt = #line) {
        XCTAssertThrowsError(try options(line), line, line: source) { error in
            let message = (error as? CommandError)?.message ?? "\(error)"
            for text in texts { XCTAssert(message.contains(text), message, line: source) }
        }
    }

    func testANewSeedsFileIsPrivateAndFitsTheCourse() throws {
        try put("format = 3\nseeds = 70", at: "course.ini")
        XCTAssertEqual(try run("--seeds-file @exam.seeds"), 0)
        let seeds = try options("Lab2A --class @Class --to @New --shard 1/2 --seeds-file @exam.seeds").seeds
        XCTAssertEqual(seeds.map { $0 % 60 }, (1...70).map { $0 % 60 })
        let mode = try FileManager.default.attributesOfItem(atPath: "\(root)/exam.seeds")[.posixPermissions]
        XCTAssertEqual((mode as? NSNumber)?.intValue, 0o600)
        XCTAssertThrowsError(try run("--seeds 3 --seeds-file @exam.seeds"))
        XCTAssertEqual(try SeedList.read("\(root)/exam.seeds"), seeds)
        XCTAssertThrowsError(try run("Lab2A --seeds-file @forgotten"), "The submission is missing.")
        XCTAssertFalse(FileManager.default.fileExists(atPath: "\(root)/forgotten"))
    }

    func testANewAssignmentRefusesAShortOrSkewedFile() throws {
        try put(seeds: 1...9, at: "short")
        try put(seeds: [61, 62, 64, 63] + Array(5...10), at: "skewed")
        let remedy = "labs grade --seeds-file new.seeds --seeds 10"
        for subject in ["--solution @alice", "--class @Class --to @New", "--class @Class --to @New --shard 2/3"] {
            assertRefused("Lab2A \(subject) --seeds-file @short", "it has 9 seeds, and each test needs 10", remedy)
            assertRefused("Lab2A \(subject) --seeds-file @skewed", "number 3 is not 3 modulo 60", remedy)
            assertRefused("Lab2A \(subject) --seeds-file @short --points-by-rate", "needs 200")
            XCTAssertEqual(try options("Lab2A \(subject) --seeds-file @short --seeds 9").seeds, Array(1...9))
            XCTAssertEqual(try options("Lab2A \(subject) --seeds-file @skewed --seeds 2").seeds, [61, 62])
        }
    }

    func testAStoredAssignmentKeepsItsSeedsInAppealsAndShards() throws {
        try put(seeds: [oldSeed, 2, 3], at: "Old/seeds")
        let commands = [
            "Lab2A --class @Class --to @Old", "Lab2A --class @Class --to @Old --seeds-file @Old/seeds",
            "\(appeal) --seeds-file @Old/seeds", "\(appeal) --seeds-file @Old",
            "Lab2A --class @Class --to @Shard --shard 1/2 --seeds-file @Old/seeds",
        ]
        for command in commands { XCTAssertEqual(try options(command).seeds, [oldSeed], command) }
        assertRefused("Lab2B --solution @alice --seeds-file @Old/seeds", "modulo 60")
        assertRefused("Lab2B --solution @alice --seeds-file @Old", "has no grades of Lab2B")
        assertRefused("Lab2A --class @Class --to @New --seeds-file @Old", "is a folder")
    }

    func testAnAppealFindsTheInstructorsOwnFile() throws {
        for file in ["exam.seeds", "Secret/exam.seeds"] {
            try put(seeds: [7, 8], at: file)
            assertRefused("\(appeal) --seeds-file @\(file)", "modulo 60", "For an appeal")
            let folder = try GradesFolder("\(root)/Old")
            var options = ClassOptions(course: Course(), names: ["Lab2A"])
            options.testOptions = ["--seeds-file": ["\(root)/\(file)"]]
            try folder.adopt(options, for: folder.assignments)
            _ = try ClassGrades(folder, about: folder.assignments, options: options).publish()
            XCTAssertEqual(try self.options("\(appeal) --seeds-file @Old").seeds, [7])
            XCTAssertEqual(try self.options("Lab2A --class @Class --to @Old --seeds 1").seeds, [7])
            let secrets = try self.options("\(appeal) --seeds-file @Old --out @Results/sheet").secrets
            XCTAssert(Set(secrets).isSuperset(of: ["\(root)/\(file)", "\(root)/Results"]), "\(secrets)")
            guard file == "exam.seeds" else { continue }
            XCTAssertEqual(try self.options("\(appeal) --seeds-file @exam.seeds --seeds 1").seeds, [7])
        }
    }

    func testAnAppealRepeatsTheAssignmentsOptions() throws {
        let folder = try GradesFolder("\(root)/Old")
        var stored = ClassOptions(course: Course(), names: ["Lab2A"])
        stored.testOptions = ["--allow": ["Thread"], "--safety-cap": ["60"], "--format": ["json"]]
        try folder.adopt(stored, for: folder.assignments)
        _ = try ClassGrades(folder, about: folder.assignments, options: stored).publish()
        try put("format = 3\nprofile = mit", at: "course.ini")
        let repeated = try options("\(appeal) --seeds-file @Old")
        XCTAssertEqual(repeated.profile, .strict)
        XCTAssertEqual(repeated.allowed, ["Thread"])
        XCTAssertEqual(repeated.safetyCap, 60)
        XCTAssertEqual(repeated.format, .text)
        XCTAssertEqual(try options("\(appeal) --seeds-file @Old --safety-cap 70").safetyCap, 70)
    }

    func testANewAssignmentInAnOldFolder() throws {
        let command = "Lab2B --class @Class --to @Old"
        assertRefused(command, "Old/seeds cannot grade a new assignment", "labs grade --seeds-file new.seeds")
        try put(seeds: [121], at: "Old/seeds")
        try options(command).seedChoice.save()
        let seeds = try SeedList.read("\(root)/Old/seeds")
        XCTAssertEqual(seeds.map { $0 % 60 }, Array(1...10))
        XCTAssertEqual(try options(command).seeds, seeds)
        XCTAssertEqual(try options("Lab2A --class @Class --to @Old").seeds, [121])
    }

    func testACourseFileWithoutAFormatCapsNoNewWork() throws {
        let command = "Lab2B --class @Class --to @New"
        try put("seeds = 2", at: "course.ini")
        for line in [command, appeal] { assertRefused(line, "'format = 3' for the usual 85 %", "'format = 1'") }
        XCTAssertEqual(try options(command + " --safety-cap 80").safetyCap, 80)
        for (text, cap) in ["format = 1": 75, "format = 3": 85, "safety-cap = 60": 60, "profile = standard 4": 75] {
            try put(text, at: "course.ini")
            XCTAssertEqual(try options(command).safetyCap, cap, text)
        }
        try put("profile = mit", at: "course.ini")
        XCTAssertNoThrow(try options(command), "This profile has no cap.")
    }

    func testAStoredAssignmentKeepsItsCapIfTheCourseFileHasNoFormat() throws {
        try put("seeds = 1", at: "course.ini")
        try FileManager.default.copyItem(atPath: "\(storedCourse)/../Version6/Grades", toPath: "\(root)/Newer")
        for command in ["Lab2 --class @Class --to @Newer", "Lab2B --solution @alice --seeds-file @Newer"] {
            XCTAssertEqual(try options(command).safetyCap, 85, command)
        }
        // The same holds when the grades are computed again, as in a merge.
        let folder = try GradesFolder("\(root)/Newer")
        let assignment = try XCTUnwrap(folder.assignments.first)
        let records = folder.records(of: assignment)
        let rules = CourseRules(.current, for: assignment, records: records, cap: nil, last: nil)
        XCTAssertEqual(Set(records.map { rules.sheet(of: $0).safetyCap }), [85])
    }
}
