import Lab2Raft
import LabKit
import XCTest

@testable import Lab7Membership
@testable import Lab7MembershipGrading

/// Tests which membership changes are safe in one step, and the route between any two memberships.
final class VotersTests: XCTestCase {
    private let trios = (0..<3).map { Voters.majority([3 * $0, 3 * $0 + 1, 3 * $0 + 2]) }
    private var shapes: [Voters] {
        trios + [
            .majority([0]), .majority([0, 1, 2, 3]), .majority(Array(0..<5)), .majority(Array(0..<9)),
            .majority([0, 3, 6]), .all([trios[0], trios[1]]), .all(trios), .most(trios),
            .most([trios[0], .majority([3, 4]), .all([trios[1], trios[2]])]),
        ]
    }

    func testIsCoherentRequiresOverlappingQuorums() {
        let single = Voters.majority([0, 3, 6])
        let nested = Voters.most(trios)
        XCTAssertFalse(trios[0].isCoherent(with: trios[1]))
        XCTAssertTrue(trios[0].isCoherent(with: .all([trios[0], trios[1]])))
        XCTAssertTrue(Voters.majority(Array(0..<4)).isCoherent(with: .majority(Array(0..<5))))
        XCTAssertFalse(single.isCoherent(with: nested))
        XCTAssertFalse(Voters.majority(Array(0..<9)).isCoherent(with: nested))
        XCTAssertTrue(single.isCoherent(with: .all([single, nested])))
        XCTAssertTrue(Voters.all([single, nested]).isCoherent(with: nested))
    }

    func testCoherenceCheckAgreesWithGraderOnQuorumOverlap() {
        for voters in shapes {
            for others in shapes {
                XCTAssertEqual(
                    voters.isCoherent(with: others), voters.overlaps(others), "\(voters.words); \(others.words)")
            }
        }
    }

    /// The quorums of consecutive steps overlap, whichever half of a joint configuration the route continues from.
    func testAnyMembershipIsReachableThroughOverlappingQuorums() {
        for voters in shapes {
            for (others, place) in shapes.flatMap({ [($0, 0), ($0, 1)] }) {
                var current = Membership(voters: voters)
                var steps = 0
                let goal = Membership(voters: others)
                while current != goal, steps < 4 {
                    let base = if case .all(let groups) = current.voters { groups[place] } else { current.voters }
                    let next = current.next(on: goal, from: base)
                    XCTAssert(next.voters.overlaps(current.voters), "\(current.words) to \(next.words)")
                    current = next
                    steps = steps + 1
                }
                XCTAssertEqual(current, goal, "from \(voters.words)")
            }
        }
    }
}
