import Foundation
import LiveClients
import LiveSupport

/// A client of `labs serve --check`. It records its operations as the JSON lines that `labs check` reads.
final class CheckClient {
    private let addresses: [Address]
    private let timeout: Duration
    private let origin: UInt64
    private let step: Int
    /// The client's ID in the history. It changes after a write with an unknown outcome.
    private var number: Int
    private var connection: RedisClient?
    private var writes: Int = 0
    private(set) var lines: [String] = []
    private(set) var acknowledgedWrites: Int = 0
    private(set) var unknownWrites: Int = 0

    /// - Parameter origin: the `uptime()` at which the history starts.
    init(number: Int, of count: Int, addresses: [Address], timeout: Duration, origin: UInt64) {
        self.number = number
        step = count
        self.addresses = addresses
        self.timeout = timeout
        self.origin = origin
    }

    /// The keys in use so far. Two are added each second, which keeps values short and lets old keys reveal data loss.
    var keys: Range<Int> { 0..<4 + 2 * Int((uptime() - origin) / 1_000_000_000) }

    func performRandomOperation() {
        let key = keys.suffix(4).randomElement() ?? 0
        switch Int.random(in: 0..<100) {
        case ..<2: write("SET", as: "put", key: key)
        case ..<50: write("APPEND", as: "append", key: key)
        case ..<90: read(key: key)
        default: read(key: .random(in: keys))
        }
        if Int.random(in: 0..<50) == 0 { connection = nil }
    }

    /// A read without a reply carries no information, and is not recorded.
    /// - Returns: whether it was answered.
    @discardableResult
    func read(key: Int) -> Bool {
        guard let client = connect() else { return false }
        let call = now
        guard case .text(let value) = try? client.ask("GET", "k\(key)") else {
            connection = nil
            return false
        }
        record("get", key: key, fields: #""output":"\#(Self.escaped(value))","call":\#(call),"end":\#(now)"#)
        return true
    }

    private func write(_ command: String, as operation: String, key: Int) {
        guard let client = connect() else { return }
        writes += 1
        let value = "(\(number).\(writes))"
        let fields = #""value":"\#(value)","call":\#(now)"#
        if case .text = try? client.ask(command, "k\(key)", value) {
            record(operation, key: key, fields: fields + #","end":\#(now)"#)
            acknowledgedWrites += 1
        } else {
            record(operation, key: key, fields: fields)
            unknownWrites += 1
            number += step
            connection = nil
        }
    }

    private func connect() -> RedisClient? {
        connection = connection ?? addresses.randomElement().flatMap { try? RedisClient(to: $0, timeout: timeout) }
        return connection
    }

    /// In microseconds.
    private var now: UInt64 { (uptime() - origin) / 1000 }

    private func record(_ operation: String, key: Int, fields: String) {
        lines.append(#"{"client":\#(number),"op":"\#(operation)","key":"k\#(key)",\#(fields)}"#)
    }

    /// Escapes a value for JSON. Only an incorrect reply can contain characters that need escaping.
    private static func escaped(_ value: String) -> String {
        var value = value
        let isPlain = value.withUTF8 { bytes in
            bytes.withMemoryRebound(to: CChar.self) { strspn(Array($0) + [0], "().0123456789") == $0.count }
        }
        return isPlain ? value : value.utf16.map { String(format: "\\u%04x", $0) }.joined()
    }
}
