import XCTest

@testable import Grading

/// How a lab's folder is found.
final class LabSearchTests: FolderTestCase {
    func testLabFolderIsFoundAtAnyDepthIgnoringCase() throws {
        let folders = [
            "Lab2Raft/", "lab2raft/", "LABS/Lab2-Raft/", "quorum-main/Labs/Lab2Raft/", "Lab2Raft/Lab2Raft/",
            "home/me/My Work/Lab2Raft/", "Sources/Lab2Raft/", "Labs\\Lab2Raft\\",
        ]
        for (index, path) in folders.enumerated() {
            try put("\(index)/\(path)Raft.swift")
            try put("\(index)/report.pdf")
            XCTAssertEqual(try files(of: "\(index)"), raft, path)
            XCTAssertEqual(try read("\(index)").notes, [], path)
        }
    }

    func testFolderWithNonUTF8NameIsSearched() throws {
        try put("work/Lab2Raft/Raft.swift")
        try shell(#"mkdir a; mv work "a/$(printf 'L\366sung')"; tar -cf a.tar a"#)
        for name in ["a", "a.tar"] { XCTAssertEqual(try files(of: name), raft) }
    }

    func testLabsFolderIsPreferredInCheckout() throws {
        let others = [
            ".build/grade/package/Labs/Lab2Raft/Raft", "Sources/Lab2Raft/Reference/Raft", "Tests/Lab2Raft/2A/Tests",
            "Sources/Kit/Testing/Harness/World", "Package",
        ]
        for path in others { try put("a/lab2-raft/\(path).swift", "// not the student's") }
        assertRefused("a", "holds no Swift file of Lab2Raft")
        try put("a/lab2-raft/Labs/Lab2Raft/Raft.swift", "// mine")
        XCTAssertEqual(try read("a").files, [raft[0]: Data("// mine".utf8)])
        XCTAssertEqual(try read("a").notes, [])
        try put("a/lab2-raft/backup/Lab2Raft/Raft.swift", "// old")
        XCTAssertEqual(try read("a").files, [raft[0]: Data("// mine".utf8)])
        try assertNote("a", #"the other copy in "lab2-raft/backup/Lab2Raft" is not"#)
    }

    func testDifferentCopiesAreRefused() throws {
        for (index, pair) in [("new/", "old/"), ("Labs/", ""), ("new/Labs/", "old/deep/")].enumerated() {
            try put("\(index)/\(pair.0)Lab2Raft/Raft.swift")
            try put("\(index)/\(pair.1)Lab2Raft/Raft.swift")
            try assertNote("\(index)", "the other copy")
            try put("\(index)/\(pair.1)Lab2Raft/Raft.swift", "// other")
            assertRefused("\(index)", "holds Lab2Raft twice")
        }
    }

    func testLooseFilesAreIdentifiedByTheirNames() throws {
        for path in ["a/Raft", "a/Mine/Helper", "a/Package", "b/lab2/Raft", "b/lab3/Clerk", "c/Anything", "d/Clerk"] {
            try put("\(path).swift")
        }
        XCTAssertEqual(try files(of: "a"), ["Lab2Raft/Mine/Helper.swift"] + raft)
        try assertNote("a", "no folder is named Lab2Raft, so the Swift files in the top folder are used")
        XCTAssertEqual(try files(of: "a/Raft.swift"), raft)
        XCTAssertEqual(try files(of: "b"), raft)
        XCTAssertEqual(try files(of: "c"), ["Lab2Raft/Anything.swift"])
        assertRefused("d", #"holds no Swift file of Lab2Raft (it has "Clerk.swift")"#)
        wanted = ["Lab2Raft", "Lab3KVRaft"]
        XCTAssertEqual(try files(of: "b"), raft + ["Lab3KVRaft/Clerk.swift"])
        assertRefused("c", "could belong to Lab2Raft or Lab3KVRaft")
        try put("d/Raft.swift")
        assertRefused("d", "could belong to Lab2Raft or Lab3KVRaft")
    }

    func testMissingLabAndIgnoredFilesAreNoted() throws {
        wanted = ["Lab2Raft", "Lab3KVRaft"]
        try put("a/Lab2Raft/Raft.swift")
        try assertNote("a", "lacks Lab3KVRaft, so the skeleton is used")
        try put("a/Log.swift")
        try put("a/old.zip")
        try assertNote("a", #""Log.swift" is outside the labs' folders"#)
        try assertNote("a", #"an archive was skipped: "old.zip""#)
    }

    func testEmptyOrMissingSubmissionIsRefused() throws {
        try shell("mkdir a")
        assertRefused("a", "it is empty")
        assertRefused("nowhere", "there is no submission")
    }
}
