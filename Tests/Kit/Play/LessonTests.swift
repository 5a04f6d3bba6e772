import LabPlay
import XCTest

final class LessonTests: XCTestCase {
    func testSplitVoteCanBePlayed() throws {
        let reply = try play(moves("crash S4; timeout S0; timeout S1; settle S0 S2; settle S1 S3; settle"))
        XCTAssertEqual(reply.roles, "ccfff")
        XCTAssertEqual(reply.view.machines.map(\.term), [1, 1, 1, 1, 0])
    }

    func testADeposedLeaderLosesACommand() throws {
        let first = moves(
            "elect S0; settle; partition S0,S1; ask S0 submit lost; settle; elect S2; ask S2 submit kept; settle")
        let split = try play(first)
        XCTAssertEqual(split.roles, "lflff")
        XCTAssertEqual(split.logs, [[1], [1], [2], [2], [2]])
        XCTAssertEqual(split.view.operations.map(\.result), ["index 1, term 1", "index 1, term 2"])
        XCTAssertEqual(try play(first + moves("heal; timeout S2; settle")).logs, [[2], [2], [2], [2], [2]])
    }

    func testFigure8CanBePlayedWithDifferentSeeds() throws {
        for seed: UInt64 in 1...5 {
            let majority = try play(figure8, seed: seed)
            XCTAssertEqual(majority.logs, [[1], [1], [1], [], [2]])
            XCTAssertEqual(majority.view.machines[0].commitIndex, 0)
            let end = try play(figure8 + moves("crash S0; drop S0; restart S4; elect S4; settle"), seed: seed)
            XCTAssertEqual(end.logs, [[1], [2], [2], [2], [2]])
            XCTAssertNil(end.failure)
        }
    }
}
