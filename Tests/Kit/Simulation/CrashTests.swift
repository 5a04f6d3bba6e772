import XCTest

@testable import Simulation

final class CrashTests: XCTestCase {
    func testCrashEndsAndFreesTaskAndItsChildren() throws {
        try simulate { simulator, machine in
            let objects = LiveObjectCounter()
            let server = simulator.boot(number: 1, name: "S1")
            server.spawn {
                let subject = objects.subject()
                await withDiscardingTaskGroup { group in
                    for _ in 0..<3 {
                        group.addTask {
                            let subject = objects.subject()
                            while !Task.isCancelled { try? await server.sleep(for: .milliseconds(10)) }
                            subject.keepAlive()
                        }
                    }
                    async let child: Void = {
                        let subject = objects.subject()
                        for await _ in AsyncStream<Int>.makeStream().stream {}
                        subject.keepAlive()
                    }()
                    await child
                }
                subject.keepAlive()
            }
            try await machine.sleep(for: .seconds(1))
            XCTAssertEqual(objects.liveCount, 5)
            server.crash()
            XCTAssertFalse(server.isRunning)
            try await machine.sleep(for: .zero)
            for _ in 0..<100 { await Task.yield() }
            XCTAssertEqual(objects.liveCount, 0)
        }
    }

    func testCrashMakesSleepThrowCancellationError() throws {
        try simulate { simulator, machine in
            let notes = Notes()
            let server = simulator.boot(number: 1, name: "S1")
            server.spawn {
                do {
                    try await server.sleep(for: .seconds(100))
                } catch {
                    notes.add("\(type(of: error)) at \(simulator.now)")
                }
            }
            try await machine.sleep(for: .seconds(1))
            server.crash()
            try await machine.sleep(for: .milliseconds(1))
            XCTAssertEqual(notes.lines, ["CancellationError at 1.000000 s"])
        }
    }

    /// A task that the machine's code started on its own isn't cancelled, but its sleep ends.
    func testCrashEndsSleepingUnstructuredTask() throws {
        try simulate { simulator, machine in
            let objects = LiveObjectCounter()
            let server = simulator.boot(number: 1, name: "S1")
            server.spawn {
                _ = Task {
                    let subject = objects.subject()
                    while true { try await server.sleep(for: .milliseconds(10)) }
                    subject.keepAlive()
                }
            }
            try await machine.sleep(for: .seconds(1))
            XCTAssertEqual(objects.liveCount, 1)
            server.crash()
            try await machine.sleep(for: .milliseconds(1))
            XCTAssertEqual(objects.liveCount, 0)
        }
    }

    func testNothingStartsOnACrashedMachine() throws {
        try simulate { simulator, machine in
            let server = simulator.boot(number: 1, name: "S1")
            server.crash()
            server.spawn { XCTFail("started") }
            XCTAssertFalse(server.bind(BoundToMachine()))
            do {
                try await server.sleep(until: .zero)
                XCTFail("slept")
            } catch {
                XCTAssertTrue(error is CancellationError)
            }
            try await machine.sleep(for: .seconds(1))
        }
    }

    func testCrashIsIdempotent() throws {
        let simulator = try simulate { simulator, machine in
            let server = simulator.boot(number: 1, name: "S1")
            server.crash()
            server.crash()
        }
        let verbs = simulator.trace.events.filter { $0.subject == 1 }.map(\.kind.verb.description)
        XCTAssertEqual(verbs, ["starts", "crashes"])
    }

    /// A crash notifies each bound object once, in binding order, and skips objects that were released.
    func testCrashNotifiesBoundObjectsInBindingOrder() throws {
        final class CrashRecorder: BoundToMachine {
            let notes: Notes
            let label: String
            init(_ notes: Notes, _ label: String) {
                self.notes = notes
                self.label = label
            }
            override func machineDidCrash() { notes.add(label) }
        }
        try simulate { simulator, machine in
            let notes = Notes()
            let server = simulator.boot(number: 1, name: "S1")
            let bound = ["a", "b", "c", "d", "e"].map { CrashRecorder(notes, $0) }
            for item in bound { XCTAssertTrue(server.bind(item)) }
            for index in [0, 2, 2, 4] { server.release(bound[index]) }
            XCTAssertTrue(server.bind(bound[0]))
            server.crash()
            server.crash()
            XCTAssertEqual(notes.lines, ["b", "d", "a"])
        }
    }

    // MARK: - Tasks that ignore a crash

    private func assertIsParked(_ body: @escaping @Sendable (Machine) async -> Void) throws {
        let steps = Notes()
        var limits = Limits()
        limits.stepsAfterCrash = 50
        let simulator = try simulate(limits: limits) { simulator, machine in
            let server = simulator.boot(number: 1, name: "S1")
            server.spawn {
                while true {
                    if !server.isRunning { steps.add("") }
                    await body(server)
                }
            }
            try await machine.sleep(for: .seconds(1))
            server.crash()
            try await machine.sleep(for: .seconds(1))
        }
        XCTAssertEqual(simulator.now, .zero + .seconds(2))
        XCTAssertTrue((1...50).contains(steps.lines.count), "\(steps.lines.count) rounds after the crash")
    }

    func testLoopIgnoringCancellationIsSuspendedAfterCrash() throws {
        try assertIsParked { machine in
            if machine.isRunning { try? await machine.sleep(for: .milliseconds(10)) } else { await Task.yield() }
        }
    }

    /// This loop is the most common way in which lab code fails to handle a crash.
    func testLoopIgnoringSleepErrorIsSuspendedAfterCrash() throws {
        try assertIsParked { try? await $0.sleep(for: .milliseconds(10)) }
    }

    /// Every machine crashes at the end of a run, and tasks that keep running must not delay the shutdown.
    func testEndlessTasksDoNotKeepTheRunFromEnding() throws {
        try simulate { simulator, machine in
            let server = simulator.boot(number: 1, name: "S1")
            server.spawn { while true { try? await server.sleep(for: .milliseconds(10)) } }
            machine.spawn { while true { try? await machine.sleep(for: .milliseconds(10)) } }
            try await machine.sleep(for: .seconds(1))
        }
    }

    /// A task that restarts servers may still do so while the run is shutting down.
    func testMachineBootedDuringShutdownDoesNotRun() throws {
        let notes = Notes()
        try simulate { simulator, machine in
            machine.spawn {
                try? await machine.sleep(for: .seconds(10))
                let late = simulator.boot(number: 1, name: "S1")
                notes.add("running: \(late.isRunning)")
                late.spawn { while true { await Task.yield() } }
            }
            try await machine.sleep(for: .seconds(1))
        }
        XCTAssertEqual(notes.lines, ["running: false"])
    }
}
