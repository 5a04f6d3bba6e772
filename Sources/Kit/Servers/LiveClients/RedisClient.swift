import LiveSupport

/// A client for the part of the Redis protocol that `labs serve` speaks.
package final class RedisClient {
    package enum Answer: Equatable {
        /// A status, a number or a string; empty for nil.
        case text(String)
        case error(String)
    }

    let connection: ClientConnection
    private let timeout: Duration

    /// - Parameter timeout: for connecting, and for each command.
    package init(to address: Address, timeout: Duration) throws {
        connection = try ClientConnection(to: address, timeout: timeout)
        self.timeout = timeout
    }

    /// - Throws: if no answer comes. The client must not be used after that.
    package func ask(_ words: String...) throws -> Answer {
        send(words)
        let deadline = uptime(after: timeout)
        while true {
            if let answer = try takeAnswer() { return answer }
            try connection.exchange(until: deadline)
        }
    }

    /// The fields of `INFO`.
    package func info() throws -> [String: String] {
        guard case .text(let text) = try ask("INFO") else { return [:] }
        let pairs = text.split(whereSeparator: \.isNewline).map { $0.split(separator: ":") }.filter { $0.count == 2 }
        return Dictionary(pairs.map { (String($0[0]), String($0[1])) }) { $1 }
    }

    func send(_ words: [String]) {
        var bytes = Array("*\(words.count)\r\n".utf8)
        for word in words { bytes += "$\(word.utf8.count)\r\n\(word)\r\n".utf8 }
        connection.output.append(bytes)
    }

    /// - Returns: nil if the answer has not arrived in full.
    func takeAnswer() throws -> Answer? {
        guard let (answer, size) = try Self.parse(connection.input.bytes) else { return nil }
        connection.input.removeFirst(size)
        return answer
    }

    private static func parse(_ bytes: ArraySlice<UInt8>) throws -> (Answer, size: Int)? {
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n")) else { return nil }
        let line = String(decoding: bytes[..<end].dropFirst().dropLast(), as: UTF8.self)
        var rest = bytes[(end + 1)...]
        let answer: Answer
        switch (Unicode.Scalar(bytes[bytes.startIndex]), Int32(line)) {
        case ("+", _), (":", _): answer = .text(line)
        case ("-", _): answer = .error(line)
        case ("$", -1): answer = .text("")
        case ("$", let length?) where length >= 0:
            guard let value = rest.take(Int(length) + 2) else { return nil }
            answer = .text(String(decoding: value.dropLast(2), as: UTF8.self))
        default: throw LiveError("a server's reply does not follow the Redis protocol.")
        }
        return (answer, bytes.count - rest.count)
    }
}
