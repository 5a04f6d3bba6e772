import Foundation
import XCTest

@testable import Simulation

/// Any work that arrives from another thread fails the run.
final class ForeignThreadTests: XCTestCase {
    private func assertIsForeign(
        file: StaticString = #filePath, line: UInt = #line, _ body: @escaping @Sendable (Machine) async throws -> Void
    ) throws {
        let failure = try failure(file: file, line: line) { simulator, machine in
            let server = simulator.boot(number: 4, name: "S4")
            try await machine.sleep(for: .seconds(2))
            server.spawn { try? await body(server) }
            try await machine.sleep(for: .seconds(10))
        }
        XCTAssertEqual(failure.kind, .foreignThread, file: file, line: line)
        XCTAssertEqual(failure.machine, 4, file: file, line: line)
        XCTAssertEqual(
            failure.message,
            "work for S4 arrived from another thread at about 2.000000 s. Lab code must not use DispatchQueue, Thread, "
                + "real timers or real I/O, because a seed cannot replay them. Use Task and node.clock instead.",
            file: file, line: line)
    }

    /// Holds up the run's thread, and with it virtual time, until the other thread is done.
    private static func wait(for start: (@escaping @Sendable () -> Void) -> Void) {
        let done = DispatchSemaphore(value: 0)
        start { done.signal() }
        done.wait()
    }

    /// Suspends the task, and lets `start` resume it from another thread.
    private static func resumption(by start: @escaping @Sendable (@escaping @Sendable () -> Void) -> Void) async {
        await withCheckedContinuation { continuation in
            // Use a separate task, so that the caller has suspended before the other thread resumes it.
            Task {
                wait { done in
                    start {
                        continuation.resume()
                        done()
                    }
                }
            }
        }
    }

    func testDispatchQueueThatResumesAContinuationFailsRun() throws {
        try assertIsForeign { _ in
            await Self.resumption { resume in DispatchQueue.global().async { resume() } }
        }
    }

    func testThreadThatFeedsAStreamFailsRun() throws {
        try assertIsForeign { _ in
            let (stream, continuation) = AsyncStream.makeStream(of: Int.self)
            Task {
                for _ in 0..<10 { await Task.yield() }
                Self.wait { done in
                    Thread.detachNewThread {
                        continuation.finish()
                        done()
                    }
                }
            }
            for await _ in stream {}
        }
    }

    private actor Server {
        let machine: Machine
        nonisolated var unownedExecutor: UnownedSerialExecutor { machine.unownedExecutor }
        init(_ machine: Machine) { self.machine = machine }
        func touch() {}
    }

    func testActorCallFromAnotherThreadFailsRun() throws {
        try assertIsForeign { machine in
            let server = Server(machine)
            // The call never returns, because the actor's executor drops it.
            Thread.detachNewThread { _ = Task { await server.touch() } }
            // The end of the run is the only sign that the call has arrived.
            for _ in 0..<6000 where !Task.isCancelled {
                usleep(10_000)
                await Task.yield()
            }
        }
    }

    func testSleepOnAnotherThreadFailsRun() throws {
        try assertIsForeign { machine in
            Self.wait { done in
                Thread.detachNewThread {
                    Task.detached {
                        do {
                            try await machine.sleep(until: .zero)
                            XCTFail("slept")
                        } catch {
                            XCTAssertTrue(error is CancellationError)
                        }
                        done()
                    }
                }
            }
        }
    }

    func testThreadThatCancelsASleepFailsRun() throws {
        try assertIsForeign { machine in
            let sleeper = Task { try await machine.sleep(for: .seconds(1000)) }
            await Task.yield()
            try await machine.sleep(until: .zero)
            Self.wait { done in
                Thread.detachNewThread {
                    sleeper.cancel()
                    done()
                }
            }
        }
    }

    /// Tasks on other threads, such as XCTest's, run normally as long as they do not touch the simulation.
    func testUnrelatedTasksRunOutsideSimulation() throws {
        try simulate { _, machine in
            Self.wait { done in
                Thread.detachNewThread {
                    Task {
                        XCTAssertFalse(RunThread.isCurrent)
                        done()
                    }
                }
            }
            try await machine.sleep(for: .seconds(1))
        }
    }
}
