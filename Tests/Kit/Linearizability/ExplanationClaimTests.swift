import Linearizability
import Sampling
import XCTest

/// Puts each claim of an explanation to the checker, as a history of its own.
final class ExplanationClaimTests: XCTestCase {
    private enum Claim: CaseIterable { case minimalCore, noShortProof, onlyCause, oneOfSeveralCauses, noCause }

    func testClaimsAboutRegistersHold() throws {
        try verify(Claim.allCases, CompareAndSetRegister()) { seed in
            let isLong = seed % 4 == 0
            return RandomHistory(
                dice: Dice(seed: seed), clients: isLong ? 2 : 4, operations: isLong ? 150 : 12, lies: isLong ? 50 : 4,
                crashes: isLong ? 100 : 10
            ).register(values: isLong ? 2 : 4, hasCompareAndSet: seed % 3 == 0)
        }
    }

    func testClaimsAboutUniqueTokensHold() throws {
        try verify([.minimalCore, .onlyCause, .noCause], KeyValueModel()) { seed in
            TokenHistory(clients: 5, operations: 30, kinds: [.get, .get, .put, .append])
                .make(seed: seed, lies: 8, crashes: 20)
        }
    }

    func testClaimsAboutRepeatedStringsHold() throws {
        try verify(Claim.allCases, KeyValueModel()) { seed in
            let isLong = seed % 4 == 0
            var history = RandomHistory(
                dice: Dice(seed: seed), clients: isLong ? 1 : 3, operations: isLong ? 120 : 10, lies: isLong ? 30 : 3,
                crashes: isLong ? .max : 10)
            return history.make(
                KeyValueModel(),
                input: { dice in
                    let value = ["a", "b"].randomElement(using: &dice)!
                    let last: KeyValueModel.Input = isLong ? .get(key: "x") : .append(key: "x", value: value)
                    return [.get(key: "x"), .put(key: "x", value: value), last].randomElement(using: &dice)!
                },
                answer: { state, input in if case .get = input { .value(state) } else { .done } },
                lie: { dice, input in
                    if case .get = input { .value(["a", "b", "ab", "c"].randomElement(using: &dice)!) } else { .done }
                })
        }
    }

    /// A minimal core would hold every write of 2, because any of them could explain the read if it took effect late.
    func testALateViolationAmongRepeatedValuesHasAShortExplanation() throws {
        let pairs = (0..<2000).map { ($0 % 5, $0 % 5) } + [(1, 2)]
        let history = pairs.enumerated().flatMap { number, pair in
            [
                RegisterEntry(client: 0, input: .write(pair.0), output: .done, call: 4 * number, end: 4 * number + 1),
                RegisterEntry(
                    client: 0, input: .read, output: .value(pair.1), call: 4 * number + 2, end: 4 * number + 3),
            ]
        }
        let explanation = Explanation(of: try check(history, CompareAndSetRegister()), history, CompareAndSetRegister())
        XCTAssertEqual(
            explanation.words,
            """
            Client 0's read → 2 was called at 8002 and returned at 8003. The answers before it have a valid order, but \
            no order also explains this one. No short proof was found, so only the nearest updates are shown.
            The longest valid order has 4001 operations, the last of them client 0's write(1): at that point the value \
            is 1, so client 0's read → 2, the next to return (at 8003), doesn't fit.
            """)
        XCTAssertEqual(
            explanation.timeline().split(separator: "\n").suffix(2),
            ["1: client 0's write(1), 8000 to 8001", "2: client 0's read → 2, 8002 to 8003"])
    }

    func testLongTextsAndManyClientsFitTwoScreens() throws {
        let key = String(repeating: "k", count: 10_000)
        let value = String(repeating: "v", count: 10_000)
        let time = 1_700_000_000_000_000_000
        for count in [9, 40] {
            let puts = (0..<count).map {
                ClientOperation<KeyValueModel.Input, KeyValueModel.Output>(
                    client: $0, input: .put(key: key, value: $0 == 0 ? "" : value), output: .done,
                    call: time + ($0 == 0 ? 100 : $0), end: time + ($0 == 0 ? 101 : 50 + $0))
            }
            let get = ClientOperation<KeyValueModel.Input, KeyValueModel.Output>(
                client: 0, input: .get(key: key), output: .value(value), call: time + 102, end: time + 103)
            let history = puts + [get]
            let verdict = try check(history, KeyValueModel())
            guard case .notLinearizable(let evidence) = verdict else { return XCTFail(verdict.word) }
            XCTAssertEqual(evidence.isMinimal, count == 9)
            XCTAssertLessThanOrEqual(rows(of: Explanation(of: verdict, history, KeyValueModel())), 56)
        }
    }

    /// How many rows an explanation takes on a terminal of 100 columns.
    private func rows<Object>(of explanation: Explanation<Object>) -> Int {
        (explanation.words + "\n" + explanation.timeline()).split(separator: "\n").map { ($0.count + 99) / 100 }
            .reduce(0, +)
    }

    /// - Parameter expected: the claims that the histories must lead to, or the test proves little.
    private func verify<Object: Model>(
        _ expected: [Claim], _ model: Object, line: UInt = #line,
        _ make: (UInt64) -> [ClientOperation<Object.Input, Object.Output>]
    ) throws {
        var claims: [Claim] = []
        for seed in UInt64(1)...sampleSize(500, of: 10_000) {
            let history = make(seed)
            let verdict = try check(history, model)
            guard case .notLinearizable(let evidence) = verdict else { continue }
            let explanation = Explanation(of: verdict, history, model)
            XCTAssertLessThanOrEqual(evidence.core.count, 10, "seed \(seed)", line: line)
            XCTAssertLessThanOrEqual(rows(of: explanation), 56, "seed \(seed)", line: line)
            XCTAssertTrue(hasValidPrefix(evidence, of: history, model), "seed \(seed)", line: line)
            let (claim, holds) = try test(explanation.words, evidence, history, model)
            XCTAssertTrue(holds, "seed \(seed): \(explanation.words)", line: line)
            claims.append(claim)
        }
        for claim in expected { XCTAssertGreaterThan(claims.count { $0 == claim }, 2, "\(claim)", line: line) }
    }

    private func test<Object: Model>(
        _ words: String, _ evidence: Evidence, _ history: [ClientOperation<Object.Input, Object.Output>],
        _ model: Object
    ) throws -> (Claim, holds: Bool) {
        func isUpdate(_ place: Int) -> Bool { !model.isReadOnly(history[place].input, history[place].output) }
        /// Drops the other reads and makes the other updates optional. With `delayed`, the kept operations come last.
        func verdict(keeping kept: [Int], delayed: Bool = false, without removed: Int? = nil) throws -> String {
            let relaxed = history.indices.filter { $0 != removed && (kept.contains($0) || isUpdate($0)) }.map { place in
                var operation = history[place]
                operation.client = place
                if !kept.contains(place) {
                    (operation.output, operation.end) = (nil, nil)
                } else if delayed {
                    (operation.call, operation.end) = (.max, .max)
                }
                return operation
            }
            return try check(relaxed, model).word
        }
        guard evidence.isMinimal else {
            let stuck = (history[evidence.stuck].end!, evidence.stuck)
            let before = history.indices.filter { (history[$0].end ?? .max, $0) < stuck }
            let verdicts = try [verdict(keeping: before), verdict(keeping: before + [evidence.stuck])]
            return (
                .noShortProof,
                verdicts == ["linearizable", "not linearizable"] && words.contains("No short proof")
                    && !words.contains("left out") && evidence.core.contains(evidence.stuck)
            )
        }
        let isMinimal =
            try verdict(keeping: evidence.core) == "not linearizable"
            && evidence.core.allSatisfy { left in
                try verdict(keeping: evidence.core.filter { $0 != left }) == "linearizable"
            }
        guard evidence.core.count == 1 else { return (.minimalCore, isMinimal) }
        guard words.contains("could produce") else { return (.noCause, isMinimal) }
        let cause = try XCTUnwrap(
            history.indices.first { place in
                let operation = history[place]
                return words.contains(
                    "client \(operation.client)'s \(model.describe(operation.input, operation.output)) could produce "
                        + "that answer, and it was called at \(operation.call):")
            }, words)
        let isOnly = !words.contains("such as")
        let verdicts = try [nil, cause].map { try verdict(keeping: evidence.core, delayed: true, without: $0) }
        return (
            isOnly ? .onlyCause : .oneOfSeveralCauses,
            isMinimal && history[cause].call > history[evidence.core[0]].end!
                && verdicts == ["linearizable", isOnly ? "not linearizable" : "linearizable"]
        )
    }
}
