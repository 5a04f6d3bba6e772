import XCTest

@testable import Bookkeeping
@testable import Grading

/// The folder of a class, as course systems export it.
final class ClassListTests: FolderTestCase {
    private func entries() throws -> [String: ClassList.Entry] {
        Dictionary(uniqueKeysWithValues: try ClassList(folder).entries.map { ($0.name, $0) })
    }

    private func files(of entry: ClassList.Entry?) throws -> [String] {
        try XCTUnwrap(entry).read(labs).get().files.keys.sorted()
    }

    func testNoEntryIsSkippedSilently() throws {
        for name in ["ann/Raft.swift", "ann.zip", "bob.7z", "carl.pdf", ".DS_Store", "__MACOSX/._a", "roster.csv"] {
            try put(name)
        }
        try shell(#"ln -s nowhere dora; mkfifo eve; mkdir "$(printf 'M\374ller')"; cd M*ller; touch a.pdf"#)
        let list = try ClassList(folder, besides: ["\(folder)/roster.csv"])
        XCTAssertEqual(list.entries.map(\.name), ["Müller", "ann", "ann.zip", "bob", "carl.pdf", "dora", "eve"])
        XCTAssertEqual(list.skipped.count, 3)
        XCTAssertEqual(list.entries.filter { (try? $0.read(labs).get()) != nil }.map(\.name), ["ann"])
    }

    func testCanvasFilesAreGroupedByStudent() throws {
        for name in ["doejo_LATE_12_901_Raft-1.swift", "doejo_LATE_12_902_Log.swift", "roeal_13_text.html"] {
            try put(name)
        }
        let entries = try entries()
        XCTAssertEqual(entries.keys.sorted(), ["doejo_LATE_12", "roeal_13"])
        XCTAssertEqual(try files(of: entries["doejo_LATE_12"]), ["Lab2Raft/Log.swift", "Lab2Raft/Raft-1.swift"])
        XCTAssertEqual(entries["doejo_LATE_12"]?.author.students, [[.canvas("12"), .name("doejo")]])
        XCTAssertEqual(entries["doejo_LATE_12"]?.author.isLate, true)
    }

    func testBlackboardFilesAreGroupedByAttemptWithoutReceipts() throws {
        let first = "Lab_2_j_doe_attempt_2026-01-02-03-04-05"
        let second = "Lab_2_al_attempt_2026-01-02-03-04-05"
        for name in [first + ".txt", first + "_Raft.swift", first + "_Log.swift", second + ".txt"] { try put(name) }
        let entries = try entries()
        XCTAssertEqual(try files(of: entries[first]), ["Lab2Raft/Log.swift"] + raft)
        XCTAssertEqual(entries[first]?.author.students, [[.id("Lab_2_j_doe")]])
        XCTAssertThrowsError(try XCTUnwrap(entries[second]).read(labs).get())
        XCTAssertEqual(try ClassList(folder).skipped.count, 2)
    }

    func testMoodleFoldersAndFlatFilesAreBothRead() throws {
        try put(".work/Lab2Raft/Raft.swift")
        try put("Jo Doe_7_assignsubmission_onlinetext_/onlinetext.html")
        try shell(
            """
            mkdir 'Jo Doe_7_assignsubmission_file_'; cd .work
            tar -czf '../Jo Doe_7_assignsubmission_file_/lab.tgz' Lab2Raft
            tar -czf '../Al_8_assignsubmission_file_lab.tgz' Lab2Raft
            """)
        let entries = try ClassList(folder).entries
        XCTAssertEqual(entries.map { $0.author.students[0][0] }, [.moodle("8"), .moodle("7")])
        for entry in entries { XCTAssertEqual(try files(of: entry), raft) }
    }

    func testGradescopeMetadataNamesTeams() throws {
        try put("submission_1/Raft.swift")
        try put(
            "submission_metadata.yml",
            """
            ---
            submission_1:
              :submitters:
              - :name: Jo Doe
                :sid: '007'
                :email: jo@example.edu
              - :email: al@example.edu
              :created_at: 2026-01-02 03:04:05.000000000 Z
              :history:
              - :id: 0
                :submitters:
                - :name: Former Partner
            """)
        XCTAssertEqual(
            try ClassList(folder).entries.map(\.author.students),
            [[[.id("007"), .id("jo@example.edu"), .name("Jo Doe")], [.id("al@example.edu")]]])
    }

    func testShardsCoverTheClass() throws {
        for name in ["a", "b", "c", "d", "e"] { try put("\(name)/Lab2Raft/Raft.swift") }
        let shards = try (1...3).map { try ClassList(folder).entries.shard($0, of: 3).map(\.name) }
        XCTAssertEqual(shards, [["a", "d"], ["b", "e"], ["c"]])
    }

    func testInvalidClassFoldersAreRejected() throws {
        try put("all.zip")
        try put("long/\(String(repeating: "a", count: 251))")
        try put("outer/assignment_1_export/submission_metadata.yml")
        let expected = [
            "nowhere": "holds no submission", "all.zip": "unpack it", "long": "shorten it",
            "outer": "Gradescope export",
        ]
        for (name, text) in expected {
            XCTAssertThrowsError(try ClassList("\(folder)/\(name)")) {
                XCTAssertEqual(($0 as? Refusal)?.sentence.contains(text), true, "\($0)")
            }
        }
    }
}
