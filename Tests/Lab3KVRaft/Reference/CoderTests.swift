import LabKit
import XCTest

@testable import Lab3KVRaft

final class CoderTests: XCTestCase {
    private struct Unencodable: Encodable {
        struct Refusal: Error {}
        func encode(to encoder: any Encoder) throws { throw Refusal() }
    }

    private func failure(of coder: Coder) async -> String {
        do { try await coder.waitForFailure() } catch { return "\(error)" }
        return "no failure"
    }

    func testDecodingFailureStopsAllLaterConversions() async throws {
        var coder = Coder()
        let bytes = try XCTUnwrap(coder.encode("text"))
        XCTAssertEqual(coder.decode(String.self, from: bytes, at: 6), "text")
        XCTAssertNil(coder.decode(KeyValueStore.self, from: bytes, at: 7))
        XCTAssertNil(coder.decode(String.self, from: bytes, at: 8))
        XCTAssertNil(coder.encode("a snapshot"))
        let message = await failure(of: coder)
        XCTAssert(message.contains("at log index 7 as KeyValueStore"), message)
    }

    func testEncodingFailureIsReported() async {
        var coder = Coder()
        XCTAssertNil(coder.encode(Unencodable()))
        let message = await failure(of: coder)
        XCTAssert(message.contains("cannot encode Unencodable"), message)
    }
}
