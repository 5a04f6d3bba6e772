import Foundation
import LiveSupport
import XCTest

@testable import LiveServer

final class JournalTests: XCTestCase {
    private typealias State = [[UInt8]]

    private static let empty: State = [[], [], []]
    /// The states to commit. They cover growth in the middle of the data, a snapshot, a record of two sectors, and a
    /// block that shrinks.
    private static let states: [State] = [
        ["[a]", "", ""], ["[a,b]", "", "w"], ["[]", "snapshot of a and b", "w"],
        ["[" + String(repeating: "c", count: 420) + "]", "snapshot of a and b", ""], ["[d]", "snapshot of c", ""],
        ["[d,e]", "snapshot of c", "x"], ["[d,e,e]", "snapshot of c", "x"],
    ].map { $0.map { Array($0.utf8) } }

    private func open(_ files: any FileLayer, slack: Int = 10_000) throws -> Journal {
        try Journal(in: files, owner: "S0 of a test", slack: slack)
    }

    private func written(_ states: [State]) throws -> [UInt8] {
        let files = LossyFiles()
        try states.forEach(open(files).commit)
        return try XCTUnwrap(files.read("journal"))
    }

    private func assertRefused(_ files: any FileLayer, saying text: String, line: UInt = #line) {
        XCTAssertThrowsError(try open(files), line: line) { XCTAssert("\($0)".contains(text), "\($0)", line: line) }
    }

    /// Commits the states until the disk fails.
    /// - Returns: the states that recovery may find; nil if the disk did not fail.
    private func interrupt(_ files: LossyFiles, after operations: Int, slack: Int) -> [State]? {
        files.remainingOperations = operations
        defer { files.remainingOperations = .max }
        guard let journal = try? open(files, slack: slack) else { return [Self.empty] }
        for state in Self.states where (try? journal.commit(state)) == nil { return [journal.blocks, state] }
        return nil
    }

    func testAPowerFailureAtEveryPointKeepsTheLastCommit() throws {
        var outcomes = 0
        var tornTails = 0
        for slack in [0, 300, 10_000] {
            for operations in 0... {
                let files = LossyFiles()
                guard let allowed = interrupt(files, after: operations, slack: slack) else {
                    XCTAssertEqual(try open(files.synced).blocks, Self.states.last)
                    break
                }
                for disk in files.outcomesOfPowerFailure {
                    let journal = try open(disk)
                    XCTAssert(allowed.contains(journal.blocks), "after \(operations) operations")
                    outcomes += 1
                    tornTails += journal.droppedBytes > 0 ? 1 : 0
                }
            }
        }
        XCTAssertGreaterThan(outcomes, 2000)
        XCTAssertGreaterThan(tornTails, 1000)
    }

    func testACommitIsDurableWhenItReturns() throws {
        for slack in [0, 10_000] {
            let files = LossyFiles()
            let journal = try open(files, slack: slack)
            for state in Self.states {
                try journal.commit(state)
                XCTAssertEqual(try open(files.synced).blocks, state)
            }
        }
    }

    /// Recovery must sync what it reads: a killed process can leave unsynced bytes in the page cache, and the restarted
    /// process acts on them.
    func testRecoveredStateSurvivesLaterPowerFailure() throws {
        for operations in 0... {
            let files = LossyFiles()
            guard interrupt(files, after: operations, slack: 300) != nil else { break }
            let found = try open(files).blocks
            for disk in files.outcomesOfPowerFailure { XCTAssertEqual(try open(disk).blocks, found) }
        }
    }

    func testJournalWithAnyCorruptByteIsRejected() throws {
        let file = try written(Self.states)
        for index in file.indices {
            var damaged = file
            damaged[index] ^= 1 << (index % 8)
            let files = LossyFiles(["journal": damaged])
            assertRefused(files, saying: (8..<12).contains(index) ? "format version" : "is corrupt at byte")
            XCTAssertEqual(files.read("journal"), damaged)
        }
    }

    func testZerosBeforeTheLastRecordAreRefused() throws {
        var file = try written(Self.states + Self.states + Self.states)
        file.replaceSubrange(512..<1024, with: repeatElement(0, count: 512))
        assertRefused(LossyFiles(["journal": file]), saying: "is corrupt")
        let intact = try written(Array(Self.states.prefix(3))).count
        file = try written(Self.states)
        file.replaceSubrange(intact..<512, with: repeatElement(0, count: 512 - intact))
        assertRefused(LossyFiles(["journal": file]), saying: "is corrupt at byte \(intact)")
    }

    func testMissingOrTruncatedJournalIsRejected() throws {
        let new = try written([])
        for count in 0..<new.count {
            assertRefused(LossyFiles(["journal": Array(new.prefix(count))]), saying: "corrupt")
        }
        assertRefused(LossyFiles(["owner": []]), saying: "is missing")
    }

    func testJournalOfAnotherServerIsRejected() throws {
        let files = LossyFiles()
        _ = try Journal(in: files, owner: "S1 of a test")
        assertRefused(files, saying: "belongs to S1 of a test, not to S0 of a test")
    }

    func testOnlyChangesAreWrittenAndTheFileStaysSmall() throws {
        let files = LossyFiles()
        let journal = try open(files, slack: 1000)
        var state = [[UInt8](repeating: 1, count: 2000), [], []]
        var sizes = [Int]()
        for step in 0..<300 {
            state[0][step * 6] = 2
            try journal.commit(state)
            sizes.append(try XCTUnwrap(files.read("journal")).count)
        }
        XCTAssertEqual(sizes[2] - sizes[1], 51)
        XCTAssertLessThan(try XCTUnwrap(sizes.max()), 5100)
        XCTAssertEqual(try open(files).blocks, state)
    }

    func testADirectoryIsLockedAndKeepsItsData() throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString).path
        defer { try? FileManager.default.removeItem(atPath: folder) }
        do {
            let journal = try open(DataDirectory("\(folder)/S0", isFirstStart: true))
            XCTAssertThrowsError(try DataDirectory("\(folder)/S0")) { XCTAssert("\($0)".contains("is in use")) }
            try Self.states.forEach(journal.commit)
        }
        XCTAssertEqual(try open(DataDirectory("\(folder)/S0")).blocks, Self.states.last)
    }

    func testARecordThatIsWrittenInPiecesIsRecovered() throws {
        let files = LossyFiles()
        let journal = try open(files, slack: 8 << 20)
        var state: State = [[1], [UInt8](repeating: 2, count: 2 << 20), [3]]
        try journal.commit(state)
        let size = try XCTUnwrap(files.read("journal")).count
        state[1].insert(4, at: 70_001)
        try journal.commit(state)
        XCTAssertEqual(files.read("journal")?.count, size + 51)
        XCTAssert(try open(files.synced).blocks == state)
    }

    func testOnlyANewServerMayHaveAnEmptyDirectory() throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString).path
        defer { try? FileManager.default.removeItem(atPath: folder) }
        for _ in ["missing", "empty"] {
            XCTAssertThrowsError(try DataDirectory(folder)) { XCTAssert("\($0)".contains("or empty")) }
            _ = try DataDirectory(folder, isFirstStart: true)
        }
        try DataDirectory(folder, isFirstStart: true).create(DataFiles.unfinishedJournal)
        XCTAssertFalse(DataFiles.haveState(in: folder))
        XCTAssertEqual(try open(DataDirectory(folder)).blocks, Self.empty)
        XCTAssertTrue(DataFiles.haveState(in: folder))
    }

    func testTheChecksumIsCRC32C() {
        XCTAssertEqual(Checksum.of(Array("123456789".utf8)[...]), 0xE306_9283)
    }

    /// Never change this fixture, because users have journals in this format. It was built from the documented format,
    /// not by `Journal`.
    func testFormatVersion1IsUnchanged() throws {
        let encoded = """
            UVVPUlVNREIAAAABpQAAAAxDAc+sUzAgb2YgYSB0ZXN0kR2xhKWlAAAAJEeIeCMAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            AAAAAAAAAAD6JibSpaUAAAAnogNfhAAAAAAAAAAAAAAAA1thXQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAKfVU16lpQAAACeshlC5
            AAAAAgAAAAEAAAACLGIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAF3eSL4uKWlAAAAN+aY+K0AAAABAAAAAQAAAAAAAAAAAAAAAAAA
            ABNzbmFwc2hvdCBvZiBhIGFuZCBiAAAAAQAAAAAAAAAAiEQfpqU=
            """
        let file = Array(try XCTUnwrap(Data(base64Encoded: encoded, options: .ignoreUnknownCharacters)))
        XCTAssertEqual(try open(LossyFiles(["journal": file])).blocks, Self.states[2])
        XCTAssertEqual(try written(Array(Self.states.prefix(3))), file)
    }
}
