import LiveSupport

/// Input that breaks a protocol. It closes its connection and nothing else.
struct ProtocolError: Error, Equatable {
    let reason: String

    init(_ reason: String) {
        self.reason = reason
    }
}

/// One message between servers: four bytes of length, one of kind, and a body.
enum Frame: Equatable {
    /// A step of the `Handshake`.
    case handshake([UInt8])
    case refusal(String)
    case request(id: Int, method: String, arguments: [UInt8])
    /// The result is nil if the handler stayed silent.
    case reply(id: Int, result: [UInt8]?)

    private static let idWidth: Int = 7

    var bytes: [UInt8] { parts.head + parts.tail }

    /// The bytes in two parts, so that a large tail need not be copied.
    var parts: (head: [UInt8], tail: [UInt8]) {
        var head: [UInt8]
        let tail: [UInt8]
        switch self {
        case .handshake(let body):
            head = [1]
            tail = body
        case .refusal(let reason):
            head = [2]
            tail = Array(reason.utf8)
        case .request(let id, let method, let arguments):
            head = [3]
            tail = arguments
            head.append(number: id, width: Self.idWidth)
            head.append(number: method.utf8.count, width: 2)
            head += method.utf8
        case .reply(let id, let result):
            head = [result == nil ? 5 : 4]
            tail = result ?? []
            head.append(number: id, width: Self.idWidth)
        }
        var length: [UInt8] = []
        length.append(number: head.count + tail.count, width: 4)
        return (length + head, tail)
    }

    /// Removes the first frame from the input.
    /// - Returns: nil if it has not arrived in full.
    static func take(from input: inout ByteQueue, limit: Int) throws(ProtocolError) -> Frame? {
        guard let (frame, size) = try parse(input.bytes, limit: limit) else { return nil }
        input.removeFirst(size)
        return frame
    }

    private static func parse(_ bytes: ArraySlice<UInt8>, limit: Int) throws(ProtocolError) -> (Frame, Int)? {
        var rest = bytes
        guard let length = rest.takeNumber(width: 4) else { return nil }
        guard length <= limit else { throw ProtocolError("a frame of \(length) bytes exceeds the limit of \(limit)") }
        guard let body = rest.take(length) else { return nil }
        guard let frame = Frame(body: body) else { throw ProtocolError("a frame is malformed") }
        return (frame, 4 + length)
    }

    private init?(body: ArraySlice<UInt8>) {
        var body = body
        switch body.popFirst() {
        case 1: self = .handshake(Array(body))
        case 2: self = .refusal(String(decoding: body.filter { (0x20..<0x7F).contains($0) }, as: UTF8.self))
        case 3:
            guard let id = body.takeNumber(width: Self.idWidth), let length = body.takeNumber(width: 2),
                let name = body.take(length), let method = String(validating: name, as: UTF8.self)
            else { return nil }
            self = .request(id: id, method: method, arguments: Array(body))
        case 4:
            guard let id = body.takeNumber(width: Self.idWidth) else { return nil }
            self = .reply(id: id, result: Array(body))
        case 5:
            guard let id = body.takeNumber(width: Self.idWidth), body.isEmpty else { return nil }
            self = .reply(id: id, result: nil)
        default: return nil
        }
    }
}
