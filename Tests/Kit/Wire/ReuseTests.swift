import Dispatch
import Synchronization
import Wire
import XCTest

/// The coder reuses buffers, containers and encoded elements between values. This must never change a result.
final class ReuseTests: XCTestCase {
    private struct Entry: Codable, Sendable, Equatable {
        var term: Int
        var command: [UInt8]
    }

    private struct Other: Codable, Sendable {
        var number: Int
        var bytes: [UInt8]
    }

    private struct Large: Codable, Sendable {
        var a = 1
        var b = [2]
        var c = "three"
        var d = [4.0]
    }

    /// Checks that `encode(constant:of:)` matches plain encoding, both on the first call and when cached.
    private func check(_ value: some Codable & Sendable, line: UInt = #line) throws {
        let bytes = try encode(value)
        for _ in 0..<2 { XCTAssertEqual(try WireEncoder().encode(constant: value, of: 1), bytes, line: line) }
    }

    func testCachedEncodingReflectsChangedElements() throws {
        var generator = SplitMix64(state: 1)
        var log: [Entry] = []
        for step in 0..<3_000 {
            switch Int.random(in: 0..<5, using: &generator) {
            case 0 where !log.isEmpty:
                log[Int.random(in: log.indices, using: &generator)].command.append(UInt8(step & 0xFF))
            case 1 where !log.isEmpty:
                log[Int.random(in: log.indices, using: &generator)].term += 1
            case 2 where log.count > 20:
                log.removeFirst(10)
            default:
                log.append(Entry(term: step / 100, command: Array("command \(step)".utf8)))
            }
            XCTAssertEqual(try WireEncoder().encode(constant: log, of: 1), try encode(log))
        }
    }

    func testObjectsThatHaveChangedAreEncodedAgain() throws {
        final class Object: Codable, @unchecked Sendable {
            var term = 1
        }
        let log = (0..<50).map { _ in Object() }
        for term in 2...3 {
            log[5].term = term
            XCTAssertEqual(try WireEncoder().encode(constant: log, of: 1), try encode(log))
            XCTAssertEqual(try WireEncoder().encode(saved: log, of: 2), try encode(log))
        }
    }

    func testIncrementalArrayEncodingMatchesFullEncoding() throws {
        struct State: Codable, Sendable {
            var log: [Entry] = []
            var children: [State] = []
        }
        var generator = SplitMix64(state: 2)
        var state = State()
        for step in 0..<1_000 {
            let index = Int.random(in: 0..<max(1, state.log.count), using: &generator)
            switch Int.random(in: 0..<40, using: &generator) {
            case 0 where !state.log.isEmpty: state.log[index].command.append(UInt8(step & 0xFF))
            case 1 where !state.log.isEmpty: state.log[index].command[0] &+= 1
            case 2 where !state.log.isEmpty: state.log[index].term += 1
            case 3 where state.log.count > 40: state.log.removeFirst(index)
            case 4 where state.log.count > 40: state.log.removeLast(index)
            // An array inside an element of an array of the same type.
            case 5: state.children = Array(repeating: State(), count: 16) + [State(children: state.children.suffix(17))]
            case 6: state.children = []
            default: state.log.append(Entry(term: step / 100, command: Array("command \(step)".utf8)))
            }
            XCTAssertEqual(try WireEncoder().encode(saved: state, of: 1), try encode(state))
        }
    }

    func testASharedEncodingOutlastsLaterSaves() throws {
        struct State: Codable, Sendable {
            var term = 0
            var log: [Entry] = []
            var other: [Entry] = []
            var pages: [[Entry]] = []
        }
        var generator = SplitMix64(state: 3)
        var state = State()
        var saves: [(shared: SharedEncoding, expected: [UInt8])] = []
        for step in 0..<600 {
            switch Int.random(in: 0..<40, using: &generator) {
            case 0: state.log.removeLast(state.log.count / 3)
            case 1: state.log.removeFirst(state.log.count / 3)
            case 2: state.other = state.log.reversed()
            case 3, 4, 5: state.other = []
            case 6: state.pages = Array(repeating: state.log.suffix(20), count: step % 2 == 0 ? 2 : 17)
            case 7, 8: state.pages = []
            case 9: state.term = step * step
            default: state.log.append(Entry(term: step / 100, command: Array("command \(step)".utf8)))
            }
            saves.append((try XCTUnwrap(WireEncoder().share(saved: state, of: 1)), try encode(state)))
        }
        XCTAssertEqual(saves.firstIndex { $0.shared.bytes != $0.expected }, nil)
    }

    func testALongArrayWhoseBytesMoveIsNotShared() throws {
        struct Nested: Encodable, Sendable {
            enum Key: CodingKey { case first, log }
            let log: [Entry]

            func encode(to encoder: any Encoder) throws {
                var container = encoder.container(keyedBy: Key.self)
                var first = container.nestedUnkeyedContainer(forKey: .first)
                try container.encode(log, forKey: .log)
                try first.encode(1)
            }
        }
        let log = (0..<20).map { Entry(term: $0, command: [1]) }
        XCTAssertNil(try WireEncoder().share(saved: Nested(log: log), of: 1))
        XCTAssertNil(try WireEncoder().share(saved: ["a": log, "b": log], of: 1))
    }

    func testASavedArrayEncodesOnlyItsNewElements() throws {
        struct Counted: Encodable, Sendable {
            static let calls = Atomic(0)
            /// Too large for `KnownElements`.
            var numbers: (Int, Int, Int, Int, Int)

            func encode(to encoder: any Encoder) throws {
                Self.calls.add(1, ordering: .relaxed)
                try numbers.0.encode(to: encoder)
            }
        }
        var log = (0..<100).map { Counted(numbers: ($0, 0, 0, 0, 0)) }
        _ = try WireEncoder().encode(saved: log, of: 1)
        log.append(log[0])
        _ = try WireEncoder().encode(saved: log, of: 1)
        XCTAssertEqual(Counted.calls.load(ordering: .relaxed), 101)
        _ = try WireEncoder().encode(saved: log, of: 2)
        XCTAssertEqual(Counted.calls.load(ordering: .relaxed), 202)
    }

    func testCachedEncodingMatchesPlainEncodingForManyTypes() throws {
        let bytes: [UInt8] = [1, 2, 3]
        // Two types with the same bits but different field names.
        try check([Entry(term: 1, command: bytes)])
        try check([Other(number: 1, bytes: bytes)])
        try check([Entry(term: 1, command: Array(repeating: 7, count: 1_000))])
        try check([Large(), Large()])
        try check([nil, 1, nil] as [Int?])
        try check([.some(nil), nil] as [Int??])
        try check([true, false])
        try check([0.0, -0.0, .nan])
        try check([bytes, []])
        try check([UInt64(7): Entry(term: 2, command: bytes), 8: Entry(term: 3, command: [])])
        try check(Set([2, 9]))
        try check([[Entry(term: 2, command: bytes)], []])
    }

    /// Fails while nested containers are open, either by throwing or by exceeding the depth limit.
    private struct Failing: Encodable {
        struct Problem: Error {}
        var depth: Int

        func encode(to encoder: any Encoder) throws {
            var containers = [encoder.container(keyedBy: Name.self)]
            for _ in 0..<depth {
                containers.append(
                    containers[containers.count - 1].nestedContainer(keyedBy: Name.self, forKey: Name("x")))
                try containers[containers.count - 1].encode(1, forKey: Name("y"))
            }
            if depth < 100 { throw Problem() }
        }
    }

    func testEncoderIsReusableAfterError() throws {
        let value = ["a": [1, 2], "b": []]
        let bytes = try encode(value)
        for depth in [0, 1, 5, 200, 2_000] {
            XCTAssertThrowsError(try encode([Failing(depth: depth)]))
            XCTAssertEqual(try encode(value), bytes)
        }
    }

    /// A value that runs a second encoder during its own encoding.
    private struct Nesting: Encodable {
        var levels: Int

        func encode(to encoder: any Encoder) throws {
            var container = encoder.container(keyedBy: Name.self)
            try container.encode(levels, forKey: Name("level"))
            let inner = levels == 0 ? [] : try WireEncoder().encode(Nesting(levels: levels - 1))
            try container.encode(inner, forKey: Name("inner"))
        }
    }

    func testEncodingIsReentrant() throws {
        struct Read: Decodable {
            var level: Int
            var inner: [UInt8]
        }
        var bytes = try encode(Nesting(levels: 5))
        for level in (0...5).reversed() {
            let value = try decode(Read.self, bytes)
            XCTAssertEqual(value.level, level)
            bytes = value.inner
        }
    }

    private final class Keeper: @unchecked Sendable { var encoder: (any Encoder)? }

    private struct Kept: Encodable {
        let keeper: Keeper

        func encode(to encoder: any Encoder) throws {
            keeper.encoder = encoder
            var container = encoder.singleValueContainer()
            try container.encode(1)
        }
    }

    private struct Late: Encodable {
        let kept: Kept

        func encode(to encoder: any Encoder) throws {
            var container = encoder.unkeyedContainer()
            try container.encode([UInt8](repeating: 0, count: 10_000_000))
            try container.encode(kept)
        }
    }

    func testRetainedEncoderDoesNotCorruptLaterEncoding() throws {
        let keeper = Keeper()
        _ = try encode(Late(kept: Kept(keeper: keeper)))
        // The retained encoder's offset is far beyond the end of the remaining buffer.
        _ = keeper.encoder?.unkeyedContainer()
        XCTAssertEqual(try decode([Int].self, encode([1, 2])), [1, 2])
    }

    func testWritesToFinishedEncoderAreDiscarded() throws {
        let keeper = Keeper()
        _ = try encode(Kept(keeper: keeper))
        var late = try XCTUnwrap(keeper.encoder).singleValueContainer()
        try late.encode("for others")
        XCTAssertEqual(try encode([1, 2]), try encode([1, 2]))
        XCTAssertEqual(try decode([Int].self, encode([1, 2])), [1, 2])
    }

    private struct SecretWriter: Encodable, Sendable {
        static let secret = Mutex("")
        let number: Int

        func encode(to encoder: any Encoder) throws {
            var container = encoder.singleValueContainer()
            try container.encode(Self.secret.withLock { $0 })
        }
    }

    func testEncodingCacheIsPerOwner() throws {
        func encodedSecret(_ owner: Int, _ secret: String) throws -> [String] {
            SecretWriter.secret.withLock { $0 = secret }
            return try decode([String].self, WireEncoder().encode(constant: [SecretWriter(number: 7)], of: owner))
        }
        XCTAssertEqual(try encodedSecret(1, "one"), ["one"])
        XCTAssertEqual(try encodedSecret(2, "two"), ["two"])
    }

    // MARK: - Decoding

    private struct SecretReader: Decodable, Sendable {
        let secret: String

        init(from decoder: any Decoder) { secret = SecretWriter.secret.withLock { $0 } }
    }

    func testDecodingCacheIsPerReceiver() throws {
        func decodedSecret(_ receiver: Int, _ secret: String) throws -> String {
            SecretWriter.secret.withLock { $0 = secret }
            return try WireDecoder().decode(SecretReader.self, from: encode(1), for: receiver).secret
        }
        // More receivers than the cache has slots.
        for receiver in 0..<5_000 { XCTAssertEqual(try decodedSecret(receiver, "\(receiver)"), "\(receiver)") }
        XCTAssertEqual(try decodedSecret(4_999, "is not decoded again"), "4999")
    }

    func testDecodingCacheDistinguishesBytesAndTypes() throws {
        for term in [1, 1, 2, 1] {
            let bytes = try encode(Entry(term: term, command: [7]))
            XCTAssertEqual(try WireDecoder().decode(Entry.self, from: bytes, for: 1), Entry(term: term, command: [7]))
            XCTAssertThrowsError(try WireDecoder().decode(Other.self, from: bytes, for: 1))
        }
    }

    private final class Object: Codable, @unchecked Sendable { var number = 1 }

    func testDecodedMessagesShareNoClassInstances() throws {
        let bytes = try encode(["a": [Object()]])
        let first = try WireDecoder().decode([String: [Object]].self, from: bytes, for: 1)
        first["a"]?[0].number = 2
        XCTAssertEqual(try WireDecoder().decode([String: [Object]].self, from: bytes, for: 1)["a"]?[0].number, 1)
    }

    /// Keeps its container, so that its fields can be read after the whole array has been decoded.
    private struct Lazy: Decodable {
        let fields: KeyedDecodingContainer<Name>

        init(from decoder: any Decoder) throws { fields = try decoder.container(keyedBy: Name.self) }
    }

    private struct Terms: Decodable {
        let terms: [Int]

        init(from decoder: any Decoder) throws {
            terms = try [Lazy](from: decoder).map { try $0.fields.decode(Int.self, forKey: Name("term")) }
        }
    }

    func testRetainedContainerIsNotReused() throws {
        let bytes = try encode([3, 4, 5].map { Entry(term: $0, command: []) })
        XCTAssertEqual(try decode(Terms.self, bytes).terms, [3, 4, 5])
        let late = try decode([Lazy].self, bytes)[0]
        XCTAssertThrowsError(try late.fields.decode(Int.self, forKey: Name("term")))
    }

    // MARK: - Threads

    func testCachesAreThreadSafe() {
        let log = (0..<50).map { Entry(term: $0, command: Array("command \($0)".utf8)) }
        let bytes = try? encode(log)
        DispatchQueue.concurrentPerform(iterations: 200) { _ in
            XCTAssertEqual(try? WireEncoder().encode(constant: log, of: 1), bytes)
            XCTAssertEqual(try? WireDecoder().decode([Entry].self, from: bytes ?? [], for: 1), log)
        }
    }
}
