import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import CourseCommands
@testable import Grading
@testable import InstructorCommands

let repository = URL(fileURLWithPath: #filePath).pathComponents.dropFirst().dropLast(4).map { "/" + $0 }.joined()
/// The course files and puzzles of a released kit.
let storedCourse = "\(repository)/Tests/Project/Compatibility/Course"

/// A folder that is removed when the test ends.
extension XCTestCase {
    func folder(with files: [String: String]) throws -> String {
        let root = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: root, withIntermediateDirectories: true)
        addTeardownBlock { try? FileManager.default.removeItem(at: root) }
        for (path, text) in files {
            let file = root.appendingPathComponent(path)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try text.write(to: file, atomically: true, encoding: .utf8)
        }
        return root.path
    }
}

final class CourseFileTests: XCTestCase {
    private func catalogue() throws -> TestCatalogue {
        TestCatalogue(
            kit: try folder(with: [
                "Tests/Lab2Raft/2A/A.swift": """
                final class Election: LabTestCase {
                    /// A leader
                    /// is elected.
                    ///
                    /// More.
                    func testElection() {}
                    // func testCommentedOut() {}
                    func testHelper(_ size: Int) {}
                }
                """,
                "Tests/Lab3KV/3A/A.swift": "class Plain: LabTestCase {\n    func testSpeed() {}\n}",
                "Tests/Lab3KV/3B/B.swift": "class Snapshots: LabTestCase {\n    func testSpeed() {}\n}",
                "Tests/Hidden/Exam/E.swift": "class Lab2AExam: LabTestCase {\r\n\tfunc testSecret() {}\r\n}",
            ]))
    }

    private func read(_ text: String, as encoding: String.Encoding = .utf8) throws -> Course {
        try CourseReader.read(XCTUnwrap(text.data(using: encoding)), named: "course.ini", against: catalogue())
    }

    private let text = """
        format = 3
        name = Systèmes #2
        labs = Lab3A Lab2   # Raft last
        profile = "mit"
        safety-cap = 60 %
        seeds = 3

        [points]
        Lab2A = 30
        testSpeed = 7
        testSecret = off
        """

    func testTheCatalogueFindsTestsWithTheirParts() throws {
        let tests = try catalogue().tests()
        XCTAssertEqual(
            tests.map(\.key), ["Lab2A/testElection", "Lab3A/testSpeed", "Lab3B/testSpeed", "Lab2A/testSecret"])
        XCTAssertEqual(tests[0].summary, "A leader is elected.")
        XCTAssertEqual(tests.map(\.isHidden), [false, false, false, true])
    }

    func testEverySettingIsRead() throws {
        let course = try read(text)
        XCTAssertEqual(course.name, "Systèmes #2")
        XCTAssertEqual(course.parts(of: try catalogue().parts), ["Lab3A", "Lab2A"])
        XCTAssertEqual([course.safetyCap, course.seeds, course.partPoints["Lab2A"]], [60, 3, 30])
        XCTAssertEqual(course.profile, .mit)
        let points = [
            "Lab3ATests.Plain/testSpeed", "Lab3BTests.Snapshots/testSpeed", "Lab2ATests.Election/testElection",
            "Exam.Lab2AExam/testSecret", "Exam.General/testOther",
        ].map { course.points(of: TestName($0), usually: 5) }
        XCTAssertEqual(points, [7, nil, 5, nil, 5])
    }

    func testAnOldFormatKeepsItsNamedOrImpliedCap() throws {
        let caps: [String: Int?] = [
            "seeds = 2": 75, "format = 2\nprofile = mit": 75, "format = 2\nprofile = standard 4": 75,
            "profile = standard 4\nsafety-cap = 60": 60, "profile = standard 5": nil, "format = 3": nil,
            "profile = standard\nformat = 3": nil, "format = 3\nprofile = standard 7": nil,
        ]
        for (text, cap) in caps {
            let course = try read(text)
            XCTAssertEqual(course.safetyCap, cap, text)
            XCTAssertEqual(course.upgradeNote == nil, text.contains("format = 3"), text)
            let written = try read(course.text(for: .student))
            XCTAssertEqual([written.format, written.safetyCap], [3, cap], text)
        }
        XCTAssertEqual(
            try read("format = 2\nprofile = mit 4").upgradeNote,
            "course.ini has format 2. Kits before 2.0 gave it older tests (mit 4). It now gets this kit's "
                + "tests. To update the file, write 'format = 3' and 'profile = mit'.")
        XCTAssertEqual(try read("seeds = 2").upgradeNote?.contains("from 75 % to 85 %"), true)
    }

    func testStoredCourseFilesOpen() throws {
        func stored(_ name: String) throws -> Course {
            try Course(ofKit: repository, override: "\(storedCourse)/\(name).ini")
        }
        XCTAssertEqual(try ["init", "init-version-4", "released"].map { try stored($0).safetyCap }, [85, 75, 75])
        for course in try ["released", "typed-in-windows"].map(stored) {
            XCTAssertEqual(course.name, "Systèmes répartis – été")
            XCTAssertEqual(course.testPoints, ["Lab2B/testCommandRates": 3])
            XCTAssertEqual(course.testsOff, ["Lab3B/testOldRequestsAfterRestarts"])
            XCTAssertEqual(course.puzzles.count, 24)
        }
        let note = try XCTUnwrap(stored("typed-in-windows").upgradeNote)
        XCTAssert(note.contains("rename testCommandRatesAsExtra to testCommandRates"), note)
        XCTAssert(note.contains("save it as UTF-8."), note)
    }

    func testOnlyAnOldFormatMayHaveAnotherEncoding() throws {
        for encoding in [String.Encoding.utf16LittleEndian, .utf16BigEndian, .windowsCP1252] {
            XCTAssertEqual(try read(text.replacing("format = 3", with: ""), as: encoding).name, "Systèmes #2")
            XCTAssertThrowsError(try read(text, as: encoding)) {
                XCTAssert("\($0)".hasPrefix("course.ini is not UTF-8 text: save it as UTF-8"), "\($0)")
            }
        }
    }

    func testParsingIgnoresEncodingAndLineEndings() throws {
        let windows = text.replacing("\n", with: "\r\n\r\n")
        for encoding in [String.Encoding.utf8, .utf16] {
            XCTAssertEqual(try read(windows, as: encoding), try read(text), "\(encoding)")
        }
        XCTAssertEqual(try read("\u{feff}" + text), try read(text))
    }

    func testParseErrorReportsLineAndRemedy() throws {
        let mistakes = [
            "\nprofil = mit": "course.ini:2: 'profil' is not a setting. The nearest valid name is 'profile'.",
            "profile = standard 9": "'standard'",
            "profile = mit 6\nformat = 3": "course.ini:1: 'mit 6' asks for an old version",
            "profile = strikt": "'strict'", "labs = Lab2, 3C": "The nearest valid name is 'Lab3'",
            "labs = Lab3, Lab3B": "'Lab3B' repeats 'Lab3'", "labs = ,": "names no lab", "seeds = 0": "from 1 to 10000",
            "seeds = 99999999999999999999": "from 1 to 10000", "safety-cap = 101": "from 0 to 100",
            "seeds: 3": "Write NAME = VALUE", "seeds =": "has no value",
            "seeds = 1\nseeds = 2": "already set on line 1",
            "# Nothing.": "has no settings", "format = 4": "reads formats 1 to 3", "[point]": "'[points]'",
            "Lab2A = 3": "below a line [points]",
            "[points]\nseeds = 3": "above [points]", "[points]\ntestElektion = 3": ":2: 'testElektion' is not a test",
            "[points]\ntestCommentedOut = 3": "is not a test", "[points]\nLab3 = 50": "Write Lab3A or Lab3B",
            "[points]\ntestSpeed = 1": "Write Lab3A/testSpeed or Lab3B/testSpeed",
            "[points]\ntestElection = 2.5": "whole number", "[points]\nLab2A = off": "remove it from",
            "[points]\ntestElection = 1\nLab2A/testElection = off": "already set on line 2",
            "labs = Lab2\n[points]\nLab3A/testSpeed = 1": "Lab3A is not in this course",
            "labs = Lab2; Lab3": "Separate the labs with commas", "seeds = 1,000": "whole number",
            "[points]\ntestMine = 5": "a hidden test that this clone lacks", "deadline = 2027-02-08": "such as [Lab2A]",
            "[Lab2A]\ndeadline = 2/8/2027": "Write 2027-02-08", "[Lab2A]\ndeadline = 2027-02-30": "Write 2027-02-08",
            "late-penalty = 10": "10% per day", "grace = 15": "15 minutes", "time-zone = EST": "America/New_York",
            "labs = Lab2\n[Lab3]": "Lab3 is not in this course", "[Lab2]\ndeadlin = 1": "'deadline'",
        ]
        for (text, message) in mistakes {
            XCTAssertThrowsError(try read(text), text) { XCTAssert("\($0)".contains(message), "\(text): \($0)") }
        }
    }

    func testParsingToleratesCaseSpacingAndQuotes() throws {
        let forms = [
            "labs = Lab2A, Lab3B": [
                "LABS = lab2a LAB3B", "labs = Lab 2A, Lab 3B", "labs = 2A, 3b", "labs = \"Lab2A\", \"Lab3B\"",
                "labs = 'Lab2A, Lab3B' # so far", "labs = Lab2A, Lab3B ; Lab4 next year", "labs = Lab_2A and Lab-3B",
            ],
            "format = 1": ["format = 1.0", "format = 1\nlabs = all", "Labs = “All”\nformat = 1"],
            "name = Systems": ["name = Systems   # ask Kim", "Name = \"Systems\" ; later", "name = Systems #todo"],
            "profile = mit 2": ["Profile = MIT 2", "profile = mit2"],
            "safety-cap = 50": ["Safety Cap = 50.0%", "safety_cap = '50';half"],
            "[points]\nLab2A = 30\nLab3B/testSpeed = off": [
                "[ Points ] ; ours\nlab 2a = 30.0\n3b/TESTSPEED = Off",
                "[POINTS]\n2A = 30 points\nLab 3B / testSpeed() = off",
            ],
        ]
        for (plain, typed) in forms {
            for text in typed { XCTAssertEqual(try read(text), try read(plain), text) }
        }
        for name in ["C# Systems; Spring", "Systems # 2", "\"Hard\" Systems", "Kim's \"DS\" ; 2"] {
            var course = try read("seeds = 1")
            course.name = name
            XCTAssertEqual(try read(course.text(for: .instructor)).name, name)
        }
    }

    func testAllMistakesAreReportedAtOnce() throws {
        let text = "labs = Lab7, Lab8\nseeds = many\n[ponts]\nLab2A = 3\n[points]\ntestElection = 1\nLab2A = x"
        XCTAssertThrowsError(try read(text)) { error in
            XCTAssertEqual(
                "\(error)".split(separator: "\n").map { $0.split(separator: ":")[1] }, ["1", "1", "2", "3", "7"])
        }
    }

    func testHiddenTestsOutsideTheKitCanHavePoints() throws {
        let exam = try folder(with: ["E.swift": "class Lab2AExam: LabTestCase {\n    func testMine() {}\n}"])
        let kit = try folder(with: [
            "Tests/Lab2Raft/2A/A.swift": "", "course.ini": "[hidden points]\ntestMine = 5",
            "other.ini": "[points]\ntestMine = 5",
        ])
        for file in [nil, "\(kit)/other.ini"] {
            XCTAssertEqual(try Course(ofKit: kit, override: file, hidden: [exam]).testPoints, ["Lab2A/testMine": 5])
        }
        XCTAssertEqual(try Course(ofKit: kit, override: nil).absentTests.map(\.name), ["testMine"])
    }

    func testDeadlinesAreReadAndReleasedWithTheirLabs() throws {
        let course = try read(
            """
            format = 3
            time zone = america/new_york
            late-penalty = 2.5 % per day
            late-hours = 72
            [Lab 2A]
            deadline = Monday, 8 February 2027, 11:59 PM
            grace = 15min
            [Lab3]
            deadline = 2027-03-01
            late-limit = 1 day 12 hours
            """)
        XCTAssertEqual(course.timeZone?.identifier, "America/New_York")
        XCTAssertEqual(
            course.latePolicies.mapValues(\.deadline?.description),
            ["Lab2A": "2027-02-08 23:59", "Lab3": "2027-03-01 23:59"])
        XCTAssertEqual([course.latePolicies["Lab2A"]?.grace, course.latePolicies["Lab3"]?.limit], [15, 36 * 60])
        XCTAssertEqual(try read(course.text(for: .instructor)), course)
        XCTAssertEqual(Array(course.released(parts: ["Lab2A"], tests: []).latePolicies.keys), ["Lab2A"])
        let section = course.released(parts: ["Lab2A"], tests: []).deadlinesSection
        let row = "| Lab2A | 2027-02-08 23:59 | a grace period of 15 minutes; a penalty of 2.50% per day |"
        XCTAssert([row, "America/New_York", "72 late hours"].allSatisfy(section.contains), section)
        XCTAssertFalse(section.contains("Lab3"), section)
        XCTAssertEqual(try read(text).deadlinesSection, "")
    }

    func testDeadlinesSayThatLateHoursDoNotMoveTheLimit() throws {
        let start = "late-hours = 72\nlate-penalty = 10%\ngrace = 15min\n[Lab3]\ndeadline = 2027-04-12\nlate-limit = "
        let endings: [String: String] = [
            "0": "15 minutes; no points after the grace period; late hours cannot be used |",
            "2 days": "a penalty of 10%; no points after 2 days, even with late hours |",
        ]
        for (limit, ending) in endings { XCTAssert(try read(start + limit).deadlinesSection.contains(ending), limit) }
    }

    func testKitFingerprintDependsOnlyOnCode() throws {
        func code(_ files: [String: String]) throws -> [Data] {
            GradeRecord.Basis.code(in: try folder(with: files), ["Tests"])
        }
        let original = try code(["Tests/Hidden/E.swift": "last != leader"])
        XCTAssertNotEqual(try code(["Tests/Hidden/E.swift": "last == leader"]), original)
        XCTAssertEqual(try code(["Tests/Hidden/E.swift": "last != leader", "Tests/Notes.md": "new"]), original)
    }

    func testTheGradersAreTheModulesThatALabImports() {
        func modules(_ lab: String, and code: String = "") -> Set<String> {
            let folders = Graders.modules(importedBy: ["Sources/\(lab)/Grading"], and: code, in: repository)
            return Set(folders.map { URL(filePath: $0).lastPathComponent })
        }
        let raft = modules("Lab2Raft")
        XCTAssert(raft.isSuperset(of: ["Harness", "Simulation", "Wire", "GradePolicy", "CTestRunner"]), "\(raft)")
        XCTAssertEqual(raft.intersection(["Serializability", "ProgramHost", "ProtocolTesting", "Bookkeeping"]), [])
        XCTAssert(modules("Lab9Transactions").contains("Serializability"))
        XCTAssert(modules("Lab2Raft", and: "@testable import ProtocolTesting\r\n").contains("SimulatedFiles"))
    }

    func testMissingCourseFileGivesDefaultCourse() throws {
        let kit = try folder(with: ["other.ini": "seeds = 2"])
        XCTAssertEqual(try Course(ofKit: kit, override: nil), Course())
        XCTAssertEqual(try Course(ofKit: kit, override: "\(kit)/other.ini").seeds, 2)
        XCTAssertThrowsError(try Course(ofKit: kit, override: "\(kit)/missing.ini"))
        XCTAssertEqual(try Course(ofKit: folder(with: ["course.ini": "seeds = 2"]), override: "none"), Course())
    }

    func testReleasedCourseFileOmitsHiddenTestsAndLaterParts() throws {
        let course = try read(text)
        XCTAssertEqual(try read(course.text(for: .instructor)), course)
        let released = course.released(parts: ["Lab2A"], tests: try catalogue().tests()).text(for: .student)
        XCTAssertEqual(try read(released).partPoints, ["Lab2A": 30])
        XCTAssertFalse(released.contains("testSecret") || released.contains("Lab3"), released)
    }

    func testPartScoresAreScaledBeforeSafetyCap() {
        func totals(isUnsafe: Bool) -> Totals {
            let items = [("Lab2A", 69, 69), ("Lab2A", 0, 2), ("Lab2B", 10, 10)].map { part, earned, worth in
                Totals.Item(
                    part: part, earned: earned, worth: worth, isPassed: earned > 0, isUnsafe: isUnsafe, isMITs: false)
            }
            return Totals(items, profile: .standard, safetyCap: 50, scales: ["Lab2A": 30])
        }
        XCTAssertEqual(totals(isUnsafe: false).parts.map(\.earned), [29, 10])
        XCTAssertEqual(totals(isUnsafe: false).total.line, "all: 39 of 40 points, 2 of 3 tests")
        XCTAssertEqual(totals(isUnsafe: true).total.earned, 20)
    }
}

extension CourseFileTests {
    func testCourseFileOverridesExamTestsAndPoints() throws {
        let election = "Lab2ATests.Election/testElection"
        let speed = "Lab3ATests.Plain/testSpeed"
        let exam = Exam(tests: [.init(name: election, points: 4), .init(name: "Exam.Lab2AExam/testSecret", points: 9)])
        let others = exam.tests + [.init(name: speed, points: 1), .init(name: "Lab3ATests.Plain/testOther", points: 1)]
        XCTAssertEqual(exam.following(Course(), others: others), exam)
        XCTAssertEqual(
            exam.following(try read(text), others: others).tests,
            [.init(name: election, points: 4), .init(name: speed, points: 7)])
    }
}
