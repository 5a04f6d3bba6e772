import LabKit
import XCTest

@testable import Lab2RaftRules
@testable import SimulatedWorld

/// After a minor violation, the invariants raise no false alarm and still detect safety violations.
final class SlipTests: XCTestCase {
    func testACommitIndexThatDecreasedStillProtectsItsEntries() throws {
        var story = Story()
        var slips = [LabFailure.Kind]()
        story.tolerateSlips { slips.append($0.kind) }
        try story.elect(0, voters: [1], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1])
        try story.step(1, term: 1, vote: 0, log: [1, 1], commit: 2)
        for _ in 0..<2 { try story.step(1, term: 1, vote: 0, log: [1, 1], commit: 1) }
        XCTAssertEqual(slips, [.commitIndexDecreased])
        assertViolates(.commitWentBack, nodes: [1], term: 1, index: 2, section: "5.3", says: ["removed or replaced"]) {
            try story.step(1, term: 1, vote: 0, log: [1], commit: 1)
        }
    }

    func testLeftoverVotedForDoesNotCountAsVote() throws {
        var story = Story()
        var slips = [LabFailure]()
        story.tolerateSlips { slips.append($0) }
        try story.elect(0, voters: [1, 2], term: 1)
        try story.step(2, .candidate, term: 2, vote: 2)
        for _ in 0..<2 { try story.step(1, term: 2, vote: 0) }
        try story.step(1, term: 2, vote: 2)
        XCTAssertEqual(slips.map(\.kind), [.voteNotAskedFor])
        XCTAssertEqual(slips.first?.message.contains("its votedFor is still S0"), true)
    }
}
