import Foundation
import XCTest

@testable import Grading

final class SeedListTests: XCTestCase {
    private let path = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)").path

    override func tearDown() { try? FileManager.default.removeItem(atPath: path) }

    private func assertRefused(_ text: String, _ sentence: String, line: UInt = #line) throws {
        try Data(text.utf8).write(to: URL(fileURLWithPath: path))
        XCTAssertThrowsError(try SeedList.read(path), line: line) { error in
            let message = (error as? Problem)?.description ?? "\(error)"
            XCTAssertTrue(message.contains(sentence), message, line: line)
        }
    }

    func testSeedFileAcceptsDecimalHexAndComments() throws {
        try Data("# ours\n1\n\n 0x2a # a remark\n18446744073709551615\n".utf8).write(to: URL(fileURLWithPath: path))
        XCTAssertEqual(try SeedList.read(path), [1, 0x2a, .max])
    }

    func testUTF16FileWithCRLFIsRead() throws {
        try XCTUnwrap("0x2a # first\r\n\r\n0X2B\r\n3\r\n".data(using: .utf16)).write(to: URL(fileURLWithPath: path))
        XCTAssertEqual(try SeedList.read(path), [0x2a, 0x2b, 3])
    }

    func testInvalidSeedFilesAreRefused() throws {
        try assertRefused("", "holds no seeds")
        try assertRefused("1\n-2\n", ":2: \"-2\" is not a seed")
        try assertRefused("0x\n", "is not a seed")
        try assertRefused("18446744073709551616", "is not a seed")
        try assertRefused("1\n0x1\n", ":2: the seed 0x1 is listed twice")
        XCTAssertThrowsError(try SeedList.read("/nowhere"))
    }

    func testMoreSeedsAreAddedAfterTheOldOnes() throws {
        try Data("# ours\n1\n2".utf8).write(to: URL(fileURLWithPath: path))
        let seeds = SeedList.drawn(10, keeping: [1, 2])
        try SeedList.append(Array(seeds[2...]), to: path, holding: Data(contentsOf: URL(fileURLWithPath: path)))
        XCTAssertEqual(seeds.prefix(2), [1, 2])
        XCTAssertEqual(seeds.count, 10)
        XCTAssertEqual(try SeedList.read(path), seeds)
    }

    func testSecretSeedsHaveTheRemaindersOfThePublicOnes() throws {
        XCTAssertEqual(SeedList.drawn(130).map { $0 % 60 }, (1...130).map { $0 % 60 })
        XCTAssertEqual(SeedList.drawn(5, keeping: [40, 50]).map { $0 % 60 }, [40, 50, 3, 4, 5])
    }

    func testRandomSeedsAreDistinctAndRoundTrip() throws {
        let seeds = SeedList.drawn(50)
        XCTAssertEqual(Set(seeds).count, 50)
        XCTAssertNotEqual(seeds, SeedList.drawn(50))
        try SeedList.write(seeds, to: path)
        XCTAssertEqual(try SeedList.read(path), seeds)
        var status = stat()
        stat(path, &status)
        XCTAssertEqual(status.st_mode & 0o777, 0o600)
    }
}
