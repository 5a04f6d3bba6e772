import BuildLayout
import Foundation
import KitSupport
import XCTest

@testable import StudentCommands

final class LateSavesTests: XCTestCase {
    /// Whether the compiler's record survives a build. The times are in seconds.
    private func keepsRecord(saved: Double, build: ClosedRange<Double>) throws -> Bool {
        let folder = try TemporaryFolder()
        defer { folder.remove() }
        let files = FileManager.default
        let date = Date.init(timeIntervalSince1970:)
        let layout = BuildLayout(.native, scratch: folder.url(of: "build").path)
        let record = layout.objects(of: "Lab2Raft") + "/primary.priors"
        try files.createDirectory(atPath: layout.objects(of: "Lab2Raft"), withIntermediateDirectories: true)
        try Data().write(to: URL(fileURLWithPath: record))
        let source = folder.url(of: "Raft.swift")
        try Data().write(to: source)
        try files.setAttributes([.modificationDate: date(saved)], ofItemAtPath: source.path)
        LateSaves(layout: layout, isRelease: false, start: date(build.lowerBound))
            .check("Lab2Raft", in: source.deletingLastPathComponent().path, end: date(build.upperBound))
        return files.fileExists(atPath: record)
    }

    func testASaveBeforeTheBuildCostsNothing() throws { XCTAssert(try keepsRecord(saved: 10, build: 10.2...13)) }
    func testASaveDuringTheBuildIsLate() throws { XCTAssertFalse(try keepsRecord(saved: 11, build: 10.2...13)) }
    func testASaveInTheBuildsLastSecondIsLate() throws {
        XCTAssertFalse(try keepsRecord(saved: 10, build: 10.2...10.8))
    }
}
