import Foundation
import LiveSupport
import Simulation
import XCTest

@testable import LiveServer

final class ParserTests: XCTestCase {
    private typealias Parser<Item> = (inout ByteQueue) throws -> Item?

    private static let pipeline: String =
        "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$4\r\na\r\nb\r\nPING  \"x\"\r\n\n*1\r\n$0\r\n\r\n"
    private static let frames: [Frame] = [
        .handshake([1, 2]), .refusal("no"), .request(id: 1 << 40, method: "A.B", arguments: [0, 255]),
        .reply(id: 7, result: []), .reply(id: 8, result: nil),
    ]

    private let redis: Parser<[[UInt8]]> = { try RedisParser.take(from: &$0, limit: 5000) }
    private let peer: Parser<Frame> = { try Frame.take(from: &$0, limit: 100) }

    /// Feeds the bytes to a parser in pieces.
    private func parse<Item>(_ bytes: [UInt8], piece: Int, with parser: Parser<Item>) -> (items: [Item], error: String?)
    {
        var input = ByteQueue()
        var items = [Item]()
        for start in stride(from: 0, to: bytes.count, by: piece) {
            input.append(Array(bytes[start...].prefix(piece)))
            do {
                while let item = try parser(&input) { items.append(item) }
            } catch {
                return (items, (error as? ProtocolError)?.reason)
            }
        }
        return (items, nil)
    }

    func testRedisAndPeerParsersAcceptFragmentedInput() {
        let commands = [["SET", "k", "a\r\nb"], ["PING", "x"], [], [""]].map { $0.map { Array($0.utf8) } }
        for piece in 1...70 {
            XCTAssertEqual(parse(Array(Self.pipeline.utf8), piece: piece, with: redis).items, commands)
            XCTAssertEqual(parse(Self.frames.flatMap(\.bytes), piece: piece, with: peer).items, Self.frames)
        }
    }

    func testInlineCommandsAreReadAsRedisReadsThem() {
        let cases: KeyValuePairs<String, [String]> = [
            #"SET a "b c" """#: ["SET", "a", "b c", ""], #"a"\x41\n\"\q\xZ" 'b\'\n'"#: ["aA\n\"qxZ", #"b'\n"#],
            "SET a HTTP/1.1": ["SET", "a", "HTTP/1.1"], "*-1": [], "*0": [],
        ]
        for (line, words) in cases {
            let items = parse(Array("\(line)\r\n".utf8), piece: 1, with: redis).items
            XCTAssertEqual(items, [words.map { Array($0.utf8) }], line)
        }
    }

    func testMalformedCommandsAreRejected() {
        let cases: KeyValuePairs<String, String> = [
            "*-2\r\n": "expected '*'", "*1\r\n+PING\r\n": "expected '$'", "*1\r\n$1\r\nab\r\n": "longer than announced",
            "*17\r\n": "17 words exceed", "*1\r\n$262145\r\n": "262145 bytes exceed",
            "*1\r\n$99999999999999999999\r\n": "expected '$'", "SET a \"b c\r\n": "unbalanced quotes",
            "SET a 'b'c\r\n": "unbalanced quotes", String(repeating: "a", count: 4096): "a line exceeds",
            "*1\r\n$6000\r\n" + String(repeating: "a", count: 5000): "a command exceeds",
        ]
        for (text, reason) in cases {
            let error = parse(Array(text.utf8), piece: 1000, with: redis).error
            XCTAssertEqual(error?.contains(reason), true, "\(text.prefix(30)): \(error ?? "no error")")
        }
    }

    func testMalformedFramesAreRejected() {
        XCTAssertEqual(
            parse([0, 0, 0, 101], piece: 4, with: peer).error, "a frame of 101 bytes exceeds the limit of 100")
        for body: [UInt8] in [[], [9], [3, 0], [3, 0, 0, 0, 0, 0, 0, 1, 0, 2, 65], [5, 0, 0, 0, 0, 0, 0, 1, 0]] {
            XCTAssertEqual(
                parse([0, 0, 0, UInt8(body.count)] + body, piece: 1, with: peer).error, "a frame is malformed")
        }
    }

    /// Damaged input must not trap, and must mean the same however it is split. `QUORUM_FUZZ` sets the rounds.
    func testFuzzedInputParsesTheSameWholeOrSplit() {
        let rounds = ProcessInfo.processInfo.environment["QUORUM_FUZZ"].flatMap { Int($0) } ?? 3000
        fuzz(redis, from: Array(Self.pipeline.utf8), rounds: rounds)
        fuzz(peer, from: Self.frames.flatMap(\.bytes), rounds: rounds)
    }

    private func fuzz<Item: Equatable>(_ parser: Parser<Item>, from valid: [UInt8], rounds: Int) {
        var random = SeededGenerator(seed: 1)
        var refused = 0
        for _ in 0..<rounds {
            var bytes = valid
            for _ in 0..<Int.random(in: 1...4, using: &random) {
                let start = Int.random(in: 0...bytes.count, using: &random)
                let end = min(bytes.count, start + .random(in: 0...3, using: &random))
                let inserted = (0..<Int.random(in: 0...3, using: &random)).map { _ in
                    Bool.random(using: &random)
                        ? valid.randomElement(using: &random)! : .random(in: 0...255, using: &random)
                }
                bytes.replaceSubrange(start..<end, with: inserted)
            }
            let whole = parse(bytes, piece: 1000, with: parser)
            let split = parse(bytes, piece: .random(in: 1...9, using: &random), with: parser)
            XCTAssert(whole == split, "\(bytes)")
            refused += whole.error == nil ? 0 : 1
        }
        XCTAssert((rounds / 10..<rounds).contains(refused), "\(refused) of \(rounds) were refused")
    }

    func testLatin1ConversionIsLossless() {
        let all = Array(UInt8.min...UInt8.max)
        XCTAssertEqual(String(latin1: all).latin1, all)
        XCTAssertNotEqual(String(latin1: Array("\u{E9}".utf8)), String(latin1: Array("e\u{301}".utf8)))
    }
}
