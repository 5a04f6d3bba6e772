import Wire

@testable import RunRecord

/// A small run, in which S0 is elected, a request is lost and repeated, and S1 crashes.
/// - Parameter since: the time at which the problem began, if that was long before it was detected.
func sampleRecord(verdict: Bool = true, since: Int? = nil) -> [UInt8] {
    let lines = RecordWriter()
    lines.line(.run, at: 0, on: nil) {
        $0.append("version", .number(1))
        $0.append("test", .text("Lab2ATests.ElectionTests/testReElection"))
        $0.append("seed", .text("0x2a"))
    }
    for server in ["S0", "S1"] {
        lines.line(.machine, at: 0, on: server) { $0.append("server", .flag(true)) }
        lines.line(.machine, at: 0, on: server) { $0.append("group", .text("S")) }
        lines.line(.start, at: 0, on: server)
    }
    lines.state(1_000_000, "S0", [("role", .text("candidate")), ("term", .number(1)), ("votedFor", .text("S0"))])
    lines.send(1_000_000, 1, "S0", "S1", "RequestVote", ["term": 1])
    lines.line(.receive, at: 2_000_000, on: "S1") { $0.append("id", .number(1)) }
    lines.line(.receive, at: 2_500_000, on: "S1") { $0.append("id", .number(1)) }
    lines.state(2_500_000, "S1", [("role", .text("follower")), ("term", .number(1)), ("votedFor", .text("S0"))])
    lines.send(2_500_000, 2, "S1", "S0", "RequestVote", ["term": 1], answers: 1)
    lines.line(.receive, at: 3_000_000, on: "S0") { $0.append("id", .number(2)) }
    let log = RecordValue.fields([("from", .number(1)), ("terms", .list([.number(1)]))])
    lines.state(3_000_000, "S0", [("role", .text("leader")), ("log", log)])
    lines.send(3_000_000, 3, "S0", "S1", "AppendEntries", ["term": 1, "prevLogIndex": 0])
    lines.line(.crash, at: 3_200_000, on: "S1")
    lines.line(.lost, at: 9_000_000, on: "S1") {
        $0.append("id", .number(3))
        $0.append("why", .text("unreachable"))
    }
    lines.line(.note, at: 9_000_000, on: "S0") { $0.append("text", .text("</script> \"quoted\"\n")) }
    if verdict {
        lines.line(.verdict, at: 10_000_000, on: nil) {
            $0.append("passed", .flag(false))
            $0.append(
                "failure",
                .fields([
                    ("kind", .text("noLeader")), ("t", .number(9_000_000)), ("since", .optional(since)),
                    ("on", .list([.text("S0")])),
                ]))
        }
    }
    return lines.bytes
}

/// A run with two groups of two servers, of which one gives a shard to the other.
func sampleOfGroups() -> [UInt8] {
    let lines = RecordWriter()
    lines.line(.run, at: 0, on: nil) { $0.append("version", .number(1)) }
    for group in ["S100", "S101"] {
        for server in ["\(group).0", "\(group).1"] {
            lines.line(.machine, at: 0, on: server) { $0.append("server", .flag(true)) }
            lines.line(.machine, at: 0, on: server) { $0.append("group", .text(group)) }
            lines.line(.start, at: 0, on: server)
        }
    }
    func serves(_ server: String, _ configuration: Int, _ shards: [Int], at time: UInt64) {
        lines.state(
            time, server,
            [("configuration", .number(configuration)), ("serves", .list(shards.map(RecordValue.number)))])
    }
    serves("S100.0", 1, [0, 1], at: 1_000_000)
    serves("S100.0", 2, [0], at: 2_000_000)
    serves("S101.1", 2, [1], at: 4_000_000)
    return lines.bytes
}

/// A run in which S0 has three entries, and gets a snapshot up to the sixth and another entry.
func sampleOfSnapshot() -> [UInt8] {
    let lines = RecordWriter()
    lines.line(.run, at: 0, on: nil) { $0.append("version", .number(1)) }
    lines.line(.machine, at: 0, on: "S0") { $0.append("server", .flag(true)) }
    lines.line(.start, at: 0, on: "S0")
    func log(from index: Int, _ terms: [Int]) -> RecordValue {
        .fields([("from", .number(index)), ("terms", .list(terms.map(RecordValue.number)))])
    }
    lines.state(
        1_000_000, "S0", [("term", .number(2)), ("log", log(from: 1, [1, 1, 1])), ("snapshotIndex", .number(0))])
    lines.state(2_000_000, "S0", [("log", log(from: 4, [0, 0, 2])), ("snapshotIndex", .number(6))])
    lines.state(3_000_000, "S0", [("log", log(from: 7, [2]))])
    return lines.bytes
}

/// A run in which C0 reads from S0, the test hands S0 a command, and C0 writes and reads again.
func sampleOfClients() -> [UInt8] {
    let lines = RecordWriter()
    lines.line(.run, at: 0, on: nil) { $0.append("version", .number(1)) }
    lines.line(.machine, at: 0, on: "S0") { $0.append("server", .flag(true)) }
    lines.line(.start, at: 0, on: "S0")
    func call(_ time: UInt64, _ client: String, _ id: Int, _ operation: String, at server: String? = nil) {
        lines.line(.call, at: time, on: client) { line in
            line.append("id", .number(id))
            line.append("op", .text(operation))
            line.append("key", .text("x"))
            if let server { line.append("at", .text(server)) }
        }
    }
    func answer(_ time: UInt64, _ client: String, _ id: Int, _ output: String) {
        lines.line(.answer, at: time, on: client) { line in
            line.append("id", .number(id))
            line.append("output", .text(output))
        }
    }
    call(1_000_000, "C0", 1, "get")
    lines.send(1_000_000, 1, "C0", "S0", "Get", [:])
    lines.line(.receive, at: 2_000_000, on: "S0") { $0.append("id", .number(1)) }
    lines.send(2_000_000, 2, "S0", "C0", "Get", [:], answers: 1)
    lines.line(.receive, at: 3_000_000, on: "C0") { $0.append("id", .number(2)) }
    answer(3_000_000, "C0", 1, "1")
    lines.state(4_000_000, "S0", [("role", .text("leader"))])
    call(5_000_000, "the test", 2, "start", at: "S0")
    answer(5_000_000, "the test", 2, "index 1, term 1")
    call(6_000_000, "C0", 4, "put")
    answer(7_000_000, "C0", 4, "")
    call(8_000_000, "C0", 3, "get")
    return lines.bytes
}

extension RecordWriter {
    fileprivate func state(_ time: UInt64, _ machine: String, _ state: [(String, RecordValue)]) {
        line(.state, at: time, on: machine) { $0.append("state", .fields(state)) }
    }

    fileprivate func send(
        _ time: UInt64, _ id: Int, _ from: String, _ to: String, _ rpc: String, _ body: [String: Int],
        answers: Int? = nil
    ) {
        line(.send, at: time, on: from) { line in
            line.append("id", .number(id))
            line.append("to", .text(to))
            line.append("rpc", .text(rpc))
            if let answers { line.append("answers", .number(answers)) }
            line.append("body", wire: try! WireEncoder().encode(body))
        }
    }
}
