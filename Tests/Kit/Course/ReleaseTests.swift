import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import CourseCommands

/// Tests/Project/Instructors/course.sh builds and merges real releases.
final class ReleaseTests: XCTestCase {
    private func scope(_ labs: [String]?, through last: String?) throws -> ReleaseScope {
        var course = Course()
        course.labs = labs
        return try ReleaseScope(
            course: course, through: last, catalogue: TestCatalogue(kit: repository),
            labs: CourseLab.all(in: repository))
    }

    private func list(extraFiles: [String] = []) throws -> AllowList {
        AllowList(
            scope: try scope(["Lab2", "Lab3"], through: "Lab3A"), manifest: #"kitTarget("Harness")"#,
            folders: ["Sources/Kit/Testing/Harness", "Sources/Kit/Submissions"], extraFiles: extraFiles)
    }

    func testAReleaseFollowsTheOrderOfTheCourse() throws {
        let first = try scope(["Lab5", "Lab8A", "Lab3"], through: "Lab5")
        XCTAssertEqual(first.taughtParts, ["Lab5A", "Lab5B"])
        XCTAssertEqual(first.parts, ["Lab1A", "Lab5A", "Lab5B"], "the hand-out sends everyone to the tutorial")
        XCTAssertEqual(first.contracts, ["Lab2Raft", "Lab3KVRaft"])
        let second = try scope(["Lab5", "Lab8A", "Lab3"], through: "Lab8")
        XCTAssertEqual(second.labs.map(\.name).suffix(3), ["Lab2Raft", "Lab7Membership", "Lab8Curp"])
        XCTAssertEqual(second.laterParts, ["Lab3A", "Lab3B"])
        XCTAssertThrowsError(try scope(["Lab2"], through: "Lab3"))
    }

    func testACourseWithoutSwiftHasNoTutorial() throws {
        var course = Course()
        (course.labs, course.forms) = (["Lab3A"], [.python])
        let scope = try ReleaseScope(
            course: course, through: nil, catalogue: TestCatalogue(kit: repository),
            labs: CourseLab.all(in: repository))
        XCTAssertEqual(scope.parts, ["Lab3A"])
    }

    /// A lab must declare the contracts that it uses, or a release could omit one and fail to build. Uses are found by
    /// searching the lab's sources for protocol names.
    func testEachLabNamesTheContractsThatItUses() throws {
        let labs = try CourseLab.all(in: repository)
        func code(_ lab: String, _ folders: [String]) -> [Substring] {
            folders.flatMap { Kit.swiftSources(in: "\(repository)/Sources/\(lab)/\($0)") }
                .flatMap { $0.split(separator: "\n") }.filter { !$0.drop { $0 == " " }.hasPrefix("//") }
        }
        let protocols = labs.map { lab in
            let lines = code(lab.name, ["Contract"]).filter { $0.hasPrefix("public protocol ") }
            return (lab.name, lines.map { $0.dropFirst(16).prefix(while: \.isLetter) })
        }
        for part in TestCatalogue(kit: repository).parts {
            let scope = try scope([part], through: nil)
            let shipped = scope.labs.map(\.name) + scope.contracts
            let words = Set(shipped.flatMap { code($0, ["Contract"]) }.flatMap { $0.split { !$0.isLetter } })
            for (lab, names) in protocols where !shipped.contains(lab) {
                XCTAssertEqual(
                    names.filter(words.contains), [], "\(part) needs \(lab) in the contracts of its lab.json")
            }
        }
    }

    func testPagesNameOnlyTheMakeTargetsOfARelease() throws {
        let targets = MakeTargets(makefile: try String(contentsOfFile: "\(repository)/Makefile", encoding: .utf8))
        let page = """
            ```sh
            make grade LAB=Lab2
            make reference  # all
            ```
            | `make right` | ten seeds |
            Run `labs x`, and `make bench-live` too. Use `make zoo` in 1.5 s. Then `make docs`, to make sure.
            """
        XCTAssertEqual(
            targets.removingOthers(from: page),
            "```sh\nmake grade LAB=Lab2\n```\nRun `labs x`. Then `make docs`, to make sure.")
    }

    func testAReleaseWithoutSwiftKeepsItsDeadlinesAndLinks() throws {
        var course = try CourseReader.read(
            Data("format = 3\nlabs = Lab2\nforms = python\n[Lab2A]\ndeadline = 2027-03-13".utf8), named: "course.ini",
            against: TestCatalogue(kit: repository))
        let scope = try ReleaseScope(
            course: course, through: "Lab2A", catalogue: TestCatalogue(kit: repository),
            labs: CourseLab.all(in: repository))
        for (extraFiles, page) in [([], "README.md"), (["README.md"], "HANDOUT.md")] {
            course.extraFiles = extraFiles
            let source = try ReleaseSource(
                kit: repository, scope: scope, course: course, earlier: [], unpackingInto: folder(with: [:]))
            let release = try ReleaseFolder(folder(with: [:]))
            _ = try release.write(source, keepsSkeleton: false)
            let pages = StudentPages(source: source, release: release, course: course)
            try pages.write(teaching: scope.parts)
            try pages.removeSwiftIfUnused()
            func text(_ file: String) throws -> String {
                try String(contentsOfFile: "\(release.path)/\(file)", encoding: .utf8)
            }
            XCTAssert(try text(page).contains("| Lab2A | 2027-03-13 23:59 |"), page)
            XCTAssert(try text("HANDOUT.md").contains("(\(page)#without-swift)"), page)
            let dead = release.files.filter { $0.hasSuffix(".md") }
                .flatMap { MarkdownPage("\(release.path)/\($0)", name: $0).deadLinks }
            XCTAssertEqual(dead, [])
        }
    }

    func testReleasedPagesShowDeadlinesAndNoMaintainersTargets() throws {
        var course = try CourseReader.read(
            Data("[Lab2A]\ndeadline = 2027-03-13".utf8), named: "course.ini", against: TestCatalogue(kit: repository))
        let scope = try scope(["Lab2"], through: "Lab2A")
        for (extraFiles, page) in [([], "README.md"), (["README.md"], "HANDOUT.md")] {
            course.extraFiles = extraFiles
            let source = try ReleaseSource(
                kit: repository, scope: scope, course: course, earlier: [], unpackingInto: folder(with: [:]))
            let release = try ReleaseFolder(folder(with: [:]))
            _ = try release.write(source, keepsSkeleton: false)
            let pages = StudentPages(source: source, release: release, course: course)
            try pages.write(teaching: scope.parts)
            try pages.removeMissingCommands()
            func text(_ file: String) throws -> String {
                try String(contentsOfFile: "\(release.path)/\(file)", encoding: .utf8)
            }
            XCTAssert(try text(page).contains("| Lab2A | 2027-03-13 23:59 |"), page)
            let naming = try release.files.filter { $0.hasSuffix(".md") }.filter { file in
                try ["reference", "right", "zoo", "bench"].map { "make \($0)" }.contains(where: text(file).contains)
            }
            XCTAssertEqual(naming, extraFiles, "Only the instructor's own pages stay as they are.")
        }
    }

    func testOnlyListedFilesShip() throws {
        let list = try list()
        let shipped = [
            "Labs/Lab3KVRaft/Clerk.swift", "Labs/Lab3KVRaft/README.md",
            "Sources/Kit/Testing/Harness/Render/Report.swift",
            "Tests/Lab3KVRaft/3A/A.swift", "Sources/Lab3KVRaft/HANDOUT.md", "Sources/Lab3KVRaft/TESTS.md",
            "Sources/Lab2Raft/Grading/Cluster/A.swift", "Sources/Docs/debugging.md", "Tests/Hidden/NewFolders.swift",
        ]
        let leftOut = [
            "Submissions/alice/Lab2Raft/Raft.swift", "Grades/scores.csv", "exam.seeds", "Tests/Hidden/Exam/A.swift",
            "Tests/Hidden/Loose.swift", "Tests/Exam/A.swift", "Tests/Lab2Raft/Exam/A.swift", "Tests/Lab2Raft/2A/seeds",
            "Tests/Lab2Raft/2A/Exam/A.swift", "Labs/Lab2Raft/marks.csv", "Labs/Lab2Raft/alice/Raft.swift",
            "Labs/alice/Raft.swift", "Sources/Kit/Submissions/Raft.swift", "Sources/Kit/Testing/Harness/notes.md",
            "Sources/Docs/teaching.md", "Sources/Docs/answers.md", "Sources/Lab2Raft/Reference/Raft.swift",
            "Sources/Lab2Raft/Answers/Raft.swift", "Tests/Lab3KVRaft/3B/A.swift", "Labs/Lab4ShardKV/Clerk.swift",
            "Sources/Lab4ShardKV/HANDOUT.md", "Sources/Lab4ShardKV/TESTS.md", ".github/workflows/grade.yml",
            "course.ini",
        ]
        XCTAssertEqual((shipped + leftOut).filter(list.allows), shipped)
    }

    func testBorrowedStepsShipWithTheRequirementsThatTheyCite() throws {
        let list = AllowList(scope: try scope(["MIT3"], through: nil), manifest: "", folders: [], extraFiles: [])
        let pages = ["MIT3Raft", "Lab2Raft", "Lab3KVRaft", "MIT4KVRaft"].map { "Sources/\($0)/TESTS.md" }
        XCTAssertEqual(pages.filter(list.allows), pages.dropLast())
    }

    func testACourseCanAddItsOwnFilesButNoSecrets() throws {
        let files = ["Slides/1.pdf", "Slides2/exam.pdf", "Tests/Hidden/Exam/A.swift"]
        XCTAssertEqual(files.filter(try list(extraFiles: ["Slides/"]).allows), ["Slides/1.pdf"])
        XCTAssertNoThrow(try list(extraFiles: ["Slides"]).checkExtraFiles(among: files))
        for extra in ["Tests", "Slide"] {
            XCTAssertThrowsError(try list(extraFiles: [extra]).checkExtraFiles(among: files), extra)
        }
    }

    func testLinksToFilesThatAreLeftOutBecomeText() throws {
        let root = try folder(with: ["a.md": "[Lab 4](gone.md#steps), [here](a.md), [typo](nowhere.md)\n"])
        let text = try MarkdownPage("\(root)/a.md", name: "a.md").text { $0.hasSuffix("/gone.md") }
        XCTAssertEqual(text, "Lab 4, [here](a.md), [typo](nowhere.md)\n")
    }
}
