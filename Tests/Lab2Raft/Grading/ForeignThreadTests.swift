import Foundation
import LabKit
import XCTest

/// Calling the kit from another thread ends the run, because no seed can reproduce the timing.
///
/// Each test uses a single API, so that it fails if that API's guard is missing.
final class ForeignThreadTests: XCTestCase {
    func testDiskReadFromOtherThreadFailsRun() {
        assertIsForeign { _ = $0.node.disk.raftState }
        assertIsForeign { _ = $0.node.disk.snapshot }
        assertIsForeign { _ = $0.node.disk.load(Int.self) }
    }

    func testDiskSaveFromOtherThreadFailsRun() {
        // Save both the state and the snapshot. Saving only one reads the other, which would trip the guard on reads.
        assertIsForeign { $0.node.disk.save(raftState: [1], snapshot: [2]) }
    }

    func testLoggingFromOtherThreadFailsRun() {
        assertIsForeign { $0.node.log("from elsewhere") }
    }

    func testClockReadFromOtherThreadFailsRun() {
        assertIsForeign { _ = $0.node.clock.now }
    }

    func testRandomDrawFromOtherThreadFailsRun() {
        assertIsForeign { _ = $0.node.random.next() }
    }

    func testRegisteringHandlerFromOtherThreadFailsRun() {
        assertIsForeign { $0.node.serve(CopyLog.self) { _ in nil } }
    }

    func testRPCFromOtherThreadFailsRun() {
        assertIsForeign { _ = await $0.peers[0].call(CopyLog(log: [])) }
    }

    /// An unencodable request never reaches the network's thread check, so `call` needs its own.
    func testUnencodableRPCFromOtherThreadFailsRun() {
        assertIsForeign { _ = await $0.peers[0].call(Impossible()) }
    }

    func testApplyFromOtherThreadFailsRun() {
        assertIsForeign { await $0.apply(.command(index: 1, term: 1, bytes: [1])) }
    }

    func testSaveFromOtherThreadLeavesDiskUnchanged() {
        let saved = Findings<[UInt8]>()
        UsesAThread.work = { $0.node.disk.save(raftState: [1], snapshot: []) }
        UsesAThread.afterwards = { saved.values.append($0.node.disk.raftState) }
        defer { UsesAThread.reset() }
        _ = runOnce(UsesAThread.self) { try await $0.sleep(for: .seconds(10)) }
        XCTAssertEqual(saved.values, [[]])
    }

    private func assertIsForeign(
        file: StaticString = #filePath, line: UInt = #line, _ work: @escaping @Sendable (Site) async -> Void
    ) {
        UsesAThread.work = work
        defer { UsesAThread.reset() }
        assertFails(
            UsesAThread.self, "foreignThread", nodes: [1],
            says: [
                "work for S1 arrived from another thread at about 1.000000 s. Lab code must not use DispatchQueue, "
                    + "Thread, real timers or real I/O, because a seed cannot replay them. Use Task and node.clock "
                    + "instead."
            ],
            file: file, line: line
        ) { try await $0.sleep(for: .seconds(10)) }
    }
}

/// After a second, S1 runs `work` on a real thread, and blocks the simulation until it is done.
private actor UsesAThread: Stub {
    nonisolated(unsafe) static var work: @Sendable (Site) async -> Void = { _ in }
    nonisolated(unsafe) static var afterwards: @Sendable (Site) -> Void = { _ in }
    let site: Site
    init(_ site: Site) { self.site = site }

    static func reset() {
        work = { _ in }
        afterwards = { _ in }
    }

    func run() async throws {
        guard site.me == 1 else { return }
        try await node.clock.sleep(for: .seconds(1))
        Self.onAThread(Self.work, site)
        Self.afterwards(site)
    }

    private static func onAThread(_ work: @escaping @Sendable (Site) async -> Void, _ site: Site) {
        let done = DispatchSemaphore(value: 0)
        Thread.detachNewThread {
            Task.detached {
                await work(site)
                done.signal()
            }
        }
        done.wait()
    }
}
