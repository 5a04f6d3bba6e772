import ProtocolTesting
import XCTest

@testable import Harness
@testable import HarnessCore

/// A server whose `run()` is a closure.
private actor Script: LabActor {
    nonisolated let node: Node
    private let body: @Sendable (Node) async throws -> Void

    init(node: Node, body: @escaping @Sendable (Node) async throws -> Void) { (self.node, self.body) = (node, body) }

    func run() async throws { try await body(node) }
}

private struct Damaged: Error {}

final class FailingServerTests: XCTestCase {
    private func run(
        seed: UInt64 = 1, syncFailure: Double? = 0, faults: [FileFault]? = [], judge: Judge = .strict,
        server: @escaping @Sendable (Node) async throws -> Void,
        scenario: @escaping @Sendable (CustomCluster, ReplicaGroup<Script>) async throws -> Void
    ) -> RunResult {
        runCells(seed: seed, judge: judge) { cluster, _, _ in
            cluster.world.allowFiles(syncFailure: syncFailure, faults: faults)
            let group = cluster.addServers(["W0"]) { node, _, _ in Script(node: node, body: server) }
            try await cluster.world.sleep(for: .seconds(2))
            try await scenario(cluster, group)
        }
    }

    func testAServerThatStopsItselfStaysDownUntilASearchRestartsIt() {
        for throwsError in [false, true] {
            let result = run(syncFailure: 1) { node in
                node.files.append([1], to: "log")
                do { try await node.files.sync("log") } catch  where !throwsError { node.stop("no disk") }
            } scenario: { cluster, group in
                XCTAssertEqual(group.runningServers, [])
                try await cluster.search(group, client: CellClient.init, crashes: false, steps: 1, write: { _ in }) {
                    _ in
                    XCTAssertEqual(group.runningServers, [0])
                }
            }
            XCTAssertNil(result.failure)
        }
    }

    func testARefusedRecoveryNamesTheLoss() {
        for (throwsError, first) in [(false, ""), (true, ""), (false, "serve"), (false, "send")] {
            let failures = (1...8).compactMap { seed in
                run(seed: seed) { node in
                    if first == "serve" { node.serve(Store.self) { _ in nil } }
                    if first == "send" {
                        _ = await Peer(from: node, to: 0, name: "S0").call(
                            Store(value: nil), timeout: .milliseconds(50))
                    }
                    guard node.files.list().contains("log") else {
                        node.files.append([1, 2, 3], to: "log")
                        return try await node.files.syncDirectory()
                    }
                    guard node.files.read("log") != [1, 2, 3] else { return }
                    if throwsError { throw Damaged() } else { node.stop("Damaged()") }
                } scenario: { cluster, group in
                    group.cutPower(0)
                    group.start(0)
                    try await cluster.world.sleep(for: .seconds(1))
                }.failure
            }
            XCTAssertEqual(Set(failures.map(\.kind.rawValue)), [first.isEmpty ? "recoveryFailed" : "needlessStop"])
            for text in ["Damaged()", "W0 lost power, and with it"] {
                XCTAssert(failures.allSatisfy { $0.message.contains(text) }, text)
            }
        }
    }

    func testAStopWithoutAFailedSyncFailsHoweverLate() {
        for (seconds, searches) in [(0, false), (3, true), (100, false)] {
            let result = run { node in
                node.serve(Store.self) { _ in nil }
                try await node.clock.sleep(for: .seconds(seconds))
                node.stop("nobody calls")
            } scenario: { cluster, group in
                if searches {
                    try await cluster.search(group, client: CellClient.init, crashes: false, write: { _ in }) { _ in }
                }
                try await cluster.world.sleep(for: .seconds(110))
            }
            XCTAssertEqual(result.failure?.kind, .needlessStop)
            XCTAssert(result.failure?.message.contains("W0 stopped itself (nobody calls)") == true)
        }
    }

    func testAFailedSyncDoesNotExcuseTheNextLife() {
        let result = run(syncFailure: 1) { node in
            guard node.files.list().isEmpty else { return node.stop("a log exists") }
            node.files.append([1], to: "log")
            try await node.files.sync("log")
        } scenario: { cluster, group in
            group.start(0)
            try await cluster.world.sleep(for: .seconds(1))
        }
        XCTAssertEqual(result.failure?.kind, .recoveryFailed)
    }

    func testByDefaultFilesHaveEveryFaultAndAServerThatStopsIsRestarted() {
        var reached: Set<String> = []
        nonisolated(unsafe) var starts = 0
        for seed: UInt64 in 1...5 {
            let result = runCells(seed: seed) { cluster, _, _ in
                cluster.world.allowFiles()
                let group = cluster.addServers(["W0"]) { node, _, _ in
                    Script(node: node) { node in
                        starts += 1
                        while true {
                            node.files.append([1, 2, 3], to: "log")
                            _ = node.files.read("log")
                            try await node.files.sync("log")
                        }
                    }
                }
                try await cluster.world.sleep(for: .seconds(20))
                XCTAssertEqual(group.runningServers, [0])
            }
            XCTAssertNil(result.failure)
            reached.formUnion(result.marks.filter(\.value).keys)
        }
        XCTAssertEqual(reached.count, FileFault.allCases.count)
        XCTAssertGreaterThan(starts, 25)
    }

    func testAnArgumentOfAllowFilesLeavesTheOtherDefault() {
        func result(syncFailure: Double?, faults: [FileFault]?) -> RunResult {
            run(syncFailure: syncFailure, faults: faults, server: { _ in }, scenario: { _, _ in })
        }
        XCTAssertEqual(result(syncFailure: 0.5, faults: nil).marks.count, 3)
        XCTAssertEqual(result(syncFailure: 0, faults: nil).marks.count, 2)
        XCTAssertEqual(result(syncFailure: nil, faults: [.eviction]).marks.count, 1)
        XCTAssertEqual(result(syncFailure: 0, faults: [.eviction]).failure?.kind, .testError)
    }

    func testOnlyTheFaultsThatATestAsksForChangeWhatAFailedSyncLeaves() {
        func contents(with faults: [FileFault]) -> Set<[UInt8]> {
            nonisolated(unsafe) var found: Set<[UInt8]> = []
            var reached = 0
            for seed: UInt64 in 1...40 {
                let result = run(seed: seed, syncFailure: 1, faults: faults) { node in
                    node.files.append([1, 2, 3], to: "log")
                    try? await node.files.sync("log")
                    node.files.append([4], to: "log")
                    found.insert(node.files.read("log"))
                } scenario: { _, group in
                    group.cutPower(0)
                }
                XCTAssertNil(result.failure)
                XCTAssertEqual(result.marks.count, faults.count)
                reached += result.marks.values.count { $0 }
            }
            XCTAssertEqual(reached > 0, faults.contains(.eviction))
            return found
        }
        XCTAssertEqual(contents(with: [.garbage]), [[1, 2, 3, 4]])
        XCTAssertEqual(contents(with: [.eviction]), [[1, 2, 3, 4], [0, 0, 0, 4], [4]])
        let garbled = contents(with: [.eviction, .garbage]).subtracting([[1, 2, 3, 4], [0, 0, 0, 4], [4]])
        XCTAssertEqual(Set(garbled.map { $0.dropFirst(3) }), [[4]])
    }

    func testASyncIsSlowOnlyIfTheTestAsksForThatWhateverTheClock() {
        for faults: [FileFault] in [[], [.slowSync]] {
            nonisolated(unsafe) var longest = Duration.zero
            _ = run(faults: faults) { node in
                guard let world = (node.platform as? SimulatedPlatform)?.world else { return }
                while true {
                    let start = world.now
                    try await node.files.syncDirectory()
                    longest = max(longest, world.now - start)
                }
            } scenario: { cluster, group in
                group.setClockRate(0.02, of: 0)
                try await cluster.world.sleep(for: .seconds(20))
            }
            let range: ClosedRange<Double> = faults.isEmpty ? 0.015...0.021 : 0.5...1.02
            XCTAssert(range.contains(longest / .seconds(1)), "\(longest)")
        }
    }
}
