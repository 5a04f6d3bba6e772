import Glibc
import LiveSupport

/// The Redis commands that do not depend on a connection's state.
final class RedisStore {
    private static let usages: [String: String] = [
        "GET": "GET key", "SET": "SET key value, without options", "APPEND": "APPEND key value",
        "PING": "PING [message]", "ECHO": "ECHO message", "SELECT": "SELECT 0; there is only one database",
    ]

    private let settings: ServerSettings
    private let clerks: ClerkPool
    private let disk: GroupCommit
    private let status: () -> Service.Status
    private var lastClientID: Int = 0

    init(settings: ServerSettings, clerks: ClerkPool, disk: GroupCommit, status: @escaping () -> Service.Status) {
        self.settings = settings
        self.clerks = clerks
        self.disk = disk
        self.status = status
    }

    var needsPassword: Bool { settings.password != nil }

    func accepts(_ password: [UInt8]) -> Bool { settings.password.map { SHA256.areEqual($0, password) } ?? false }

    func newClientID() -> Int {
        lastClientID += 1
        return lastClientID
    }

    /// - Parameter reply: called once, now or later.
    func execute(_ name: String, _ arguments: [[UInt8]], reply: @escaping (RedisReply) -> Void) {
        switch (name, arguments.count) {
        case ("GET", 1):
            let key = String(latin1: arguments[0])
            clerks.run(reply: reply) { clerk in
                let value = try await clerk.get(key)
                return value.isEmpty ? .null : .string(value.latin1)
            }
        case ("SET", 2), ("APPEND", 2):
            let key = String(latin1: arguments[0])
            let value = String(latin1: arguments[1])
            let needsLength = name == "APPEND" && settings.answersAppendWithLength
            clerks.run(reply: reply) { clerk in
                try await (name == "SET" ? clerk.put : clerk.append)(key, value)
                return needsLength ? .integer(try await clerk.get(key).latin1.count) : .ok
            }
        case ("PING", 0): reply(.status("PONG"))
        case ("PING", 1), ("ECHO", 1): reply(.string(arguments[0]))
        case ("SELECT", 1) where arguments[0].elementsEqual("0".utf8): reply(.ok)
        case ("INFO", _):
            let info = info
            disk.whenDurable { reply(.text(info)) }
        default:
            let problem = Self.usages[name].map { "usage: \($0)" }
            reply(.error("ERR " + (problem ?? "unknown command '\(name)'; use GET, SET, APPEND, PING or INFO")))
        }
    }

    private var info: String {
        let status = status()
        return [
            "# Server", "lab:\(settings.lab)", "server_id:\(settings.id)", "process_id:\(getpid())", "",
            "# Replication", "role:\(status.role)", "term:\(status.term)", "commit_index:\(status.commitIndex)", "",
            "# Persistence", "raft_state_bytes:\(disk.savedSizes[0])", "snapshot_bytes:\(disk.savedSizes[1])", "",
        ].joined(separator: "\r\n")
    }
}
