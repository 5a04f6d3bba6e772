import Foundation
import XCTest

@testable import IsolationGuest

/// The encoding and framing between a server's process and the graders. The server's end is untrusted.
final class PipeTests: XCTestCase {
    private func pipe() -> (host: FramePipe, guest: Int32) {
        var ends: [Int32] = [0, 0]
        XCTAssertEqual(socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends), 0)
        return (FramePipe(ends[0]), ends[1])
    }

    func testEncodedValuesRoundTrip() throws {
        var bytes: [UInt8] = []
        for number in [0, 1, -1, 63, 64, -65, .max, .min] { bytes.put(number) }
        bytes.put(UInt64.max)
        bytes.put("größer")
        bytes.put([1, 2, 3] as [UInt8])
        bytes.put(nil as Int?) { $0.put($1) }
        bytes.put(7 as Int?) { $0.put($1) }
        var reader = ByteReader(bytes)
        for number in [0, 1, -1, 63, 64, -65, .max, .min] { XCTAssertEqual(try reader.integer(), number) }
        XCTAssertEqual(try reader.number(), .max)
        XCTAssertEqual(try reader.text(), "größer")
        XCTAssertEqual(try reader.block(), [1, 2, 3])
        XCTAssertNil(try reader.optional { try $0.integer() })
        XCTAssertEqual(try reader.optional { try $0.integer() }, 7)
        XCTAssertThrowsError(try reader.number())
    }

    func testMalformedValuesThrow() {
        var endless = ByteReader(Array(repeating: 0xff, count: 100))
        XCTAssertThrowsError(try endless.number())
        var bytes: [UInt8] = []
        bytes.put(UInt64.max)
        var long = ByteReader(bytes + [1, 2, 3])
        XCTAssertThrowsError(try long.block())
    }

    func testFragmentedFramesAreReassembled() {
        let (host, guest) = pipe()
        let first = [UInt8](repeating: 7, count: 10_000)
        let second = [UInt8]([2, 0, 0, 0, 5, 9])
        let length = first.count + 1
        let bytes = [UInt8(length & 0xff), UInt8(length >> 8), 0, 0, 4] + first + second
        let writer = Thread {
            for start in stride(from: 0, to: bytes.count, by: 777) {
                let piece = Array(bytes[start..<min(bytes.count, start + 777)])
                _ = write(guest, piece, piece.count)
            }
            close(guest)
        }
        writer.start()
        XCTAssertEqual(host.next()?.tag, 4)
        var last = host.next()
        XCTAssertEqual(last?.tag, 5)
        XCTAssertEqual(try last?.values.number(), 9)
        XCTAssertNil(host.next())
    }

    func testOversizedFrameIsRejected() {
        let (host, guest) = pipe()
        _ = write(guest, [0xff, 0xff, 0xff, 0x7f, 1] as [UInt8], 5)
        XCTAssertNil(host.next())
        close(guest)
        host.add(1)
        XCTAssertFalse(host.send())
    }
}
