import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import CourseCommands
@testable import InstructorCommands

/// The MIT 6.5840 track has its own lab names, and does not affect a course that uses the standard labs.
final class TrackTests: XCTestCase {
    private func catalogue() throws -> TestCatalogue {
        let test = "class T: LabTestCase {\n    func testBasic() {}\n    func testOnlyHere() {}\n}"
        return TestCatalogue(
            kit: try folder(with: [
                "Tests/Lab2Raft/2A/A.swift": "class T: LabTestCase {\n    func testBasic() {}\n}",
                "Tests/Lab2Raft/MIT/A.swift": "/// Shared.\nfunc testBasic() {}",
                "Tests/MIT1MapReduce/1/A.swift": "", "Tests/MIT2KVServer/2A/A.swift": test,
                "Tests/MIT2KVServer/2B/A.swift": "", "Tests/MIT2KVServer/Bugs/a.edit": "",
            ]))
    }

    private func read(_ text: String) throws -> Course {
        try CourseReader.read(Data(text.utf8), named: "course.ini", against: catalogue())
    }

    func testNamesAreParsed() {
        let names = ["Lab2", "Lab2A", "Lab10B", "MIT1", "MIT4", "MIT4B"].compactMap { LabName($0) }
        XCTAssertEqual(names.map(\.lab), ["Lab2", "Lab2", "Lab10", "MIT1", "MIT4", "MIT4"])
        XCTAssertEqual(names.filter(\.isPart).map(\.label), ["2A", "10B", "MIT1", "MIT4B"])
        XCTAssertEqual(
            ["", "Lab", "LabKit", "MITKit", "MIT1A", "Lab2Raft", "mit2", "2A"].compactMap { LabName($0) }, [])
    }

    func testTargetOrClassPrefixDeterminesLabPart() {
        let tests = ["MIT1Tests.T/t", "MIT4BTests.T/t", "MIT1Exam.T/t", "Exam.MIT4BExam/t", "MITExam.T/t"].map(
            TestName.init)
        XCTAssertEqual(tests.map(\.coursePart), ["MIT1", "MIT4B", "MIT1", "MIT4B", "MITExam"])
        XCTAssertEqual(tests.map(\.part), ["MIT1", "MIT4B", nil, nil, nil])
        XCTAssertEqual(["t", "MIT4B/t", "4B/t", "MIT4C/t"].map(tests[1].matches), [true, true, false, false])
    }

    func testFourDigitNumberIsNotParsedAsLab() {
        let tests = ["MIT6824Exam.Lab2AHidden/t", "Lab2026Exam.Lab2AHidden/t", "MIT6824Exam.T/t"].map(TestName.init)
        XCTAssertEqual(tests.map(\.coursePart), ["Lab2A", "Lab2A", "MIT6824Exam"])
    }

    func testMITRequirementsSortAfterStandardOnes() {
        let numbers = ["Kit.1", "2A.1", "3B.1", "MIT1.2", "MIT1.10", "MIT2A.1", "MIT2B.1", nil]
        let citations = numbers.map { Citation(kind: "a", severity: .safety, requirement: $0, sentence: nil) }
        XCTAssertEqual(citations.reversed().sorted(), citations)
    }

    func testSafetyCapAppliesToEachMITLabSeparately() {
        let items = ["Lab2A", "MIT1", "MIT2A", "MIT2B"].map {
            Totals.Item(part: $0, earned: 20, worth: 20, isPassed: true, isUnsafe: $0 == "MIT2A", isMITs: false)
        }
        XCTAssertEqual(Totals(items, profile: .standard, safetyCap: 50).parts.map(\.earned), [20, 20, 0, 20])
    }

    func testCatalogueIncludesMITLabs() throws {
        let catalogue = try catalogue()
        XCTAssertEqual(catalogue.names, ["Lab2", "Lab2A", "MIT1", "MIT2", "MIT2A", "MIT2B"])
        XCTAssertEqual(catalogue.graders(of: "MIT1"), "Tests/MIT1MapReduce/1")
        XCTAssertEqual(catalogue.tests().map(\.summary), ["Shared.", "Shared.", ""])
    }

    func testCourseFileCanListMITLabs() throws {
        let course = try read("format = 2\nlabs = mit 1, MIT2\n[points]\nMIT1 = 30\ntestBasic = 7")
        XCTAssertEqual(course.parts(of: try catalogue().parts), ["MIT1", "MIT2A", "MIT2B"])
        XCTAssertEqual([course.partPoints, course.testPoints], [["MIT1": 30], ["MIT2A/testBasic": 7]])
    }

    func testStandardCourseExcludesMITLabs() throws {
        let course = try read("labs = all\n[points]\ntestBasic = 7\n[hidden points]\ntestOnlyHere = 3")
        XCTAssertEqual(course.parts(of: try catalogue().parts), ["Lab2A"])
        XCTAssertEqual(course.testPoints, ["Lab2A/testBasic": 7])
        XCTAssertEqual(course.absentTests.map(\.name), ["testOnlyHere"])
        XCTAssertEqual(try CourseLab.all(in: repository).filter { $0.isOnTrack && course.grades($0) }.map(\.name), [])
    }

    func testReleaseIncludesMITLabsOnlyIfCourseListsThem() throws {
        let files = [
            "Labs/Lab2Raft/A.swift", "Tests/Lab2Raft/2A/A.swift", "Tests/MIT3Raft/3A/A.swift", "Sources/Docs/mit.md",
            "Sources/Kit/Interface/MITKit/A.swift", "Labs/MIT2KVServer/A.swift",
            "Sources/MIT2KVServer/Contract/A.swift",
        ]
        func shipped(_ labs: [String]?) throws -> [String] {
            var course = Course()
            course.labs = labs
            let scope = try ReleaseScope(
                course: course, through: nil, catalogue: TestCatalogue(kit: repository),
                labs: CourseLab.all(in: repository))
            let list = AllowList(
                scope: scope, manifest: #""MITKit""#, folders: ["Sources/Kit/Interface/MITKit"], extraFiles: [])
            XCTAssert(list.allows("Tests/Lab2Raft/MIT/A.swift"), "both tracks run these tests")
            return files.filter(list.allows)
        }
        XCTAssertEqual(try shipped(nil), Array(files[...1]))
        XCTAssertEqual(try shipped(["MIT3A"]), [files[0], files[2], files[3]])
        XCTAssertEqual(try shipped(["MIT2", "MIT3"]), [files[0]] + files[2...])
    }
}
