import ProtocolTesting
import XCTest

@testable import Harness
@testable import HarnessCore

final class NodeFilesTests: XCTestCase {
    private actor Writer: LabActor {
        nonisolated let node: Node
        let found: [UInt8]?

        init(node: Node) {
            self.node = node
            found = node.files.list().isEmpty ? nil : node.files.read("log")
        }

        func run() async throws {
            guard found == nil else { return }
            node.files.append([1], to: "log")
            try await node.files.syncDirectory()
            async let sync: Void = node.files.sync("log")
            try await node.clock.sleep(for: .microseconds(10))
            node.files.append([2], to: "log")
            XCTAssertEqual(node.files.read("log"), [1, 2], "a crash must not change what the rest of a step reads")
            try await sync
        }
    }

    private final class Found: @unchecked Sendable {
        var contents: [[UInt8]?] = []
    }

    /// What a writer finds in each run, after `stop` and a restart.
    private func contents(
        seeds: UInt64, _ stop: @escaping @Sendable (World, ReplicaGroup<Writer>) async throws -> Void
    ) -> [[UInt8]?] {
        let found = Found()
        for seed in 1...seeds {
            let result = runCells(seed: seed) { cluster, _, _ in
                cluster.world.allowFiles(syncFailure: 0, faults: [])
                let writers = cluster.addServers(["W0"]) { node, _, _ in Writer(node: node) }
                try await stop(cluster.world, writers)
                writers.start(0)
                found.contents += writers.look { $0.found }.map(\.value)
            }
            XCTAssertNil(result.failure)
        }
        return found.contents
    }

    func testOnlyAPowerLossTakesWhatCameAfterTheCallOfASync() {
        for cutsPower in [false, true] {
            let found = contents(seeds: 30) { world, writers in
                try await world.sleep(for: .seconds(1))
                writers.crash(0)
                if cutsPower { writers.cutPowerToAll() }
            }
            XCTAssertEqual(Set(found), cutsPower ? [[1], [1, 0], [1, 2]] : [[1, 2]])
        }
    }

    func testEveryChangeAndEverySyncIsTriedWithAKillAndAPowerLoss() {
        let found = contents(seeds: 1) { world, writers in
            try await world.atEveryCrashPoint([.serverCrash], outage: .seconds(5)) {
                try await world.sleep(for: .seconds(1))
            }
        }
        // The run without a fault comes first, and each kill precedes its power loss.
        XCTAssertEqual(found.count, 9)
        XCTAssertEqual(stride(from: 1, to: found.count, by: 2).map { found[$0] }, [[1], [1], [1, 2], [1, 2]])
    }

    func testTheRunsOfASweepAreEqualUpToTheirFault() {
        for seed: UInt64 in 1...8 {
            let found = Found()
            let result = runCells(seed: seed) { cluster, _, client in
                cluster.world.allowFiles()
                let writers = cluster.addServers(["W0"]) { node, _, _ in Writer(node: node) }
                try await cluster.world.sleep(for: .seconds(1))
                writers.cutPower(0)
                writers.start(0)
                found.contents += writers.look { $0.found }.map(\.value)
                try await cluster.world.atEveryCrashPoint { await client.store(1) }
            }
            XCTAssertNil(result.failure)
            XCTAssertEqual(Set(found.contents).count, 1)
        }
    }

    func testMisuseNamesItsCauseAndItsRemedy() {
        let cases: [(isAllowed: Bool, text: String, call: @Sendable (NodeFiles) async throws -> Void)] = [
            (false, "node.disk", { _ = $0.list() }),
            (true, "C0 has no file \"log\", so it cannot be read", { _ = $0.read("log") }),
            (true, "cannot be synced", { try await $0.sync("log") }),
            (true, "cannot be renamed", { $0.rename("log", to: "old") }),
            (true, "cannot be removed", { $0.remove("log") }),
            (true, "without a slash", { $0.append([], to: "a/b") }),
            (true, "between 0 and 4 MiB", { $0.truncate("log", to: .max) }),
            (true, "between 0 and 4 MiB", { $0.truncate("log", to: -1) }),
            (true, "more than 1000 files", { for name in 0...1000 { $0.append([], to: "\(name)") } }),
        ]
        for (isAllowed, text, call) in cases {
            let failure = runCells { cluster, _, client in
                if isAllowed { cluster.world.allowFiles() }
                try await client.use(call)
                try await cluster.world.sleep(for: .seconds(1))
            }.failure
            XCTAssertEqual(failure?.kind, .misuse, text)
            XCTAssert(failure?.message.contains(text) == true, failure?.message ?? text)
        }
    }
}
