import Foundation
import LiveSupport
import XCTest

@testable import LiveServer

final class HandshakeTests: XCTestCase {
    private func settings(id: Int, cluster: String = "one", secret: String = "secret") -> ServerSettings {
        var settings = ServerSettings(lab: "Lab9", options: [:])
        settings.id = id
        settings.cluster = cluster
        settings.secret = Array(secret.utf8)
        settings.addresses = (1...3).map(Address.loopback)
        return settings
    }

    /// Runs a handshake from S0 to a server that S0 expects to be S1.
    /// - Returns: the four messages.
    private func shakeHands(with other: ServerSettings) throws -> [[UInt8]] {
        var sides = [Handshake(settings(id: 0), calling: 1), Handshake(other)]
        var messages = [sides[0].hello]
        while let answer = try sides[messages.count % 2].receive(messages[messages.count - 1]) {
            messages.append(answer)
        }
        XCTAssertEqual(sides.map(\.isDone), [true, true])
        XCTAssertEqual(sides.map(\.peer), [1, 0])
        return messages
    }

    func testOnlyTheIntendedMemberIsAccepted() throws {
        XCTAssertEqual(try shakeHands(with: settings(id: 1)).count, 4)
        let others = [
            "secrets differ": settings(id: 1, secret: "other"), "clusters differ": settings(id: 1, cluster: "two"),
            "IDs do not match": settings(id: 2),
        ]
        for (reason, other) in others {
            XCTAssertThrowsError(try shakeHands(with: other)) { XCTAssert("\($0)".contains(reason), "\($0)") }
        }
    }

    func testRecordedAndReflectedProofsAreRefused() throws {
        let recorded = try shakeHands(with: settings(id: 1))
        var callee = Handshake(settings(id: 1))
        _ = try callee.receive(recorded[0])
        XCTAssertThrowsError(try callee.receive(recorded[2]))
        var caller = Handshake(settings(id: 0), calling: 1)
        let own = try XCTUnwrap(caller.receive(recorded[1]))
        XCTAssertThrowsError(try caller.receive(own))
    }

    /// The expected values are those of Python's `hashlib` and `hmac`.
    func testSHA256AndHMACMatchKnownValues() {
        func hex(_ bytes: [UInt8]) -> String { bytes.map { String(format: "%02x", $0) }.joined() }
        let long = [UInt8](repeating: 0xAA, count: 131)
        XCTAssertEqual(hex(SHA256.hash([])), "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")
        XCTAssertEqual(
            hex(SHA256.hash(Array(long.prefix(56)))), "d464bb04abbc80a2254cd4ad0f3356f1b70b5b6390085b193edcd291f065b01e"
        )
        XCTAssertEqual(
            hex(SHA256.authenticate(long, key: [1, 2])),
            "b93b5cbcfd98c97a26b185b3336e042c2349b336808ae70c96c741ae5f06c83c")
        XCTAssertEqual(
            hex(SHA256.authenticate([1, 2], key: long)),
            "c3d8941a2fec12d58d01d607469a2ed8fe29cb201e7583aa98466422df91d1ad")
    }
}
