import Foundation
import XCTest

@testable import Grading

/// What students hand in, as it lies in the folder of a class.
final class HandInTests: XCTestCase {
    private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)")
        .path
    private let raft = ["Lab2Raft/Raft.swift"]

    override func setUpWithError() throws {
        try FileManager.default.createDirectory(atPath: "\(folder)/class", withIntermediateDirectories: true)
        try shell("mkdir -p work/Lab2Raft; echo 'struct Raft {}' >work/Lab2Raft/Raft.swift")
    }

    override func tearDownWithError() throws { try shell("chmod -R u+rwx .; rm -r '\(folder)'") }

    private func shell(_ script: String, line: UInt = #line) throws {
        let result = try Tool.run(["sh", "-ec", script], in: folder)
        XCTAssertEqual(result.ending, .status(0), result.output, line: line)
    }

    private func handIn(_ name: String) throws -> HandIn {
        let entry = try XCTUnwrap(try ClassList.entries(of: "\(folder)/class").first { $0.name == name })
        return try HandIn(entry, unpackedTo: "\(folder)/place", labs: ["Lab2Raft"], reading: ["Lab2Raft"])
    }

    private func files(of name: String) throws -> [String] { try handIn(name).submission.get().files.keys.sorted() }

    private func assertRefused(_ name: String, _ text: String, line: UInt = #line) throws {
        let submission = try handIn(name).submission
        XCTAssertThrowsError(try submission.get(), line: line) { error in
            XCTAssertTrue((error as? Refusal)?.sentence.contains(text) == true, "\(error)", line: line)
        }
    }

    /// An archive of `work`, without the program `zip`, which not every machine has.
    private func putZip(_ path: String) throws {
        let bytes = try XCTUnwrap(Data(base64Encoded: Self.zip, options: .ignoreUnknownCharacters))
        try bytes.write(to: URL(fileURLWithPath: "\(folder)/class/\(path)"))
    }

    private static let zip = """
        UEsDBBQAAAAIAJGTmV23OPqLEQAAAA8AAAAYAAAAd29yay9MYWIyUmFmdC9SYWZ0LnN3aWZ0Ky4pKk0uUQhKTCtRqK7lAgBQSwECFAMUAAAA
        CACRk5ldtzj6ixEAAAAPAAAAGAAAAAAAAAAAAAAAgAEAAAAAd29yay9MYWIyUmFmdC9SYWZ0LnN3aWZ0UEsFBgAAAAABAAEARgAAAEcAAAAA
        AA==
        """

    // MARK: - Archives

    func testNamesThatCantBeThoseOfReportsAreRefusedBeforeAnybodyIsGraded() throws {
        func refusal() -> String {
            do { return "\(try ClassList.entries(of: "\(folder)/class"))" } catch {
                return (error as? Refusal)?.sentence ?? ""
            }
        }
        // A third name sorts between the two.
        try shell("mkdir class/ann class/ann-marie; touch class/ann.zip")
        XCTAssertEqual(refusal(), #"two submissions are called "ann": rename one of them."#)
        try shell("mv class/ann class/\(String(repeating: "a", count: 251))")
        XCTAssert(refusal().hasSuffix("has over 200 bytes: shorten it."), refusal())
    }

    func testArchivesOfBothKinds() throws {
        try putZip("alice.zip")
        try shell("tar -czf class/bob.tar.gz work")
        for name in ["alice", "bob"] { XCTAssertEqual(try files(of: name), raft, name) }
    }

    func testAFolderThatHoldsAnArchive() throws {
        let (moodle, gradescope) = ("Alice Müller_4711_assignsubmission_file", "submission_815")
        try shell("mkdir 'class/\(moodle)' class/\(gradescope); touch class/\(gradescope)/report.pdf")
        try putZip("\(moodle)/Lab 2.ZIP")
        try shell("tar -czf class/\(gradescope)/lab2.tar.gz -C work Lab2Raft")
        XCTAssertEqual(try files(of: moodle), raft)
        XCTAssertEqual(try files(of: gradescope), raft)
    }

    func testAnArchiveBesideTheLabsIsNotLookedAt() throws {
        try shell("cp -R work class/alice; echo nothing >class/alice/old.zip")
        XCTAssertEqual(try files(of: "alice"), raft)
    }

    func testNobodyGuessesWhichArchiveIsMeant() throws {
        try shell("mkdir class/alice; tar -czf class/alice/new.tgz work; cp class/alice/new.tgz class/alice/old.tgz")
        try assertRefused("alice", "holds 2 archives")
    }

    func testNoLinkLeadsToAnothersWork() throws {
        try shell(
            """
            tar -czf work.tgz work; mkdir class/archive class/folder class/labs
            ln -s "$PWD/work.tgz" class/archive/mine.tgz
            ln -s "$PWD/work" class/folder/mine
            ln -s "$PWD/work" class/labs/Labs
            """)
        try assertRefused("archive", "\"mine.tgz\" is no ordinary file")
        try assertRefused("folder", "holds no Swift file")
        try assertRefused("labs", "\"Labs\" is no folder")
    }

    // MARK: - What must not stop a class

    func testAPipeIsNotOpened() throws {
        try shell("mkfifo work/pipe; tar -czf class/alice.tgz work")
        try shell("mkfifo work/Lab2Raft/Pipe.swift; tar -czf class/bob.tgz work")
        XCTAssertEqual(try files(of: "alice"), raft)
        try assertRefused("bob", "is neither a file nor a folder")
    }

    func testAHugeFileIsNotRead() throws {
        try shell("cp -R work class/alice; truncate -s 4G class/alice/film")
        try shell("cp -R work class/bob; truncate -s 4G class/bob/Lab2Raft/Huge.swift")
        XCTAssertEqual(try files(of: "alice"), raft)
        try assertRefused("bob", "a file may have")
    }

    func testSizesThatNoNumberHoldsTogether() {
        let line = "-rw-r--r-- 0/0 \(Int.max) 2026-01-01 00:00 holes\n"
        XCTAssertEqual(Archive.size(ofListing: line + line), .max)
    }

    func testNothingOfOneArchiveStaysForTheNext() throws {
        // A folder without rights, and one that lies deeper than a path may be long.
        try shell(
            """
            tar -czf class/bob.tgz work/Lab2Raft/Raft.swift
            touch work/Lab2Raft/Alice.swift; tar -czf class/alice.tgz --mode=0 work
            """)
        XCTAssertEqual(try files(of: "alice").count, 2)
        try shell("cd place; mkdir -p $(printf 'deep/%.0s' $(seq 1000))")
        XCTAssertEqual(try files(of: "bob"), raft)
    }

    func testAScoreDependsOnWhatWasTakenIn() throws {
        try shell("cp -R work class/alice")
        let first = try handIn("alice").contents
        try shell("touch class/alice/notes.txt")
        XCTAssertEqual(try handIn("alice").contents, first)
        try shell("echo // >>class/alice/Lab2Raft/Raft.swift")
        XCTAssertNotEqual(try handIn("alice").contents, first)
    }
}
