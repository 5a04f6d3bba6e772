import Foundation
import XCTest

@testable import Grading

/// Which files of a lab's folder are read.
final class SubmissionTests: FolderTestCase {
    override func setUpWithError() throws { try put("a/Lab2Raft/Raft.swift") }

    func testOnlySwiftFilesInLabFolderAreRead() throws {
        wanted = ["Lab2Raft", "Lab3KVRaft"]
        for name in ["Raft.swift~", "report (1).pdf", "a\"b.txt", ".DS_Store", "._Raft.swift", "Raft.swift.orig"] {
            try put("a/Lab2Raft/\(name)", "\u{0}")
        }
        for name in ["Lab3KVRaft/Deep/Er/Clerk.swift", "Package.swift", "Other/main.swift"] { try put("a/\(name)") }
        try shell("truncate -s 4G a/Lab2Raft/film.mp4; mkfifo a/pipe")
        let submission = try read("a")
        XCTAssertEqual(submission.files.keys.sorted(), raft + ["Lab3KVRaft/Deep/Er/Clerk.swift"])
        XCTAssertEqual(submission.files[raft[0]], Data("struct Raft {}\n".utf8))
        XCTAssertEqual(submission.notes, [])
    }

    func testSourceIsUTF8AndInvalidBytesAreReplaced() throws {
        let text = "// Renée\r\nlet a = 1\r\n"
        for data in [text.data(using: .utf16), Data(("\u{feff}" + text).utf8)] {
            try put("a/Lab2Raft/Raft.swift", try XCTUnwrap(data))
            XCTAssertEqual(try read("a").files[raft[0]], Data("// Renée\nlet a = 1\n".utf8))
        }
        try put("a/Lab2Raft/Raft.swift", try XCTUnwrap(text.data(using: .windowsCP1252)))
        XCTAssertEqual(try read("a").files[raft[0]], Data("// Ren\u{fffd}e\nlet a = 1\n".utf8))
        try put("a/Lab2Raft/Raft.swift", try XCTUnwrap(text.data(using: .utf16LittleEndian)))
        assertRefused("a", #""Lab2Raft/Raft.swift" is not UTF-8 text"#)
        try put("a/Lab2Raft/Raft.swift", "{\\rtf1 struct}")
        assertRefused("a", #""Lab2Raft/Raft.swift" is rich text"#)
    }

    func testLinksAndPipesAreRefused() throws {
        try shell("ln -s /etc/passwd a/Lab2Raft/Log.swift")
        assertRefused("a", #""Lab2Raft/Log.swift" is a link"#)
        try shell("rm a/Lab2Raft/Log.swift; mkfifo a/Lab2Raft/Log.swift")
        assertRefused("a", "is not a regular file")
        try shell("mkdir b c d e; ln -s ../a/Lab2Raft b/Lab2Raft; ln -s ../a c/Labs; ln -s ../a d/mine")
        assertRefused("b", #""Lab2Raft" is a link"#)
        assertRefused("c", #""Labs" is a link"#)
        assertRefused("d", "is a link")
        try shell("tar -czf a.tgz a; ln -s ../a.tgz e/mine.tgz")
        assertRefused("e", #""mine.tgz" is a link"#)
    }

    func testIgnoredSourceFilesAreNoted() throws {
        for name in ["a.c", "module.modulemap", "Try.playground/Contents.swift", "Log.swift.txt"] {
            try put("a/Lab2Raft/\(name)")
            try assertNote("a", "\"Lab2Raft/\(name)\"")
        }
        XCTAssertEqual(try files(of: "a"), raft)
    }

    func testEveryProblemIsListed() throws {
        for name in ["Deep/MAIN.swift", "Package.swift", "Package@swift-6.swift", "a\"b.swift", "a\nb.swift"] {
            try put("a/Lab2Raft/\(name)")
        }
        let expected = ["make the lab a program", "is a manifest", "is a manifest", "cannot use", "cannot use"]
        XCTAssertThrowsError(try read("a")) { error in
            let sentences = (error as? Refusal)?.sentences ?? []
            XCTAssertEqual(sentences.count, expected.count)
            for (sentence, text) in zip(sentences, expected) { XCTAssert(sentence.contains(text), sentence) }
        }
    }

    func testUnusualFileNamesAreSanitised() throws {
        for name in ["-o.swift", "a$(id).swift", "Zuständ.SWIFT"] { try put("a/Lab2Raft/\(name)") }
        XCTAssertEqual(
            try files(of: "a"), ["Raft", "Zust_nd", "_o", "a__id_"].map { "Lab2Raft/\($0).swift" })
        try assertNote("a", #"is built under the name "_o.swift""#)
    }

    func testSuspectedDuplicateFilesAreNoted() throws {
        for name in ["Raft copy", "Raft - Copy", "Raft (1)", "Raft 2", "Raft+Election", "Log 2"] {
            try put("a/Lab2Raft/\(name).swift")
        }
        XCTAssertEqual(try read("a").suspectedCopies.count, 4)
        try assertNote("a", #""Lab2Raft/Raft copy.swift" seems to be a copy of "Lab2Raft/Raft.swift""#)
    }

    func testRefusalNamesExceededLimit() throws {
        limits.bytesOfFile = 100
        limits.bytes = 150
        limits.files = 3
        limits.depth = 2
        try put("a/Lab2Raft/A.swift", String(repeating: "a", count: 101))
        assertRefused("a", #""Lab2Raft/A.swift" has 101 bytes, and the limit is 100"#)
        try put("a/Lab2Raft/A.swift", String(repeating: "a", count: 100))
        XCTAssertNoThrow(try read("a"))
        try put("a/Lab2Raft/B.swift", String(repeating: "a", count: 50))
        assertRefused("a", "have 165 bytes, and the limit is 150")
        try put("a/Lab2Raft/C.swift", "")
        assertRefused("a", "4 Swift files, and the limit is 3")
        try put("a/Lab2Raft/D/E/F.swift", "")
        assertRefused("a", "the limit of 2 folders")
        limits.entries = 5
        assertRefused("a", "the limit of 5 files")
        limits.seconds = 0
        assertRefused("a", "within 0 seconds")
    }

    func testIgnoredFilesDoNotChangeSubmissionContents() throws {
        func contents() throws -> [Data] { try Submission.read("\(folder)/a", labs: labs).contents }
        let first = try contents()
        try put("a/Lab2Raft/notes.txt")
        XCTAssertEqual(try contents(), first)
        try put("a/Lab2Raft/Raft.swift", "// new")
        XCTAssertNotEqual(try contents(), first)
    }
}
