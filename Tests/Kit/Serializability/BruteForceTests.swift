import Sampling
import Serializability
import XCTest

final class BruteForceTests: XCTestCase {
    func testVerdictsAndAnomalyNamesAgreeWithBruteForce() throws {
        var kinds: Set<Anomaly.Kind> = []
        var strongestLevels: Set<IsolationLevel?> = []
        for seed in 0..<sampleSize(2000, of: 40_000) {
            var random = RandomHistory(seed: seed)
            let history = seed.isMultiple(of: 2) ? random.make() : random.makeTangled()
            let satisfied = IsolationLevel.allCases.filter { BruteForce(history: history, level: $0).isSatisfied }
            strongestLevels.insert(satisfied.last)
            for level in IsolationLevel.allCases {
                let anomaly = try findAnomaly(in: history, at: level)
                XCTAssertEqual(anomaly == nil, satisfied.contains(level), "seed \(seed), \(level)")
                guard let anomaly else { continue }
                kinds.insert(anomaly.kind)
                XCTAssertFalse(satisfied.contains(anomaly.kind.forbiddenFrom), "seed \(seed), \(anomaly.name)")
            }
        }
        XCTAssertEqual(strongestLevels.count, 5)
        XCTAssertEqual(Anomaly.Kind.allCases.filter { !kinds.contains($0) }, [])
    }

    func testTheSearchAmongUnreadAppendsAgreesWithBruteForce() throws {
        var conflicts = 0
        let seeds = sampleSize(400, of: 4000)
        for seed in 0..<seeds {
            var random = RandomHistory(seed: seed)
            let history = random.makeUnread()
            let anomaly = try findAnomaly(in: history, at: .snapshotIsolation)
            let isSatisfied = BruteForce(history: history, level: .snapshotIsolation).isSatisfied
            XCTAssertEqual(anomaly == nil, isSatisfied, "seed \(seed)")
            if anomaly?.kind == .writeConflict { conflicts += 1 }
        }
        XCTAssertGreaterThan(conflicts, seeds / 200)
    }
}

extension Anomaly.Kind {
    /// The weakest isolation level that forbids this anomaly.
    var forbiddenFrom: IsolationLevel {
        switch self {
        case .lostUpdate, .nonRepeatableRead, .readSkew, .longFork, .writeConflict: .snapshotIsolation
        case .writeSkew, .readOnlyAnomaly: .serializable
        case .staleRead, .realTimeCycle: .strictSerializable
        default: .readCommitted
        }
    }
}
