import Foundation
import XCTest

@testable import Grading

/// Tests the resource limits that a build's processes share. A shell stands in for the compiler.
final class BuildWatchTests: XCTestCase {
    private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)")
        .path

    override func setUpWithError() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    }

    override func tearDown() { try? FileManager.default.removeItem(atPath: folder) }

    private func build(_ script: String) throws -> (ending: ChildProcess.Ending?, excess: String?) {
        var watch = try BuildWatch(folder: folder, megabytes: 4, processes: 8)
        let ending = try Tool.run(
            ["bash", "-c", script], in: folder, timeout: .seconds(300), exceedsLimits: { watch.isExceeded(by: $0) }
        ).ending
        return (ending, try watch.excessAtTheEnd())
    }

    func testExistingFilesDoNotCountTowardsDiskLimit() throws {
        try Data(count: 8 << 20).write(to: URL(fileURLWithPath: "\(folder)/kit"))
        let built = try build("head -c 1M /dev/urandom >object; sleep 0.3 & sleep 0.3; wait")
        XCTAssertEqual(built.ending, .status(0))
        XCTAssertNil(built.excess)
    }

    func testDiskLimitAppliesToSumOfFiles() throws {
        let built = try build("for n in $(seq 6); do head -c 1M /dev/urandom >$n; done; sleep 200")
        XCTAssertNil(built.ending)
        XCTAssertEqual(built.excess, "the build was stopped because it wrote more than 4 MB.")
    }

    func testAFolderThatCannotBeMeasuredStopsGrading() {
        XCTAssertThrowsError(try build("rmdir '\(folder)'")) { XCTAssert("\($0)".contains("du gave no total")) }
    }

    /// Even root cannot reach a file behind a loop of links.
    func testALeftoverThatCannotBeDeletedStopsGrading() throws {
        try Mirror.removeLeftover("\(folder)/objects/Raft.o")
        try FileManager.default.createSymbolicLink(atPath: "\(folder)/objects", withDestinationPath: "objects")
        XCTAssertThrowsError(try Mirror.removeLeftover("\(folder)/objects/Raft.o"))
    }

    func testCopiesOfTheKitAreDatedToWholeSeconds() throws {
        try Mirror.write(["A.swift": Data()], to: "\(folder)/kit")
        try Mirror.update("\(folder)/copy", from: "\(folder)/kit")
        let date = try FileManager.default.attributesOfItem(atPath: "\(folder)/copy/A.swift")[.modificationDate]
        XCTAssertEqual((date as? Date)?.timeIntervalSince1970.truncatingRemainder(dividingBy: 1), 0)
    }

    func testDiskLimitIsCheckedAfterShortBuild() throws {
        XCTAssertNotNil(try build("head -c 6M /dev/urandom >object").excess)
    }

    /// A sparse file stands in for one that the file system compresses.
    func testDiskLimitCountsBytesAndNotBlocks() throws {
        XCTAssertNotNil(try build("truncate --size 6M object").excess)
    }

    func testExceedingProcessLimitKillsAllProcesses() throws {
        // Each child has its own process group, like the compilers that SwiftPM starts.
        let built = try build("set -m; for n in $(seq 12); do sleep 200 & echo $! >>started; done; wait")
        XCTAssertEqual(built.excess, "the build was stopped because it ran more than 8 processes at once.")
        for number in try String(contentsOfFile: "\(folder)/started", encoding: .utf8).split(separator: "\n") {
            // A process that has exited has no `exe` link, even before it is reaped.
            let program = { try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/\(number)/exe") }
            for _ in 0..<600 where program() != nil { usleep(100_000) }
            XCTAssertNil(program())
        }
    }
}
