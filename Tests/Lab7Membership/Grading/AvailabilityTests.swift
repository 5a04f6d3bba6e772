import Lab7MembershipGrading
import LabKit
import XCTest

/// Checks the hand-out's availability figures for nine servers in three data centres.
final class AvailabilityTests: XCTestCase {
    private static let centres = [[0, 1, 2], [3, 4, 5], [6, 7, 8]]
    private let flat = Availability(of: .majority(Array(0..<9)), in: centres)
    private let nested = Availability(of: .most(centres.map { .majority($0) }), in: centres)

    func testCountsOfSurvivableFailuresMatchHandout() {
        XCTAssertEqual((3...6).map { flat.ways(toLose: $0).survived }, [84, 126, 0, 0])
        XCTAssertEqual((3...6).map { nested.ways(toLose: $0).survived }, [84, 99, 27, 0])
        XCTAssertEqual((3...6).map { flat.ways(toLose: $0).all }, [84, 126, 126, 84])
        // When a data centre is down.
        XCTAssertEqual((1...3).map { flat.ways(toLose: $0, besides: [0, 1, 2]).survived }, [6, 0, 0])
        XCTAssertEqual((1...3).map { nested.ways(toLose: $0, besides: [0, 1, 2]).survived }, [6, 9, 0])
    }

    func testUnavailabilityMatchesHandout() {
        let table = [
            (0.05, 0, 0.000033, 0.000157), (0.1, 0, 0.000891, 0.002308), (0.01, 0.01, 0.000341, 0.000316),
            (0.05, 0.01, 0.001294, 0.000875), (0.1, 0.01, 0.004522, 0.004161), (0.05, 0.05, 0.011715, 0.009340),
            (0.1, 0.1, 0.056416, 0.043100),
        ]
        for (server, centre, majority, hierarchy) in table {
            XCTAssertEqual(flat.unavailability(server: server, centre: centre), majority, accuracy: 5e-7)
            XCTAssertEqual(nested.unavailability(server: server, centre: centre), hierarchy, accuracy: 5e-7)
        }
    }
}
