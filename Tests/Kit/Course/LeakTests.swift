import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import CourseCommands

/// The checks that come before a release is written, on a small kit in a real repository.
final class LeakTests: XCTestCase {
    private let given = "// Everything that a server must remember across a crash belongs into this structure.\n"
    private let answer =
        "guard request.term >= currentTerm else {\n    return Reply(term: currentTerm, isGranted: false)\n}\n"
    private let idiom = "let leader = try await cluster.checkOneLeader(among: everyone, within: .seconds(5))\n"
    private let exam =
        "for follower in 0..<5 where follower != leader { cluster.crash(follower); cluster.start(follower) }\n"
    private let skeleton = "Labs/Lab2Raft/Core.swift"
    private let reference = "Sources/Lab2Raft/Reference/Core.swift"
    private let script = "Tests/Project/published.sh"
    private var kit = ""
    private var students = ""

    override func setUpWithError() throws {
        kit = try folder(with: [
            "Package.swift": "", ".gitignore": "/.build/\n/Tests/Hidden/*/\n",
            "Sources/Lab2Raft/lab.json": #"{"uses": []}"#,
            skeleton: given, reference: given + answer, "Sources/Lab2Raft/HANDOUT.md": "# Raft\n",
            "Tests/Lab2Raft/2A/A.swift": idiom, "Tests/Hidden/Exam/Exam.swift": idiom + exam,
            script: try String(contentsOfFile: "\(repository)/\(script)", encoding: .utf8),
        ])
        students = try folder(with: [:])
        try Git(folder: kit).run("init", "--quiet")
        try publish()
    }

    private func put(_ text: String, at file: String) throws {
        let url = URL(fileURLWithPath: "\(kit)/\(file)")
        try FileManager.default.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: url)
        try Git(folder: kit).run("add", "--all")
    }

    private func commit() throws {
        try Git(folder: kit).run("add", "--all")
        try Git(folder: kit).runAsAuthor("commit", "--quiet", "--message", "A change")
    }

    private func published(_ arguments: String...) throws -> (status: Int32, output: String) {
        try Shell.run(["bash", "\(kit)/\(script)"] + arguments, environment: ["LAB_COURSE": ""])
    }

    /// Records the current files in the kit's list of published files, as a maintainer would.
    private func publish() throws {
        try Git(folder: kit).run("add", "--all")
        XCTAssertEqual(try published("--write", "--skeleton").status, 0)
        try commit()
    }

    private func source(naming names: [String] = []) throws -> ReleaseSource {
        var course = Course()
        course.extraFiles = names
        let scope = try ReleaseScope(
            course: course, through: nil, catalogue: TestCatalogue(kit: kit), labs: CourseLab.all(in: kit))
        return try ReleaseSource(
            kit: kit, scope: scope, course: course, earlier: ReleaseFolder(students).history().map(\.path),
            unpackingInto: folder(with: [:]))
    }

    private func check(naming names: [String] = []) throws -> LeakCheck {
        try LeakCheck(source(naming: names), keeping: [])
    }

    private func history(naming names: [String] = []) throws -> HistoryCheck {
        let release = try ReleaseFolder(students)
        return try HistoryCheck(release.history(), of: release, leaks: check(naming: names))
    }

    /// Writes and commits a release without checking it for leaks.
    private func releaseUnchecked() throws {
        let release = try ReleaseFolder(students)
        _ = try release.write(source(), keepsSkeleton: false)
        try release.commit("Release")
    }

    // MARK: - An installed kit

    private func install(_ course: Course = Course()) throws -> [String] {
        try CourseCommands.copy(kit: kit, of: course, to: students)
        return FileManager.default.subpaths(atPath: students) ?? []
    }

    func testAnInstalledKitHoldsNothingPrivate() throws {
        let secrets = [
            "Tests/Lab2Raft/Steps/step-9.edit", "Tests/Lab2Raft/BugsInOtherDesigns/a.edit", "Sources/Docs/answers.md",
        ]
        for file in secrets { try put(answer, at: file) }
        try put("testExam = 5\n", at: Course.fileName)
        var course = Course()
        course.testPoints = ["Lab2A/testExam": 5]
        let files = try install(course)
        XCTAssert(files.contains(skeleton), "\(files)")
        XCTAssertEqual((secrets + [reference, "Tests/Hidden/Exam/Exam.swift"]).filter(files.contains), [])
        let installed = try String(contentsOfFile: "\(students)/\(Course.fileName)", encoding: .utf8)
        XCTAssertFalse(installed.contains("testExam"), installed)
    }

    func testLeakBlocksInstallationEvenWithoutGitRepository() throws {
        try put(given + answer, at: skeleton)
        XCTAssertThrowsError(try install())
        try FileManager.default.removeItem(atPath: "\(kit)/.git")
        XCTAssertThrowsError(try install()) { XCTAssert("\($0)".contains("nothing was installed"), "\($0)") }
        XCTAssertEqual(FileManager.default.subpaths(atPath: students), [])
        try Data(given.utf8).write(to: URL(fileURLWithPath: "\(kit)/\(skeleton)"))
        XCTAssert(try install().contains(skeleton))
    }

    func testAnInstallationFromAStudentsCloneHoldsOnlyTheSkeleton() throws {
        let (page, removed) = ("Labs/Lab2Raft/README.md", "Labs/Lab2Raft/Log.swift")
        for file in [page, removed] { try put(given, at: file) }
        let release = try ReleaseFolder(students)
        _ = try release.write(source(), keepsSkeleton: false)
        try StudentPages(source: source(), release: release, course: Course()).stampManifest()
        try release.commit("Release")
        (kit, students) = (students, try folder(with: [:]))
        for file in [skeleton, page, "Labs/Lab2Raft/Mine.swift"] { try put(answer, at: file) }
        try Git(folder: kit).run("rm", "--quiet", removed)
        try commit()
        try put(answer + answer, at: skeleton)
        let installed = try install().filter { $0.hasPrefix("Labs/Lab2Raft/") }
        XCTAssertEqual(installed.sorted(), [skeleton, removed, page])
        for file in installed {
            XCTAssertEqual(try String(contentsOfFile: "\(students)/\(file)", encoding: .utf8), given, file)
        }

        students = try folder(with: [:])
        try FileManager.default.removeItem(atPath: "\(kit)/.git")
        XCTAssertThrowsError(try install()) { XCTAssert("\($0)".contains("in a fresh clone"), "\($0)") }
        XCTAssertEqual(FileManager.default.subpaths(atPath: students), [])
    }

    func testACourseFileWithoutAFormatIsNotInstalled() throws {
        let course = try CourseReader.read(Data("seeds = 2".utf8), named: "", against: TestCatalogue(kit: kit))
        XCTAssertThrowsError(try install(course)) { XCTAssert("\($0)".contains("names no format"), "\($0)") }
    }

    // MARK: - What ships

    func testUnmodifiedKitPassesLeakCheck() throws {
        let check = try check()
        XCTAssertEqual(check.listing + check.proof.problems, [])
    }

    func testSolutionInSkeletonBlocksReleaseEvenIfUncommitted() throws {
        try put(given + answer, at: skeleton)
        XCTAssertEqual(try check().listing.last, "  changed  \(skeleton) (not committed): it equals \(reference)")
        try commit()
        let text = try check(naming: ["Labs"]).proof.text
        XCTAssert(text.contains("\(skeleton): it equals \(reference)"), text)
        XCTAssert(text.hasSuffix("\n    release-also = Labs, \(skeleton)"), text)
        XCTAssert(try check(naming: [skeleton]).proof.holds)
        XCTAssert(try LeakCheck(source(), keeping: ["Labs/Lab2Raft/"]).proof.holds)
    }

    func testSkeletonChangesMustBeListedInCourseFile() throws {
        try put(given + "// A solution of my own.\n", at: skeleton)
        try put("struct Log {}\n", at: "Labs/Lab2Raft/Log.swift")
        XCTAssertEqual(
            try check().proof.problems, [skeleton, "Labs/Lab2Raft/Log.swift"].map { "\($0): it changes the skeleton" })
        XCTAssert(try check(naming: ["Labs/Lab2Raft"]).proof.holds)
    }

    func testPrivateCodeIsFoundInAnyFileWithAnyIndentationAndLineEndings() throws {
        try put("# Raft\r\n" + answer.replacing("\n", with: "\r\n\t"), at: "Sources/Lab2Raft/HANDOUT.md")
        try put(idiom + "// Mine\n" + exam, at: "Sources/Lab2Raft/Grading/Helpers.swift")
        try put(idiom, at: "Tests/Lab2Raft/2A/Mine.swift")
        XCTAssertEqual(
            try check(naming: ["Tests/Lab2Raft/2A"]).proof.problems,
            [
                "Sources/Lab2Raft/Grading/Helpers.swift: line 3 repeats Tests/Hidden/Exam/Exam.swift",
                "Sources/Lab2Raft/HANDOUT.md: line 2 repeats \(reference)",
            ])
    }

    func testCommentedOutAndQuotedCodeIsFound() throws {
        for mark in ["// ", "> "] {
            try put(mark + answer.replacing("\n", with: "\n" + mark), at: "Sources/Lab2Raft/HANDOUT.md")
            XCTAssertEqual(try check().proof.problems, ["Sources/Lab2Raft/HANDOUT.md: line 1 repeats \(reference)"])
        }
    }

    func testAddedFilesMustBeListedInTheCourseFile() throws {
        try put("\0PNG", at: "Sources/Lab2Raft/sketch.png")
        try put("<svg/>", at: "Sources/Docs/a, b.svg")
        try Git(folder: kit).run("rm", "--quiet", "Sources/Lab2Raft/HANDOUT.md")
        try commit()
        XCTAssertEqual(
            try check().listing.dropFirst(),
            [
                "  added    Sources/Docs/a, b.svg", "  added    Sources/Lab2Raft/sketch.png",
                "  removed  Sources/Lab2Raft/HANDOUT.md",
            ])
        let text = try check().proof.text
        XCTAssert(text.contains("= Sources/Lab2Raft/sketch.png\nThe course file cannot name Sources/Docs/a, b"), text)
        XCTAssert(try check(naming: ["Sources/Docs", "Sources/Lab2Raft/sketch.png"]).proof.holds)
    }

    func testBuiltInGradersMustNotContainSolutionCode() throws {
        try put(answer, at: "Sources/Lab2Raft/Grading/Model.swift")
        try publish()
        XCTAssertEqual(
            try check().proof.problems, ["Sources/Lab2Raft/Grading/Model.swift: line 1 repeats \(reference)"])
    }

    // MARK: - The history

    func testALeakStaysInTheHistoryUntilItsCommitIsDropped() throws {
        try releaseUnchecked()
        let clean = try Git(folder: students).run("rev-parse", "--short", "HEAD")
        let copy = "Tests/Lab2Raft/2A/Exam.private.swift"
        let sketch = "Sources/Lab2Raft/sketch.png"
        for (text, file) in [(given + answer, skeleton), (idiom + exam, copy), ("\0PNG", sketch)] {
            try put(text, at: file)
        }
        try releaseUnchecked()
        let leaky = try Git(folder: students).run("rev-parse", "HEAD").prefix(7)
        try Git(folder: kit).run("reset", "--quiet", "--hard")
        try releaseUnchecked()

        let proof = try history().proof
        XCTAssertEqual(
            proof.problems,
            [
                "\(skeleton) in commit \(leaky): it equals \(reference)",
                "\(copy) in commit \(leaky): it equals Tests/Hidden/Exam/Exam.swift",
            ])
        XCTAssert(proof.text.contains("reset --hard \(clean),"), proof.text)
        let accepted = try history(naming: [skeleton, copy])
        XCTAssert(accepted.proof.holds)
        XCTAssertEqual(accepted.notes.count { $0.hasPrefix("note: the history holds") }, 2)
        XCTAssertEqual(try history().notes, ["note: \(sketch) is withdrawn, but students can read it in the history."])
        try Git(folder: students).run("tag", "week-2")
        try Git(folder: students).run("reset", "--quiet", "--hard", clean)
        XCTAssert(try history().proof.text.contains("delete the branch, tag or stash"))
        try Git(folder: students).run("tag", "--delete", "week-2")
        XCTAssert(try history().proof.holds)
    }

    func testKitUpgradeIsNotReportedAsLeak() throws {
        try releaseUnchecked()
        // The new skeleton reveals less of the reference solution than the skeleton that was already released.
        try put("// Write this.\n", at: skeleton)
        try publish()
        XCTAssertEqual(try check().listing + history().proof.problems, [])
    }

    func testEachReleaseRewritesLabIndexPage() throws {
        let page: String = "[Raft](../Sources/Lab2Raft/HANDOUT.md)\n"
        let file: String = AllowList.pageOfLabs
        try put(page, at: file)
        try publish()
        let release: ReleaseFolder = try ReleaseFolder(students)
        _ = try release.write(source(), keepsSkeleton: true)
        // Simulate a week in which the lab had not been released yet.
        try release.write("Raft\n", to: file)
        try release.commit("Release")
        XCTAssertEqual(try history().proof.problems, [])
        XCTAssertEqual(try release.write(source(), keepsSkeleton: true), [])
        XCTAssertEqual(try String(contentsOfFile: "\(students)/\(file)", encoding: .utf8), page)
    }

    func testALabsReadmeNeverStopsALaterRelease() throws {
        let file: String = "Labs/Lab2Raft/README.md"
        try releaseUnchecked()
        try put("[Hidden](../../Tests/Lab2Raft/Bugs)\n", at: file)
        try put("", at: "Tests/Lab2Raft/Bugs/a.edit")
        try publish()
        // The folder first stays without a README, then gets one with a rewritten link, and then keeps that.
        for (keepsSkeleton, text) in [(true, nil), (false, "Hidden\n"), (true, "Hidden\n")] {
            let release: ReleaseFolder = try ReleaseFolder(students)
            XCTAssertEqual(try release.write(source(), keepsSkeleton: keepsSkeleton), [])
            try StudentPages(source: source(), release: release, course: Course()).write(teaching: ["Lab2A"])
            try release.commit("Release")
            XCTAssertEqual(try? String(contentsOfFile: "\(students)/\(file)", encoding: .utf8), text)
            XCTAssertEqual(try history().proof.problems, [])
        }
    }

    // MARK: - The list of the kit's files

    func testPublishedFileListRejectsAccidentalLeak() throws {
        try put(given + answer, at: skeleton)
        XCTAssertEqual(try published().status, 1)
        XCTAssert(try published("--write").output.contains("the skeleton has changed"))
        try put("seeds = 2\n", at: Course.fileName)
        XCTAssert(try published("--write", "--skeleton").output.contains("this clone holds a course"))
        XCTAssertFalse(try check().proof.holds)
        try put("<<<<<<< HEAD\n", at: PublishedFiles.list)
        XCTAssertThrowsError(try check()) { XCTAssert("\($0)".contains("missing or damaged")) }
    }

    func testPublishedFileListIsUpToDate() throws {
        try XCTSkipIf(
            FileManager.default.fileExists(atPath: "\(repository)/\(Course.fileName)"), "this clone holds a course")
        let result = try Shell.run(["\(repository)/\(script)"])
        XCTAssertEqual(result.status, 0, "\n" + result.output)
        guard result.status == 0 else { return }
        kit = repository
        let source = try source()
        let published = try PublishedFiles(in: Git(folder: kit))
        XCTAssertEqual(source.files.filter { source.blobs[$0] != published.current[$0] }, [], "\(script) omits these")
    }
}
