import XCTest

@testable import SimulatedWorld

final class RecorderTests: XCTestCase {
    func testARecordOmitsTheRestOfAHugeLogAndSaysSo() throws {
        let world = World(seed: 1, timeLimit: .seconds(1), isRecorded: true)
        let machine = world.addMachine("S0", isServer: true)
        let text = String(repeating: "x", count: 6_000_000)
        XCTAssertNil(world.run { for _ in 0..<6 { world.note(text, by: machine) } })
        let record = try XCTUnwrap(world.recorder).finish()
        XCTAssertEqual(record.count / 1_000_000, 18)
        let lines = record.suffix(1000).split(separator: UInt8(ascii: "\n"))
        XCTAssertEqual(lines.count { String(decoding: $0, as: UTF8.self).contains("the log exceeds 20 MB") }, 1)
    }
}
