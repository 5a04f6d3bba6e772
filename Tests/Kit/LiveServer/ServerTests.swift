import Foundation
import LiveSupport
import XCTest

@testable import LiveServer

final class ServerTests: XCTestCase {
    private func started(_ size: Int, change: (inout ServerSettings) -> Void = { _ in }) throws -> ToyCluster {
        let cluster = try ToyCluster(size: size, change: change)
        for id in 0..<size { try cluster.start(id) }
        return cluster
    }

    // MARK: - Durability

    /// Fails each operation of each disk in turn. A message sent before the sync would reveal a write that is missing
    /// from the sender's disk.
    func testNoMessageIsSentBeforeStateIsSynced() throws {
        for failing in 0..<2 {
            for operations in 0..<6 {
                let cluster = try started(2) { $0.timeout = .milliseconds(300) }
                try cluster.run { try cluster.talk("SET first 0") == ["+OK", "+OK"] }
                cluster.disks[failing].remainingOperations = operations
                let client = try cluster.connect()
                var sent = 0
                try cluster.run {
                    let answers = client.text.split(separator: "\r\n")
                    let durable = try (0..<2).map { Set(try cluster.durableValues(of: $0).keys) }
                    XCTAssert(durable[1].isSubset(of: durable[0]))
                    for index in answers.indices where answers[index] == "+OK" {
                        XCTAssert(durable[1].contains("k\(index)"))
                    }
                    // Give the surviving server time to handle the failed server's last messages.
                    if cluster.processes[failing] == nil { return try finish(cluster, client, failing: failing) }
                    if answers.count == sent {
                        client.send("SET k\(sent) v\n")
                        sent += 1
                    }
                    return false
                }
            }
        }
    }

    private func finish(_ cluster: ToyCluster, _ client: ToyCluster.Client, failing: Int) throws -> Bool {
        for _ in 0..<10 { _ = try cluster.talk("PING", to: 1 - failing) }
        let durable = try (0..<2).map { Set(try cluster.durableValues(of: $0).keys) }
        XCTAssert(durable[1].isSubset(of: durable[0]))
        XCTAssertLessThan(client.text.split(separator: "\r\n").count { $0 == "+OK" }, durable[1].count)
        return true
    }

    func testASingleServerDoesNotAnswerWhenItsSyncFails() throws {
        let cluster = try started(1)
        XCTAssertEqual(try cluster.talk("SET a 0"), ["+OK", "+OK"])
        cluster.disks[0].remainingOperations = 1
        let client = try cluster.connect()
        client.send("SET a 1\n")
        try cluster.run { cluster.processes[0] == nil }
        XCTAssertEqual(client.text, "")
    }

    func testConcurrentWritesShareSyncs() throws {
        let cluster = try started(1)
        let clients = try (0..<20).map { _ in try cluster.connect() }
        for (index, client) in clients.enumerated() { client.send("SET k\(index) v\n") }
        let before = cluster.disks[0].syncs
        try cluster.run { clients.allSatisfy { $0.text == "+OK\r\n" } }
        XCTAssertEqual(try cluster.durableValues(of: 0).count, 20)
        XCTAssertLessThan(cluster.disks[0].syncs - before, 10)
    }

    // MARK: - Peers

    func testACommandTimesOutUntilThePeerIsUp() throws {
        let cluster = try ToyCluster(size: 2) { $0.timeout = .milliseconds(200) }
        try cluster.start(0)
        let answer = try cluster.talk("SET a 1")[0]
        XCTAssert(answer.hasPrefix("-TIMEOUT") && answer.contains("the outcome is unknown"), answer)
        try cluster.start(1)
        try cluster.run { try cluster.talk("SET a 2")[0] == "+OK" }
        XCTAssertEqual(try cluster.durableValues(of: 1), ["a": "2"])
    }

    func testTheDelayAppliesToEachMessage() throws {
        let cluster = try started(2) { $0.delay = .milliseconds(30) }
        _ = try cluster.talk("SET a 1")
        let earliest = uptime(after: .milliseconds(120))
        XCTAssertEqual(try cluster.talk("SET a 2"), ["+OK", "+OK"])
        XCTAssertGreaterThanOrEqual(uptime(), earliest)
    }

    func testPrivateRPCTypeNamesContainNoMemoryAddress() {
        XCTAssertEqual(ToyCluster.method, "LiveServerTests.ToyCluster.Command")
    }

    func testMalformedPeerInputClosesOnlyItsConnection() throws {
        let cluster = try ToyCluster(size: 2)
        try cluster.start(0)
        let request = Frame.request(id: 1, method: ToyCluster.method, arguments: [0xFF, 0xFF]).bytes
        let inputs: [(isAuthenticated: Bool, bytes: [UInt8])] = [
            (false, request), (false, [0, 1, 0, 0]), (true, request), (true, [0x7F, 0, 0, 0]), (true, [0, 0, 0, 1, 9]),
        ]
        for (isAuthenticated, bytes) in inputs {
            let peer = try cluster.connect()
            var handshake = Handshake(cluster.settings[1], calling: 0)
            if isAuthenticated { peer.send(bytes: Frame.handshake(handshake.hello).bytes) }
            try cluster.run {
                if case .handshake(let message) = try peer.takeFrame(), let answer = try handshake.receive(message) {
                    peer.send(bytes: Frame.handshake(answer).bytes)
                }
                return handshake.isDone == isAuthenticated
            }
            peer.send(bytes: bytes)
            try cluster.run { peer.isClosed }
            XCTAssertEqual(try cluster.talk("GET a"), ["$-1", "+OK"])
        }
    }

    // MARK: - Redis clients

    func testAPipelineKeepsItsOrder() throws {
        XCTAssertEqual(
            try started(2).talk("GET a\nset a 1\nAPPEND a 2\nPING\nGET a\nECHO x").joined(separator: " "),
            "$-1 +OK +OK +PONG $2 12 $1 x +OK")
    }

    func testHelloAndClientCommandsSetClientName() throws {
        let answers = try started(1).talk(
            "AUTH default x\nHELLO 3 SETNAME a AUTH default x\nCLIENT GETNAME\nclient setname b\nCLIENT GETNAME\nGET k")
        XCTAssertEqual(
            answers.filter { !$0.hasPrefix("$") }.joined(separator: " "),
            "+OK %7 server quorum version 6.0.0 proto :3 id :1 mode standalone role master modules *0 a +OK b _ +OK")
    }

    func testAppendCanAnswerWithTheLengthInBytes() throws {
        let cluster = try started(1) { $0.answersAppendWithLength = true }
        XCTAssertEqual(try cluster.talk("SET a 1\nAPPEND a \u{E9}"), ["+OK", ":3", "+OK"])
    }

    func testTheBodyOfAnHTTPRequestIsNotExecuted() throws {
        let cluster = try started(1)
        for request in ["POST / HTTP/1.1", "PUT / HTTP/1.1\r\nHost: localhost"] {
            XCTAssertEqual(
                try cluster.talk("\(request)\r\n\r\nSET a 1").last, "-ERR Protocol error: this is not an HTTP server")
        }
        XCTAssertEqual(try cluster.talk("GET a"), ["$-1", "+OK"])
    }

    func testInfoReportsRaftStatusAndStateSizes() throws {
        let fields = ["role:toy", "term:2", "commit_index:3", "raft_state_bytes:6", "snapshot_bytes:0"]
        XCTAssertEqual(Set(fields).subtracting(try started(1).talk("SET a 1\nINFO")), [])
    }

    func testUnsupportedCommandsFailWithoutEffect() throws {
        let commands = [
            "DEL a", "SET a 1 NX", "GET", "SELECT 1", "AUTH x", "AUTH other x", "HELLO 4", "HELLO 3 SETNAME",
            "CLIENT SETNAME 'a b'", "CLIENT KILL", "MULTI", "SET a 1", "EXEC",
        ]
        let answers = try started(1).talk(commands.joined(separator: "\n") + "\nGET a")
        XCTAssertEqual(answers.map { $0.hasPrefix("-") ? "-" : $0 }, commands.map { _ in "-" } + ["$-1", "+OK"])
    }

    func testAPasswordIsRequired() throws {
        let cluster = try started(1) { $0.password = Array("right".utf8) }
        let answers = try cluster.talk("SET a 1\nINFO\nHELLO 3\nAUTH wrong\nAUTH other right\nGET a\nAUTH right\nGET a")
        XCTAssertEqual(
            answers.map { $0.prefix { $0 != " " } },
            ["-NOAUTH", "-NOAUTH", "-NOAUTH", "-WRONGPASS", "-WRONGPASS", "-NOAUTH", "+OK", "$-1", "+OK"])
        XCTAssertEqual(try cluster.talk("HELLO 3 AUTH default right\nGET a").suffix(2), ["_", "+OK"])
    }

    func testMalformedInputClosesOnlyItsConnection() throws {
        let cluster = try started(1)
        let other = try cluster.connect()
        XCTAssertEqual(
            try cluster.talk("PING\n*x\r\nSET a 1"), ["+PONG", "-ERR Protocol error: expected '*' and a length"])
        other.send("GET a\n")
        try cluster.run { other.text == "$-1\r\n" }
    }

    func testAClientThatDoesNotReadIsDisconnected() throws {
        let cluster = try started(1)
        let client = try cluster.connect()
        client.isReading = false
        let size = Limits.argumentSize
        let command = Array("*2\r\n$4\r\nECHO\r\n$\(size)\r\n\(String(repeating: "x", count: size))\r\n".utf8)
        for _ in 0..<256 { client.send(bytes: command) }
        try cluster.run { client.isClosed }
        XCTAssertEqual(try cluster.talk("PING"), ["+PONG", "+OK"])
    }

    func testTooManyClientsDoNotLockOutPeers() throws {
        var limit = rlimit()
        getrlimit(Int32(RLIMIT_NOFILE.rawValue), &limit)
        limit.rlim_cur = max(limit.rlim_cur, min(limit.rlim_max, 4096))
        setrlimit(Int32(RLIMIT_NOFILE.rawValue), &limit)
        try XCTSkipIf(limit.rlim_cur < 2048, "this needs 2,048 file descriptors")
        let cluster = try ToyCluster(size: 2)
        try cluster.start(0)
        let clients = try (0..<Limits.clients).map { _ in try cluster.connect() }
        for client in clients { client.send("PING\n") }
        try cluster.run { clients.allSatisfy { $0.text == "+PONG\r\n" } }
        XCTAssertEqual(try cluster.talk("PING"), ["-ERR max number of clients reached (512)"])
        try cluster.start(1)
        XCTAssertEqual(try cluster.talk("SET a 1", to: 1), ["+OK", "+OK"])
        clients[0].send("QUIT\n")
        try cluster.run { clients[0].isClosed }
        XCTAssertEqual(try cluster.talk("GET a"), ["$1", "1", "+OK"])
    }
}
