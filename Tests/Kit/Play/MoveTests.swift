import LabPlay
import RunRecord
import XCTest

final class MoveTests: XCTestCase {
    private let vote = "S0>S1:RequestVote#1"

    func testMessagesAreNamedAndDecoded() throws {
        let reply = try play(["timeout S0", "duplicate \(vote)", "deliver \(vote)"], servers: 3)
        XCTAssertEqual(
            reply.view.messages.map(\.id).sorted(),
            ["S0>S1:RequestVote#2", "S0>S2:RequestVote#1", "S1>S0:RequestVote.Reply#1"])
        XCTAssertEqual(reply.view.messages.last?.json, #"{"term":1,"voteGranted":true}"#)
        XCTAssertEqual(reply.steps.last?.sentence, "S1 receives RequestVote from S0")
    }

    func testAHeldMessageWaitsAndADroppedOneIsGone() throws {
        let held = ["timeout S0", "hold \(vote)", "drop S0>S2:RequestVote#1", "settle"]
        XCTAssertEqual(try play(held, servers: 3).view.machines.map(\.term), [1, 0, 0])
        XCTAssertEqual(try play(held + ["run 900"], servers: 3).view.messages.first?.id, vote)
        XCTAssertEqual(try play(held + ["release \(vote)", "settle"], servers: 3).roles, "lff")
    }

    func testAPausedServerHandlesItsMessagesWhenItResumes() throws {
        let paused = ["pause S1", "timeout S0", "deliver \(vote)"]
        XCTAssertEqual(try play(paused).view.machines[1].term, 0)
        XCTAssertFalse(try play(paused).offered.contains("timeout S1"))
        XCTAssertEqual(try play(paused + ["resume S1"]).view.machines[1].term, 1)
    }

    func testAPartitionSurvivesARestart() throws {
        let reply = try play(["partition S0", "crash S0", "restart S0"], servers: 2)
        XCTAssertEqual(reply.view.cutLinks, [["S0", "S1"], ["S1", "S0"]])
    }

    func testAnIllegalMoveChangesNothing() throws {
        let before = try play(["partition S0"])
        for move in ["deliver \(vote)", "elect S0", "restart S1", "ask S1 submit", "run 0", "crash S9", "dance", ""] {
            let reply = try play(["partition S0", move, "heal"])
            XCTAssertNotNil(reply.misfit, move)
            XCTAssertEqual(reply.steps.map(\.digest), before.steps.map(\.digest), move)
            XCTAssertEqual(reply.view.time, before.view.time, move)
        }
    }

    func testOnlyTheFaultsOfALabAreOffered() throws {
        XCTAssertTrue(try play([]).offered.contains("crash S0"))
        XCTAssertFalse(try play([]).offered.contains("clock S0"))
        XCTAssertFalse(try play([], in: "Lab2B").offered.contains("crash S0"))
        XCTAssertNotNil(try play(["crash S0"], in: "Lab2B").misfit)
        let versioned = try play(["ask C0 put x a 0"], in: "MIT2").offers
        XCTAssertEqual(versioned.filter { $0.target.hasPrefix("C0>") }.map(\.kind), ["deliver", "drop", "hold"])
    }

    func testAnOperationOfAServerShowsItsResult() throws {
        let reads = moves("elect S0; run 200; ask S0 read; ask S1 read")
        XCTAssertEqual(try play(reads, in: "Lab7").view.operations.map(\.result), [nil, "nil"])
        XCTAssertEqual(try play(reads + ["run 100"], in: "Lab7").view.operations[0].result?.prefix(6), "index ")
        let proposals = moves(
            "ask S0 read 1; run 500; ask S0 propose 1 a; run 500; ask S1 propose 1 b; run 500; ask S2 read 2; crash S2")
        XCTAssertEqual(
            try play(proposals, in: "Lab5A").view.operations.map(\.result), ["nil", #""a""#, #""a""#, "crashed"])
        let increments = moves("elect S0; ask S0 increment; ask S1 increment; run 300; ask S0 increment")
        XCTAssertEqual(try play(increments, in: "MIT4A").view.operations.map(\.result), ["1", "wrongLeader", nil])
    }

    func testTwoRunMovesGiveSameDigestAsOneLongMove() throws {
        let digest = try play(["run 900"]).steps.last?.digest
        XCTAssertEqual(try play(["run 400", "run 500"]).steps.last?.digest, digest)
        XCTAssertNotEqual(try play(["run 900"], seed: 2).steps.last?.digest, digest)
    }

    func testAddingMovesEqualsReplayingFromTheStart() throws {
        let game = try game(PlayStart(lab: "Lab2", seed: 1, profile: .standard))
        var requests = [figure8, figure8 + ["run 10"], figure8 + ["run 700", "settle"]].map {
            var request = PlayRequest(MovesFile(start: game.start, moves: $0))
            request.wantsRecord = true
            return request
        }[...]
        var last: PlayReply?
        game.play(requests.removeFirst()) {
            last = $0
            return requests.popFirst()
        }
        let new = try play(figure8 + ["run 700", "settle"], wantsRecord: true)
        XCTAssertEqual(last?.steps.map(\.digest), new.steps.map(\.digest))
        XCTAssertEqual(last?.record, new.record)
        XCTAssertEqual(try RecordedRun(reading: Array((new.record ?? "").utf8)).servers.count, 5)
    }
}
