import Linearizability
import XCTest

/// Epoch nanoseconds have more digits than a `Double` keeps.
final class LargeTimeTests: XCTestCase {
    private let epoch: Int = 1_797_768_000_000_000_000

    func testTheTimelineSeparatesNeighbouringNanoseconds() throws {
        let near = try staleRead(at: 0).timeline()
        let far = try staleRead(at: epoch).timeline()
        XCTAssertEqual(far.split(separator: "\n").prefix(3), near.split(separator: "\n").prefix(3))
        XCTAssertTrue(far.contains("1797768000000000003 to 1797768000000000004"))
    }

    func testPageTimeOffsetsFitJavaScriptNumbers() throws {
        let page = try staleRead(at: epoch).page(title: "")
        XCTAssertTrue(page.contains(#""origin":"1797768000000000000""#))
        XCTAssertTrue(page.contains("[2,3,4,0,"))
        XCTAssertFalse(try staleRead(at: 5_000_000_000).page(title: "").contains(#""origin""#))
    }

    func testFractionsKeepEveryDigit() {
        let seconds = TimeUnit(size: 1_000_000_000)
        XCTAssertEqual(seconds.describe(epoch + 1), "1797768000.000000001")
        XCTAssertEqual(seconds.describe(.min), "-9223372036.854775808")
        XCTAssertEqual(seconds.describe(1_250_000_000), "1.25")
    }

    private func staleRead(at time: Int) throws -> Explanation<KeyValueModel> {
        let history: [Explanation<KeyValueModel>.Entry] = [
            .init(client: 1, input: .put(key: "x", value: "a"), output: .done, call: time + 1, end: time + 2),
            .init(client: 2, input: .get(key: "x"), output: .value(""), call: time + 3, end: time + 4),
        ]
        return Explanation(of: try check(history, KeyValueModel()), history, KeyValueModel())
    }
}
