import XCTest

@testable import Simulation

/// Runs whose random choices follow a script or a plan.
final class ChoiceBookTests: XCTestCase {
    private struct Run {
        var lines: [String] = []
        var script = ChoiceScript()
        var steps = 0
    }

    /// Runs six tasks on two machines. Each records random numbers and yields, three times.
    private func run(_ plan: ChoicePlan) throws -> Run {
        let notes = Notes()
        let book = ChoiceBook(seed: 7, plan: plan, isKept: true)
        let simulator = Simulator(seed: 7, choices: book)
        let machines = (0..<2).map { simulator.boot(number: $0, name: "S\($0)") }
        try simulator.run(on: machines[0]) {
            for name in 0..<6 {
                machines[name % 2].spawn {
                    var dice = ChoiceStream(seed: 7, purpose: "dice \(name)", in: book)
                    for _ in 0..<3 {
                        notes.add("\(name): \(dice.next(below: 100)) \(dice.next() % 100) \(dice.chance(0.5))")
                        await Task.yield()
                    }
                }
            }
            try await machines[0].sleep(until: VirtualTime(nanoseconds: 1_000_000_000))
        }
        return Run(lines: notes.lines, script: book.script, steps: book.lastStep ?? 0)
    }

    func testRecordedScriptReplaysRun() throws {
        let first = try run(ChoicePlan())
        XCTAssertGreaterThan(first.script.oddChoices, 10)
        let again = try run(ChoicePlan(script: first.script))
        XCTAssertEqual(again.lines, first.lines)
        XCTAssertEqual(again.script, first.script)
    }

    /// Only a script can make a test omit work; a seed never does.
    func testWorkIsOmittedOnlyWhenScripted() {
        func omissions(_ plan: ChoicePlan) -> (taken: [UInt64], book: ChoiceBook) {
            let book = ChoiceBook(seed: 7, plan: plan, isKept: true)
            return ((0..<3).map { _ in book.omission(of: "commands", atMost: 1) }, book)
        }
        let whole = omissions(ChoicePlan())
        XCTAssertEqual(whole.taken, [0, 0, 0])
        XCTAssertEqual(whole.book.spare, ["without commands": Spare(count: 3, most: 1)])
        var script = ChoiceScript()
        script["without commands"] = [0, 9]
        let part = omissions(ChoicePlan(script: script, turn: ChoicePlan.Turn(step: 0, seed: 3)))
        XCTAssertEqual(part.taken, [0, 1, 0])
        XCTAssertEqual(part.book.script["without commands"], [0, 1])
    }

    /// Tasks run in FIFO order, and every choice is 0, except for the random numbers that lab code draws.
    func testEmptyScriptGivesFIFOOrderAndDefaultChoices() throws {
        let lines = try run(ChoicePlan(script: ChoiceScript())).lines
        XCTAssertEqual(lines.map { $0.prefix(4) }, (0..<3).flatMap { _ in (0..<6).map { "\($0): 0" } })
        XCTAssert(lines.allSatisfy { $0.hasSuffix("false") }, "\(lines)")
        XCTAssertGreaterThan(Set(lines.map { $0.dropFirst(5) }).count, 10)
    }

    func testReseedingMidRunPreservesEarlierSteps() throws {
        let first = try run(ChoicePlan())
        let other = try run(ChoicePlan(turn: ChoicePlan.Turn(step: first.steps / 2, seed: 9)))
        XCTAssertNotEqual(other.lines, first.lines)
        XCTAssertEqual(other.lines.prefix(4), first.lines.prefix(4))
        XCTAssertEqual(try run(ChoicePlan(turn: ChoicePlan.Turn(step: first.steps + 1, seed: 9))).lines, first.lines)
    }

    /// After a run branches to another seed, servers' timers may fire late, but the test's own timers never do.
    func testLatenessDelaysOnlyServerTimers() throws {
        func wakeUps(lateness: UInt64) throws -> [UInt64] {
            let turn = ChoicePlan.Turn(step: 4, seed: 3, lateness: lateness)
            let book = ChoiceBook(seed: 7, plan: ChoicePlan(turn: turn), isKept: false)
            let simulator = Simulator(seed: 7, choices: book)
            let tester = simulator.boot(number: -1, name: "the test")
            let server = simulator.boot(number: 0, name: "S0")
            let notes = Notes()
            try simulator.run(on: tester) {
                for milliseconds in [20, 40, 60] as [UInt64] {
                    server.spawn {
                        try? await server.sleep(until: VirtualTime(nanoseconds: milliseconds * 1_000_000))
                        notes.add("\(simulator.now.nanoseconds - milliseconds * 1_000_000)")
                    }
                }
                try await tester.sleep(until: VirtualTime(nanoseconds: 500_000_000))
                notes.add("\(simulator.now.nanoseconds - 500_000_000)")
            }
            return notes.lines.compactMap { UInt64($0) }
        }
        XCTAssertEqual(try wakeUps(lateness: 0), [0, 0, 0, 0])
        let late = try wakeUps(lateness: 100_000_000)
        XCTAssertEqual(late.last, 0)
        XCTAssert(late.dropLast().allSatisfy { (1..<100_000_000).contains($0) }, "\(late)")
    }
}
