import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// Nothing in a hidden test reaches students, whatever its folder is called and wherever it lies.
final class HiddenTestSecrecyTests: ClassTestCase {
    private let marker = "Zq7Marker"
    private var kit: String { "\(folder)/kit" }

    private var folderNames: [String] {
        let stems = ["hidden", "Lab2A", "Lab2D", "2026", ".exam", "cach\u{e9}s", "cache\u{301}", "試験", "a,\"b'"]
        return stems.flatMap { stem in ["", "Tests", "-tests", " tests", ".v2"].map { stem + $0 } }
    }

    override func setUpWithError() throws {
        try super.setUpWithError()
        for file in ["Labs/a.swift", "Sources/a.swift", "Package.swift", "Tests/Hidden/NewFolders.swift"] {
            try put("kit/\(file)", "")
        }
        try put("kit/Tests/Lab2Raft/2A/T.swift", "class T: LabTestCase {\n    func testPublic() {}\n}")
    }

    private func putTest(_ number: Int, in path: String) throws {
        try put("\(path)/E.swift", "class Lab2A\(marker): LabTestCase {\n    func test\(marker)\(number)() {}\n}")
    }

    /// Copies the kit as grading does, and names each test as the built graders would.
    private func exam(hidden: [String]) throws -> Exam {
        let package = "\(folder)/package"
        _ = try Mirror.copy(kit: kit, labs: ["Lab2Raft"], hidden: hidden, to: package, staging: "\(folder)/staging")
        let catalogue = TestCatalogue(kit: package)
        let files = try FileManager.default.subpathsOfDirectory(atPath: "\(package)/Tests").sorted()
        return Exam(
            tests: try files.filter { $0.hasSuffix(".swift") }.compactMap { file in
                guard let match = try text("package/Tests/\(file)").firstMatch(of: /(?s)class (\w+):.*func (\w+)/)
                else { return nil }
                let path = file.split(separator: "/")
                let target = path[0] != "Hidden" ? "Lab2ATests" : path.count == 2 ? "HiddenTests" : path[1]
                XCTAssertEqual(TestName.target(ofFolder: String(target)), String(target))
                let name = "\(target).\(match.1)/\(match.2)"
                let line = surveyLine(name, in: "\(package)/Tests/\(file)")
                return Exam.Test(name: name, points: 5, isHidden: catalogue.publicTests(among: [line]).isEmpty)
            })
    }

    private func surveyLine(_ test: String, in file: String) -> SurveyLine {
        SurveyLine(test: test, points: [:], isMITs: false, lab: "Lab2Raft", rubric: nil, file: file)
    }

    private func failedSheet(of exam: Exam, showing level: HiddenTests) -> ScoreSheet {
        var sheet = ScoreSheet("al", exam: exam, seeds: 1, notes: exam.tests.map(\.name), hiddenTests: level)
        sheet.showsReplay = true
        sheet.isComplete = true
        for test in exam.tests {
            let isSecret = test.name.contains(marker)
            let text = isSecret ? "\(marker) asserts" : "No leader."
            var failure = Ledger.Failure(kind: "noLeader", message: text, question: text, section: nil)
            failure.afterwards = text
            sheet.enter([test.name: TestResult(passes: 0, seeds: 1, failure, seed: isSecret ? 0xfeed : 1)])
        }
        return sheet
    }

    private func assertNoFormat(shows secrets: String..., of sheet: ScoreSheet, line: UInt = #line) throws {
        for format in SheetFormat.allCases where format != .json {
            let text = String(decoding: try format.render(sheet), as: UTF8.self)
            XCTAssertEqual(secrets.filter(text.contains), [], "\(format)", line: line)
        }
    }

    func testNoMarkerReachesASheet() throws {
        let outside = folderNames.flatMap { ["a/\($0)", "b/\($0)"] }
        let inside = folderNames.map { "kit/Tests/Hidden/\($0)" } + ["kit/Tests/Hidden", "kit/Tests/Lab2Raft/2A/Exam"]
        for (number, path) in (outside + inside).enumerated() { try putTest(number, in: path) }
        // Naming a folder twice, or naming one of the kit's, must not add its tests again.
        let hidden = (outside + outside.prefix(1) + inside.suffix(3)).map { "\(folder)/\($0)" }
        let exam = try exam(hidden: hidden)
        XCTAssertEqual(exam.tests.count, outside.count + inside.count + 1)
        XCTAssertEqual(exam.tests.filter { !$0.isHidden }.map(\.name), ["Lab2ATests.T/testPublic"])
        XCTAssertEqual(
            TestCatalogue(kit: kit, hidden: hidden).tests().map { "\($0.key) \($0.isHidden)" }.sorted(),
            exam.tests.map { "\(TestName($0.name).key) \($0.isHidden)" }.sorted())
        try assertNoFormat(shows: marker, "0xfeed", of: failedSheet(of: exam, showing: .points))
        for level in [HiddenTests.name, .rule] {
            try assertNoFormat(shows: "\(marker) asserts", "0xfeed", of: failedSheet(of: exam, showing: level))
        }
    }

    func testATestBesideHiddenOnesIsPublicOnlyOnEvidence() throws {
        try put("kit/Tests/Lab2Raft/2A/U.swift", "class U: T { func testShared () {} }\n/*\nfunc testMoved() {}\n*/")
        try put("kit/Tests/Lab2Raft/2A/Exam/E.swift", "class E: T { func testSpace () {} }")
        let files: [String: String] = [
            "T/testPublic": "2A/T", "U/testShared": "MIT/Scenarios", "E/testSpace": "2A/Exam/E",
            "U/testMoved": "2A/Exam/E", "T/testWithReleasedHelper": "2A/T", "E/testPublic": "MIT/Scenarios",
        ]
        let lines = files.map { surveyLine("Lab2ATests.\($0)", in: "\(kit)/Tests/Lab2Raft/\($1).swift") }
        let catalogue = TestCatalogue(kit: kit)
        XCTAssertEqual(catalogue.publicTests(among: lines), ["Lab2ATests.T/testPublic", "Lab2ATests.U/testShared"])
        XCTAssertEqual(catalogue.tests().filter(\.isHidden).map(\.key), ["Lab2A/testSpace"])
    }

    func testHiddenAndPublicTestsNeverShareAProcess() {
        let tests = [true, true, false, false, false, false, true].map { Exam.Test(name: "t", points: 1, isHidden: $0) }
        XCTAssertEqual(
            tests.indices.map { Examiner.batch(from: tests[$0...], atMost: 3).count }, [2, 1, 3, 3, 2, 1, 1])
    }

    func testATestOfNoPartKeepsItsPointsUnderAnyFolderName() throws {
        try put("my-exam/E.swift", "class E: LabTestCase {\n    func testOne() {}\n}")
        try put("kit/course.ini", "[hidden points]\nmy-exam/testOne = 7\nmy-exam = 20")
        let course = try Course(ofKit: kit, override: nil, hidden: ["\(folder)/my-exam"])
        let exam = try exam(hidden: ["\(folder)/my-exam"]).following(course, others: [])
        XCTAssertEqual(exam.tests.filter(\.isHidden).map(\.points), [7])
        var sheet = failedSheet(of: exam, showing: .points)
        sheet.scales = course.partPoints
        XCTAssertEqual([sheet.maximum, sheet.forStudents.maximum], [25, 25])
    }

    func testCompilerErrorsInHiddenTestsAreWithheld() throws {
        var sheet = ScoreSheet("al", exam: try exam(hidden: []), seeds: 1, notes: [])
        let own = "Lab2Raft/Raft.swift:1:1: error: mine"
        for path in ["Hidden/Exam", "Lab2Raft/2A/Exam"] {
            let error = "/grade/package/Tests/\(path)/E.swift:3:1: error: no member '\(marker)'"
            for errors in [[error, own], [own, error]] {
                sheet.obstacle = .doesNotBuild("it does not build: \(errors[0])", errors: errors)
                try assertNoFormat(shows: marker, of: sheet)
                XCTAssert(TextSheet.render(sheet.forStudents).contains(own))
            }
        }
    }

    func testARecordThatCallsAHiddenTestPublicIsCorrected() throws {
        options.writesFeedbackArchive = true
        showsReplay = true
        try grade(["roeal_13_2_Raft.swift": "22"])
        options.writesFeedbackArchive = false
        try shell("sed -i 's/\"isHidden\" : true/\"isHidden\" : false/; /\"format\"/d' Grades/records/*.json")
        try shell("for report in Grades/reports/*; do echo 'In Exam' > \"$report\"; done")
        for out in ["Other", "Grades"] {
            try merge(out == "Other" ? [grades] : [], to: "\(folder)/\(out)")
            assertSaid("showed hidden tests as public", "no earlier grade of Lab2A changed")
            try shell("grep -q '22 of 30' \(out)/reports/*; test ! -e \(out)/feedback.zip")
            try shell("! grep -E 'In Exam|0xb2' \(out)/reports/*")
        }
        try merge([], to: grades)
        XCTAssertFalse(output.contains { $0.hasPrefix("check:") }, "\(output)")
    }
}
