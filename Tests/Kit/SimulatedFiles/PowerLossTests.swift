import Simulation
import XCTest

@testable import SimulatedFiles

final class PowerLossTests: XCTestCase {
    /// The model and the rules, after the same short random sequence of calls.
    private struct Trial {
        var model = CachedDirectory(sectorSize: 2)
        var rules = AllowedOutcomes(sectorSize: 2)
        var calls: [String] = []
        private var syncs: [(inout Trial, _ hasFailed: Bool) -> Void] = []
        private var lastByte: UInt8 = 0

        init(seed: UInt64) {
            var random = SeededGenerator(seed: seed, purpose: "calls")
            for _ in 0..<Int.random(in: 2...10, using: &random) { call(using: &random) }
        }

        private mutating func call(using random: inout SeededGenerator) {
            let name = ["a", "a", "a", "b"].randomElement(using: &random)!
            let number = Int.random(in: 0...3, using: &random)
            let exists = model.read(name) != nil
            switch Int.random(in: 0..<12, using: &random) {
            case 0, 1:
                model.truncate(name, to: number)
                rules.truncate(name, to: number)
                calls.append("truncate \(name) to \(number)")
            case 2 where exists:
                let new = ["a", "b", "c", nil][number]
                if let new { model.rename(name, to: new) } else { model.remove(name) }
                rules.rename(name, to: new)
                calls.append("rename \(name) to \(new ?? "nothing")")
            case 3 where exists, 4 where exists, 5 where exists:
                let (sync, end) = (model.beginSync(of: name)!, rules.beginSync(of: name))
                syncs.append {
                    $0.model.end(sync, hasFailed: $1)
                    end(&$0.rules, $1)
                }
                calls.append("sync \(name)")
            case 6:
                let (count, end) = (model.changeCount, rules.beginSyncOfNames())
                syncs.append {
                    $0.model.endSyncOfNames(upTo: count)
                    end(&$0.rules, $1)
                }
                calls.append("sync the directory")
            case 7...10 where !syncs.isEmpty:
                let index = Int.random(in: syncs.indices, using: &random)
                syncs.remove(at: index)(&self, number == 0)
                calls.append("\(number == 0 ? "fail" : "end") sync \(index)")
            default:
                let bytes = (0..<max(1, number)).map { lastByte + UInt8($0) + 1 }
                lastByte += UInt8(bytes.count)
                model.append(bytes, to: name)
                rules.append(bytes, to: name)
                calls.append("append \(bytes) to \(name)")
            }
        }
    }

    private func contents(of directory: CachedDirectory) -> AllowedOutcomes.Outcome {
        Dictionary(uniqueKeysWithValues: directory.names.map { ($0, directory.read($0)!) })
    }

    func testASyncCoversNothingThatIsAppendedAfterAnEviction() {
        var directory = CachedDirectory(["a": []])
        directory.append([1, 2, 3], to: "a")
        let syncs = [directory.beginSync(of: "a")!, directory.beginSync(of: "a")!]
        directory.end(syncs[0], hasFailed: true)
        _ = directory.evict(from: "a", shrinks: true, filling: .zeros)
        directory.append([4, 5, 6], to: "a")
        directory.end(syncs[1])
        directory.losePower(taking: .everything) { _ in 0 }
        XCTAssertEqual(directory.read("a"), [])
    }

    func testAnEvictionSaysWhatItLeavesAndATruncationRemovesItsGarbage() {
        var directory = CachedDirectory(["a": [1]])
        for bytes: [UInt8] in [[2], [3, 4]] {
            directory.append(bytes, to: "a")
            directory.end(directory.beginSync(of: "a")!, hasFailed: true)
        }
        XCTAssertEqual(
            directory.evict(from: "a", shrinks: true, filling: .garbage(seed: 1)),
            "3 bytes of a from offset 1 on (partly garbage now, and the file is shorter)")
        XCTAssert(directory.hasGarbage(in: "a"))
        directory.truncate("a", to: 1)
        XCTAssertFalse(directory.hasGarbage(in: "a"))
        var restored = CachedDirectory(["a": []])
        restored.append([1, 2], to: "a")
        restored.losePower(taking: .lastRecord, filling: .garbage(seed: 1)) { $0 - 1 }
        restored.truncate("a", to: 0)
        restored.losePower(taking: .everything) { _ in 0 }
        XCTAssert(restored.hasGarbage(in: "a"), "a power loss undoes the truncation")
    }

    func testTheOutcomesAreExactlyTheAllowedOnes() {
        var count = 0
        for trial in (1...1500).lazy.map(Trial.init) where trial.rules.visible.values.joined().count <= 8 {
            XCTAssertEqual(contents(of: trial.model), trial.rules.visible, "\(trial.calls)")
            let outcomes = Set(trial.model.outcomesOfPowerLoss.map(contents))
            XCTAssertEqual(outcomes, trial.rules.afterPowerLoss, "\(trial.calls)")
            count += outcomes.count
        }
        XCTAssertGreaterThan(count, 10_000)
    }

    func testEveryKindOfLossIsAllowedAndIsDescribed() {
        var random = SeededGenerator(seed: 1, purpose: "losses")
        for trial in (1...400).lazy.map(Trial.init) where trial.rules.visible.values.joined().count <= 8 {
            let allowed = trial.rules.afterPowerLoss
            for loss in repeatElement(PowerLoss.allCases, count: 5).joined() {
                var outcome = trial.model
                let lost = outcome.losePower(taking: loss) { Int.random(in: 0..<$0, using: &random) }
                XCTAssert(allowed.contains(contents(of: outcome)), "\(loss) after \(trial.calls)")
                if lost.isEmpty { XCTAssertEqual(contents(of: outcome), trial.rules.visible, "\(trial.calls)") }
                XCTAssertEqual(outcome.outcomesOfPowerLoss.map(contents), [contents(of: outcome)])
            }
        }
    }

    func testALossNamesWhatItTook() {
        var directory = CachedDirectory(["log": [1, 2], "state": [3]])
        directory.append([UInt8](repeating: 7, count: 19), to: "log", at: .zero + .seconds(1))
        directory.rename("state", to: "old")
        XCTAssertEqual(
            directory.losePower(taking: .everything) { _ in 0 },
            ["the last 19 bytes of log (written since 1.000000 s)", "the renaming of state to old"])
    }
}
