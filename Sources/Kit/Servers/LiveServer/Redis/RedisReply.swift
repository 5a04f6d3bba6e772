/// An answer in the Redis protocol.
enum RedisReply {
    case status(String)
    /// The text starts with a code, such as `ERR`.
    case error(String)
    case integer(Int)
    case string([UInt8])
    case null
    case emptyArray
    case map(KeyValuePairs<String, RedisReply>)

    static var ok: RedisReply { .status("OK") }

    static func text(_ text: String) -> RedisReply { .string(Array(text.utf8)) }

    /// - Parameter version: 2 or 3.
    func bytes(version: Int) -> [UInt8] {
        switch self {
        case .status(let text): Array("+\(text)\r\n".utf8)
        // Replace control characters, because an error may quote client input that contains a line break.
        case .error(let text): "-\(text)".utf8.map { max($0, 0x20) } + "\r\n".utf8
        case .integer(let number): Array(":\(number)\r\n".utf8)
        case .string(let bytes): Array("$\(bytes.count)\r\n".utf8) + bytes + "\r\n".utf8
        case .null: Array((version == 2 ? "$-1\r\n" : "_\r\n").utf8)
        case .emptyArray: Array("*0\r\n".utf8)
        case .map(let pairs):
            pairs.reduce(Array((version == 2 ? "*\(2 * pairs.count)\r\n" : "%\(pairs.count)\r\n").utf8)) {
                $0 + Self.text($1.key).bytes(version: version) + $1.value.bytes(version: version)
            }
        }
    }
}
