import ProtocolTesting
import XCTest

@testable import Harness
@testable import HarnessCore

final class OwnProtocolTests: XCTestCase {
    private final class Bystander: NetworkObserver, MessageInterceptor {
        var messages = 0
        func messageDidLeave(_ machine: Int, _ message: LeavingMessage) { messages += 1 }
        func requestDidArrive(at machine: Int, _ method: any LabRPC.Method.Type, arguments: [UInt8]) -> Int { -1 }
        func handlerWillBegin(at machine: Int, from caller: Int, _ method: any LabRPC.Method.Type, arguments: [UInt8]) {
        }
        func replyDidArrive(at machine: Int, from server: Int, _ reply: [UInt8], stamp: Int, asked: VirtualTime) {}
        func fate(of message: Message) -> MessageFate { .delivered }
        func messageDidArrive(_ message: Message) {}
    }

    func testAnInvariantSeesEachStepOfTheRunningServers() {
        let result = runCells { cluster, servers, client in
            await client.store(9, at: 1)
            servers.crash(1)
            cluster.addInvariant("tooLarge") {
                servers.look { $0.value ?? 0 }.first { $0.value > 5 }.map { "S\($0.server) has \($0.value)." }
            }
            for value in [5, 6, 0] { await client.store(value) }
        }
        XCTAssertEqual(result.failure?.message, "S0 has 6.")
        XCTAssertEqual(result.failure?.severity, .safety)
    }

    func testAHistoryIsDatedAtItsWrongRead() {
        for saves in [true, false] {
            let result = runCells(saves: saves) { cluster, servers, client in
                let history = cluster.addHistory(of: CompareAndSetRegister())
                await history.record(.write(1), by: client) { await client.store(1).map { _ in .done } }
                servers.crash(0)
                servers.start(0)
                await history.record(.read, by: client) { await client.store(nil).map { .value($0.value) } }
                try await cluster.world.sleep(for: .seconds(10))
            }
            XCTAssertEqual(result.failure?.kind, saves ? nil : .notLinearizable)
            XCTAssertLessThan(result.failure?.lastEvent?.seconds ?? (saves ? 0 : 10), 1)
        }
    }

    func testAnOperationWithoutAReplyMayOrMayNotTakeEffect() {
        for lost in [MessageMatch.requests(from: [2], to: [0]), .replies(from: [0], to: [2])] {
            let result = runCells { cluster, _, client in
                let history = cluster.addHistory(of: CompareAndSetRegister())
                let rule = cluster.world.messages.drop(lost)
                await history.record(.write(1), by: client) { await client.store(1).map { _ in .done } }
                rule.end()
                await history.record(.read, by: client) { await client.store(nil).map { .value($0.value) } }
            }
            XCTAssertNil(result.failure)
        }
    }

    func testPartitionsCutServersAndClientsUntilTheyHeal() {
        let result = runCells { cluster, _, client in
            func reached() async -> [Bool] {
                [await client.store(nil, at: 0) != nil, await client.store(nil, at: 1) != nil]
            }
            var seen: [[Bool]] = []
            cluster.partition([["S0"], ["S1", "C0"]])
            seen.append(await reached())
            cluster.isolate("S1")
            seen.append(await reached())
            cluster.heal()
            seen.append(await reached())
            XCTAssertEqual(seen, [[false, true], [false, false], [true, true]])
            cluster.isolate("S7")
            try await cluster.world.sleep(for: .seconds(1))
        }
        XCTAssertEqual(result.failure?.message.contains("no machine is called 'S7'. They are S0, S1, C0."), true)
    }

    func testASearchEndsWithTheCheckOfProgress() {
        let result = runCells { cluster, servers, _ in
            try await cluster.search(servers, client: CellClient.init, write: { await $0.store(1) }) { client in
                XCTAssertEqual(servers.runningServers, [0, 1])
                while true { try await client.node.clock.sleep(for: .seconds(1)) }
            }
        }
        XCTAssertEqual(result.failure?.kind, .notRecovered)
    }

    func testASearchKeepsToItsLimitOnClients() {
        for (limit, expected) in [(nil, 5), (2, 2)] {
            nonisolated(unsafe) var (running, most) = (0, 0)
            let result = runCells { cluster, servers, _ in
                running = 0
                func work(_ client: CellClient) async throws {
                    running += 1
                    most = max(most, running)
                    try await cluster.world.sleep(for: .milliseconds(300))
                    running -= 1
                }
                try await cluster.search(
                    servers, client: CellClient.init, clients: limit, steps: 5000, write: work, progress: work)
            }
            XCTAssertNil(result.failure)
            XCTAssertEqual(most, expected)
        }
    }

    func testAViolationIsAboutTheServersThatItsSentenceNames() {
        let result = runCells { cluster, _, client in
            cluster.addServers(["S1.1", "S1.10", "node one"]) { node, _, _ in Cell(node: node) }
            cluster.addInvariant("named") { "S1.10 disagrees with node one." }
            await client.store(1)
        }
        XCTAssertEqual(result.failure?.nodes.dropFirst().map(result.evidence.name), ["S1.10", "node one"])
    }

    func testAnOpenCallLosesItsMissingResultButKeepsAnArrowInItsValue() {
        struct Verbatim: Model {
            let initialState = 0
            func step(_ state: Int, _ input: String, _ output: Int?) -> Int? { state }
            func describe(_ input: String, _ output: Int?) -> String { input }
        }
        for call in ["read", #"put(x, "a → b")"#] {
            for ending in ["", " → ?", " → no reply", " → (open)"] {
                let result = runCells { cluster, servers, client in
                    let history = cluster.addHistory(of: Verbatim())
                    try await cluster.search(
                        servers, client: CellClient.init, write: { _ in },
                        progress: { _ in
                            try await history.record(call + ending, by: client) {
                                try await cluster.world.sleep(for: .seconds(60))
                                return 0
                            }
                        })
                }
                XCTAssertEqual(result.failure?.message.contains("its \(call) since"), true, call + ending)
            }
        }
    }

    func testEachRunCountsForTheMarksThatItReaches() {
        nonisolated(unsafe) var runs = 0
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(1)) { cluster in
            runs += 1
            cluster.world.mark("often").reach(if: runs != 2)
            cluster.world.mark("late").reach(if: runs == 4)
        }
        let result = Series(retries: true) { _ in scenario }.run(seed: 1)
        XCTAssertEqual(result.verdict.coverage.runs, 4)
        XCTAssertEqual(result.verdict.coverage.reached, ["often": 3, "late": 1])
    }

    func testASecondPartitionSaysWhatIsStillCut() {
        nonisolated(unsafe) var texts: [String] = []
        _ = runCells { cluster, _, _ in
            cluster.partition([["S0"], ["S1", "C0"]])
            cluster.partition([["S0", "S1"], ["C0"]])
            texts = cluster.world.simulator.trace.events.compactMap(\.text).filter { $0.hasPrefix("partition") }
        }
        XCTAssertEqual(
            texts, ["partition S0 | S1, C0", "partition S0, S1 | C0, but these links are still cut: S0 and S1"])
    }

    func testATestsOwnHooksDisableNoFault() {
        let result = runCells { cluster, servers, client in
            let bystander = Bystander()
            let rule = cluster.world.messages.drop(.requests(from: [2], to: [1]))
            cluster.world.network.observer = bystander
            cluster.world.network.interceptor = bystander
            cluster.world.nemesis.crashAfterReply = 1
            cluster.world.nemesis.longestOutage = .seconds(100)
            await client.store(1, at: 1)
            await client.store(1)
            XCTAssertEqual([rule.count, bystander.messages], [1, 3])
            XCTAssertEqual(servers.runningServers, [1])
        }
        XCTAssertNil(result.failure)
    }

    func testEndingAllRulesKeepsTheCrashPoints() {
        let result = runCells { cluster, _, client in
            try await cluster.world.atEveryCrashPoint([.loss]) {
                cluster.world.messages.endAll()
                if await client.store(1) == nil { throw LabFailure(.notDurable, message: "lost") }
            }
        }
        XCTAssertEqual(result.failure?.message, "lost")
    }
}
