import LabKit
import Synchronization
import Wire
import XCTest

final class SaveEncoderTests: XCTestCase {
    private struct Entry: Encodable, Sendable {
        var term: Int
        var command = [UInt8](repeating: 7, count: 100)
    }

    private struct State: Encodable, Sendable {
        struct Counter: Encodable, Sendable {
            static let calls = Atomic(0)

            func encode(to encoder: any Encoder) throws {
                Self.calls.add(1, ordering: .relaxed)
                try 0.encode(to: encoder)
            }
        }

        var counter = Counter()
        var log: [Entry] = []
        var other: [Entry] = []
        var table: [Int: Entry] = [:]
    }

    /// How many of 200 saves are encoded although nothing reads them.
    private func eagerSaves(of first: State) throws -> Int {
        var (encoder, state, count) = (SaveEncoder(), first, 0)
        for term in 0..<200 {
            state.log.append(Entry(term: term))
            let before = State.Counter.calls.load(ordering: .relaxed)
            let block = encoder.block(saving: state, of: 1)
            count += State.Counter.calls.load(ordering: .relaxed) - before
            if term % 100 == 99 { XCTAssertEqual(block.bytes { XCTFail("\($0)") }, try WireEncoder().encode(state)) }
        }
        return count
    }

    func testOnlyAGrowingLogIsEncodedAtOnce() throws {
        let entries = (0..<100).map { Entry(term: -$0) }
        let table = Dictionary(uniqueKeysWithValues: zip(0..., entries))
        XCTAssertEqual(try eagerSaves(of: State()), 200)
        XCTAssertEqual(try eagerSaves(of: State(table: table)), 21)
        XCTAssertLessThan(try eagerSaves(of: State(other: entries)), 40)
    }
}
