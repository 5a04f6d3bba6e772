import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// An `await` that stays on one actor and has nothing to wait for must not yield to the actor's other tasks.
final class SuspensionTests: XCTestCase {
    private typealias Work = @Sendable () async -> Void
    private typealias Start = @Sendable (World, Node, Host, @escaping Work) async -> Void

    /// Every kind of task in which lab code runs.
    private static let tasks: [String: Start] = [
        "the scenario": { _, _, _, work in await work() },
        "a client of the test": { world, _, _, work in world.spawn(work) },
        "a child of the scenario": { _, _, _, work in await withDiscardingTaskGroup { $0.addTask { await work() } } },
        "async let": { _, _, _, work in
            async let child: Void = work()
            await child
        },
        "a task of the scenario": { _, _, _, work in Task { await work() } },
        "a detached task": { _, _, _, work in Task.detached { await work() } },
        "run()": { _, node, host, work in (node.platform as! SimulatedPlatform).machine.spawn(on: host, work) },
        "a task of an actor": { _, _, host, work in await host.start(work) },
        "a child of such a task": { _, _, host, work in
            await host.start { await withDiscardingTaskGroup { $0.addTask { await work() } } }
        },
        "an actor's handler": { _, node, host, work in
            await host.serve(work)
            _ = await Peer(from: node, to: 0, name: "S0").call(Poke())
        },
        "a nonisolated handler": { _, node, _, work in
            node.serve(Poke.self, isolation: nil) { _ in
                await work()
                return 0
            }
            _ = await Peer(from: node, to: 0, name: "S0").call(Poke())
        },
    ]

    func testSameActorAwaitDoesNotSuspendInPlainSwift() async {
        let probe = PlainProbe()
        async let rival: Void = probe.compete()
        await probe.measure()
        await rival
        let gaps = await probe.tally.gaps
        XCTAssertEqual(gaps, [])
    }

    func testSameActorAwaitNeverSuspendsOnNodeActor() {
        for (name, start) in Self.tasks {
            for tally in tallies(start, probe: NodeProbe.init) {
                XCTAssertEqual(tally.gaps, [], name)
                XCTAssertGreaterThan(tally.turnsWhileSuspended, 0, "a yield lets others run in \(name)")
            }
        }
    }

    func testSameActorAwaitNeverSuspendsOnPlainActor() {
        for (name, start) in Self.tasks {
            for tally in tallies(start, probe: { _ in PlainProbe() }) {
                XCTAssertEqual(tally.gaps, [], name)
                XCTAssertGreaterThan(tally.turnsWhileSuspended, 0, name)
            }
        }
    }

    /// The optimiser removes some of these hops, so they must not count as steps.
    func testAHopToNonisolatedCodeEndsNoStep() {
        func steps(hops: Int) -> Int {
            let world = World(seed: 1, timeLimit: .seconds(60))
            XCTAssertNil(world.run { await Self.host(in: world).hop(while: { $0 < hops }) })
            return world.simulator.steps
        }
        XCTAssertEqual(steps(hops: 10), steps(hops: 1))
    }

    func testAHopInAHostedClerkEndsNoStep() {
        func steps(hops: Int) -> Int {
            let world = World(seed: 1, timeLimit: .seconds(60))
            let failure = world.run {
                let clerk = Self.host(in: world)
                await clerk.hosted { await clerk.hopInCallersTask(times: hops) }
            }
            XCTAssertNil(failure)
            return world.simulator.steps
        }
        XCTAssertEqual(steps(hops: 10), steps(hops: 1))
    }

    func testPollingWithExecutorHopsDoesNotStarveOtherTasks() {
        let world = World(seed: 1, timeLimit: .seconds(60))
        let isDone = Flag()
        let gaveUp = Flag()
        let failure = world.run {
            await Self.host(in: world).hop { hops in
                if hops == 1 { Task { isDone.isSet = true } }
                gaveUp.isSet = hops == 1_000_000
                return !isDone.isSet && !gaveUp.isSet
            }
        }
        XCTAssertNil(failure)
        XCTAssertFalse(gaveUp.isSet)
    }

    func testFiniteHopLoopIsOneStepAndEndlessLoopIsLivelock() {
        func run(hops limit: Int) -> (steps: Int, failure: LabFailure?) {
            let world = World(seed: 1, timeLimit: .seconds(60))
            let failure = world.run { await Self.host(in: world).hop { $0 < limit } }
            return (world.simulator.steps, failure)
        }
        XCTAssertEqual(run(hops: 5000).steps, run(hops: 5).steps)
        XCTAssertEqual(run(hops: .max).failure?.kind.rawValue, "livelock")
    }

    func testShutdownFinishesLongTaskButAbandonsSpinningOne() {
        func shutDown(hops limit: Int) -> (steps: Int, hops: Int) {
            let world = World(seed: 1, timeLimit: .seconds(60))
            nonisolated(unsafe) var hops = 0
            let failure = world.run {
                await Self.host(in: world).hop {
                    if $0 == 0 { world.simulator.stop(with: CancellationError()) }
                    hops = $0
                    return $0 < limit
                }
            }
            XCTAssertNotNil(failure)
            return (world.simulator.steps, hops)
        }
        let long = shutDown(hops: 100_000)
        XCTAssertEqual(long.hops, 100_000)
        XCTAssertLessThan(long.steps, 20)
        let spinning = shutDown(hops: 2_000_000)
        XCTAssertLessThan(spinning.hops, 1_000_000)
        XCTAssertGreaterThan(spinning.steps, Limits().stepsAfterCrash)
    }

    private static func host(in world: World) -> Host {
        Host(node: Node(platform: world.boot(world.addMachine("S0", isServer: true), disk: SimulatedDisk())))
    }

    private func tallies(
        _ start: @escaping Start, probe make: @escaping @Sendable (Node) -> any Probe
    ) -> [Tally] {
        (1...5 as ClosedRange<UInt64>).map { seed in
            let world = World(seed: seed, timeLimit: .seconds(60))
            nonisolated(unsafe) var tally = Tally()
            let failure = world.run {
                let node = Node(platform: world.boot(world.addMachine("S0", isServer: true), disk: SimulatedDisk()))
                let probe = make(node)
                await start(world, node, Host(node: node)) {
                    for _ in 0..<5 {
                        let rival = Task { await probe.compete() }
                        await probe.measure()
                        await rival.value
                    }
                    // A task that wakes from a sleep reaches its actor by a different scheduling path.
                    let rival = Task {
                        try? await node.clock.sleep(for: .milliseconds(1))
                        await probe.compete()
                    }
                    await probe.measure(after: node.clock)
                    await rival.value
                    tally = await probe.tally
                }
                try await world.sleep(for: .seconds(1))
            }
            XCTAssertNil(failure)
            XCTAssertEqual(tally.measurements, 6)
            return tally
        }
    }
}

private struct Poke: RPC { typealias Reply = Int }

private actor Host: NodeActor {
    nonisolated let node: Node

    init(node: Node) { self.node = node }

    func start(_ work: @escaping @Sendable () async -> Void) {
        Task {
            _ = self
            await work()
        }
    }

    func hop(while goesOn: @escaping @Sendable (Int) -> Bool) async {
        await Task {
            _ = self
            var hops = 0
            while goesOn(hops) { hops = await concurrentSuccessor(of: hops) }
        }.value
    }

    func hopInCallersTask(times: Int) async {
        var hops = 0
        while hops < times { hops = await concurrentSuccessor(of: hops) }
    }

    func serve(_ work: @escaping @Sendable () async -> Void) {
        node.serve(Poke.self) { _ in
            await work()
            return 0
        }
    }
}

private struct Tally {
    var turns = 0, turnsWhileSuspended = 0, measurements = 0
    /// The awaits during which the competing task ran.
    var gaps: Set<String> = []
}

private protocol Probe: Actor {
    var tally: Tally { get set }
    /// Suspends, so that other tasks can run on the actor.
    func suspend() async
}

private actor PlainProbe: Probe {
    var tally = Tally()

    func suspend() async { await Task.detached {}.value }
}

private actor NodeProbe: Probe, NodeActor {
    nonisolated let node: Node
    var tally = Tally()

    init(node: Node) { self.node = node }

    func suspend() async { await Task.yield() }
}

private enum Local { @TaskLocal static var value = 0 }

private func nonisolatedHelper() async {}

@concurrent private func concurrentSuccessor(of number: Int) async -> Int { [number + 1][0] }

extension Probe {
    fileprivate func compete() async {
        for _ in 0..<100 {
            tally.turns += 1
            await suspend()
        }
    }

    fileprivate func measure(after clock: NodeClock? = nil) async {
        try? await clock?.sleep(for: .milliseconds(1))
        for _ in 0..<10 {
            var turns = tally.turns
            func check(_ name: String) {
                if tally.turns != turns { tally.gaps.insert(name) }
                turns = tally.turns
            }
            await method()
            check("a method")
            await nonisolatedHelper()
            check("a nonisolated function")
            await withTaskCancellationHandler {
                _ = self
                check("a cancellation handler")
            } onCancel: {
            }
            await Local.$value.withValue(1) { await self.method() }
            check("a task-local value")
            await withUnsafeContinuation {
                check("an unsafe continuation")
                $0.resume()
            }
            turns = tally.turns
            await withCheckedContinuation {
                check("a checked continuation")
                $0.resume()
            }
            turns = tally.turns
            await suspend()
            tally.turnsWhileSuspended += tally.turns - turns
        }
        tally.measurements += 1
    }

    private func method() async {}
}
