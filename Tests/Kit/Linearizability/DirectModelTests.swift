import Linearizability
import Sampling
import XCTest

/// The versioned register and the lock, which are decided without a search.
final class DirectModelTests: XCTestCase {
    private typealias Versioned = ClientOperation<VersionedRegisterModel.Input, VersionedRegisterModel.Output>
    private typealias Locking = ClientOperation<LockModel.Input, LockModel.Output>

    func testVersionedRegistersAgreeWithBruteForce() throws {
        try compareWithBruteForce(VersionedRegisterModel(), hasMinimalCores: true) { dice in
            versionedHistory(&dice, count: 8, clients: 4, liesOneIn: 8)
        }
    }

    func testLocksAgreeWithBruteForce() throws {
        try compareWithBruteForce(LockModel(), hasMinimalCores: false) { dice in
            (0..<7).map { client in
                let call = client + Int.random(in: 0...4, using: &dice)
                let end = Int.random(in: 0..<6, using: &dice) == 0 ? nil : call + Int.random(in: 0...4, using: &dice)
                let isAcquire = client.isMultiple(of: 2) != (Int.random(in: 0..<8, using: &dice) == 0)
                return Locking(
                    client: client, input: isAcquire ? .acquire(name: "l") : .release(name: "l"),
                    output: end == nil ? nil : .done, call: call, end: end)
            }
        }
    }

    func testIndeterminatePutMayApplyAfterReturnButNotBeforeCall() throws {
        let maybe = Versioned(client: 0, input: put("a", 0), output: .maybe, call: 10, end: 11)
        let missed = Versioned(client: 0, input: .get(key: "x"), output: .noKey, call: 12, end: 13)
        var seen = Versioned(client: 0, input: .get(key: "x"), output: .value("a", version: 1), call: 14, end: 15)
        XCTAssertEqual(try check([maybe, missed, seen], VersionedRegisterModel()), .linearizable(["x": [1, 0, 2]]))
        XCTAssertEqual(
            try words([maybe, missed], VersionedRegisterModel()),
            "1 operation has an order that explains every answer. "
                + "1 with an unknown outcome is left out, which is allowed."
        )
        seen.call = 1
        seen.end = 2
        XCTAssertTrue(try words([maybe, seen], VersionedRegisterModel()).contains("before it is called"))
    }

    func testExplanationsNameTheViolatedRule() throws {
        let puts = [
            Versioned(client: 0, input: put("a", 0), output: .done, call: 1, end: 2),
            Versioned(client: 1, input: put("b", 0), output: .done, call: 3, end: 4),
        ]
        XCTAssertEqual(
            try words(puts, VersionedRegisterModel()),
            """
            Client 1's put(x, "b", version 0) → ok was called at 3 and returned at 4, although client 0's \
            put(x, "a", version 0) → ok had returned at 2: only one put can succeed with each version.
            The longest valid order has 1 operation, the last of them client 0's put(x, "a", version 0) → ok: at that \
            point x is "a", version 1, so client 1's put(x, "b", version 0) → ok, the next to return (at 4), \
            doesn't fit.
            """)
        let acquires = (0..<2).map {
            Locking(client: $0, input: .acquire(name: "l"), output: .done, call: $0, end: 5 + $0)
        }
        XCTAssertTrue(try words(acquires, LockModel()).contains("A lock has one holder at a time"))
    }

    func testExtremeVersionsDoNotTrap() throws {
        for version in [Int.min, -1, Int.max] {
            for output in [VersionedRegisterModel.Output.done, .wrongVersion] {
                let history = [Versioned(client: 0, input: put("a", version), output: output, call: 1, end: 2)]
                XCTAssertTrue(try words(history, VersionedRegisterModel()).contains("x does not exist"))
            }
        }
    }

    func testLongHistoriesWithUnknownOutcomesNeedNoSearch() throws {
        var dice = Dice(seed: 1)
        var history = versionedHistory(&dice, count: 5_000, clients: 10, liesOneIn: .max)
        XCTAssertGreaterThan(history.count { $0.output == .maybe }, 500)
        guard case .linearizable = try check(history, VersionedRegisterModel(), budget: 0) else { return XCTFail() }
        history.append(
            Versioned(client: 10, input: .get(key: "x"), output: .noKey, call: 1_000_000, end: 1_000_001))
        guard case .notLinearizable(let evidence) = try check(history, VersionedRegisterModel(), budget: 0) else {
            return XCTFail()
        }
        XCTAssertEqual(evidence.core.count, 2)

        // Every third client crashes, and the last acquire violates mutual exclusion.
        let locking = (0..<5_002).map { number in
            Locking(
                client: number, input: number % 2 == 0 || number == 5_001 ? .acquire(name: "l") : .release(name: "l"),
                output: .done, call: number * 2, end: number % 6 == 1 ? nil : number * 2 + 1)
        }
        guard case .notLinearizable(let violation) = try check(locking, LockModel(), budget: 0) else {
            return XCTFail()
        }
        XCTAssertEqual(violation.core, [5_000, 5_001])
    }

    private func put(_ value: String, _ version: Int) -> VersionedRegisterModel.Input {
        .put(key: "x", value: value, version: version)
    }

    private func words<Object: Model>(_ history: [ClientOperation<Object.Input, Object.Output>], _ model: Object)
        throws -> String
    {
        Explanation(of: try check(history, model), history, model).words
    }

    /// Generates a history in which operation `n` takes effect at time `n`, though a `.maybe` can return earlier. A
    /// response is randomized with probability 1/`lies`.
    private func versionedHistory(_ dice: inout Dice, count: Int, clients: Int, liesOneIn lies: Int) -> [Versioned] {
        func random(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &dice) }
        var value = ""
        var version = 0
        return (0..<count).map { time in
            let written = ["a", "b"][random(0...1)]
            let expected = max(0, version + [0, 0, -1, 1][random(0...3)])
            let isGet = random(0...2) == 0
            var output: VersionedRegisterModel.Output =
                version == 0 ? .noKey : isGet ? .value(value, version: version) : .wrongVersion
            if !isGet, expected == version {
                output = .done
                value = written
                version = version + 1
            }
            if random(1...lies) == 1 {
                output = [.noKey, isGet ? .value(written, version: expected) : .done, .wrongVersion][random(0...2)]
            }
            let call = time - random(0...clients / 2)
            let isMaybe = !isGet && random(0...2) == 0
            return Versioned(
                client: time % (clients + 1), input: isGet ? .get(key: "x") : put(written, expected),
                output: isMaybe ? .maybe : output, call: call, end: isMaybe ? call : time + random(0...clients / 2))
        }
    }

    private func compareWithBruteForce<Object: DirectModel>(
        _ model: Object, hasMinimalCores: Bool, make: (inout Dice) -> [ClientOperation<Object.Input, Object.Output>]
    ) throws {
        var refuted = 0
        let seeds = sampleSize(1000, of: 10_000)
        for seed in 1...seeds {
            var dice = Dice(seed: UInt64(seed))
            let recorded = make(&dice)
            let history = model.reopening(recorded)
            func isLinearizable(keeping kept: [Int]) -> Bool {
                var relaxed = history
                for place in history.indices where !kept.contains(place) { relaxed[place].end = nil }
                return BruteForce(operations: relaxed, model: model).isLinearizable
            }
            switch try check(recorded, model) {
            case .linearizable(let orders):
                XCTAssertTrue(orders.allSatisfy { isWitness($1, of: history, partition: $0, model) }, "seed \(seed)")
            case .notLinearizable(let evidence):
                refuted += 1
                XCTAssertFalse(isLinearizable(keeping: Array(history.indices)), "seed \(seed)")
                XCTAssertTrue(hasValidPrefix(evidence, of: history, model), "seed \(seed)")
                XCTAssertEqual(evidence.isMinimal, hasMinimalCores, "seed \(seed)")
                guard hasMinimalCores, refuted < 500 else { continue }
                XCTAssertFalse(isLinearizable(keeping: evidence.core), "seed \(seed)")
                for place in evidence.core {
                    XCTAssertTrue(isLinearizable(keeping: evidence.core.filter { $0 != place }), "seed \(seed)")
                }
            case .undecided: XCTFail("seed \(seed)")
            }
        }
        XCTAssertTrue((15 * seeds...85 * seeds).contains(100 * refuted), "\(refuted) histories were refuted")
    }
}
