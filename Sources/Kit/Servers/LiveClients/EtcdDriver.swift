import LiveSupport

/// etcd's `Put` and linearizable `Range` over gRPC. All clients share one HTTP/2 connection, as in etcd's own library.
///
/// It implements just enough of HTTP/2 for small requests: it never waits for flow control, and reads no headers.
package final class EtcdDriver: LoadDriver {
    private enum FrameType: Int { case data, headers, reset = 3, settings, ping = 6, goAway, windowUpdate }

    private static let endOfStream: Int = 1
    private static let acknowledgement: Int = 1
    private static let endOfHeaders: Int = 4

    private let connection: ClientConnection
    private var nextStream: Int = 1
    /// The pending calls, by stream ID. A call succeeds if a response message arrives before its trailers.
    private var calls: [Int: (client: Int, hasMessage: Bool)] = [:]

    package init(to address: Address, clients: Int) throws {
        connection = try ClientConnection(to: address, timeout: .seconds(5))
        connection.output.append(Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8))
        send(.settings, [])
        // Open the flow-control window for nearly 2 GB of responses.
        send(.windowUpdate, [0x7F, 0, 0, 0])
    }

    package func start(client: Int, key: String, value: String?) {
        let path = "/etcdserverpb.KV/" + (value == nil ? "Range" : "Put")
        let fields = [
            (":method", "POST"), (":scheme", "http"), (":path", path), (":authority", "etcd"),
            ("content-type", "application/grpc"), ("te", "trailers"),
        ]
        let headers: [UInt8] = fields.flatMap { name, value -> [UInt8] in [0] + Self.counted(name) + Self.counted(value)
        }
        let message: [UInt8] = [0x0A] + Self.counted(key) + (value.map { [0x12] + Self.counted($0) } ?? [])
        var body: [UInt8] = [0]
        body.append(number: message.count, width: 4)
        send(.headers, headers, flags: Self.endOfHeaders, stream: nextStream)
        send(.data, body + message, flags: Self.endOfStream, stream: nextStream)
        calls[nextStream] = (client, false)
        nextStream += 2
    }

    package func finished(by deadline: UInt64) throws -> [Int] {
        try connection.exchange(until: deadline)
        var clients: [Int] = []
        while let (type, flags, stream, payload) = takeFrame() {
            switch FrameType(rawValue: type) {
            case .data: calls[stream]?.hasMessage = true
            case .headers where flags & Self.endOfStream != 0:
                guard let call = calls.removeValue(forKey: stream), call.hasMessage else { throw failed }
                clients.append(call.client)
            case .settings where flags == 0: send(.settings, [], flags: Self.acknowledgement)
            case .ping where flags == 0: send(.ping, payload, flags: Self.acknowledgement)
            case .reset where calls[stream] != nil, .goAway: throw failed
            default: break
            }
        }
        return clients
    }

    private var failed: LiveError { LiveError("etcd refused a request.") }

    /// Length-prefixes a string of under 128 bytes. HPACK and Protocol Buffers both use this encoding.
    private static func counted(_ text: String) -> [UInt8] { [UInt8(text.utf8.count)] + text.utf8 }

    private func send(_ type: FrameType, _ payload: [UInt8], flags: Int = 0, stream: Int = 0) {
        var frame: [UInt8] = []
        for (number, width) in [(payload.count, 3), (type.rawValue, 1), (flags, 1), (stream, 4)] {
            frame.append(number: number, width: width)
        }
        connection.output.append(frame + payload)
    }

    private func takeFrame() -> (type: Int, flags: Int, stream: Int, payload: [UInt8])? {
        var rest = connection.input.bytes
        guard let length = rest.takeNumber(width: 3), let type = rest.takeNumber(width: 1),
            let flags = rest.takeNumber(width: 1), let stream = rest.takeNumber(width: 4),
            let payload = rest.take(length).map(Array.init)
        else { return nil }
        connection.input.removeFirst(9 + length)
        return (type, flags, stream, payload)
    }
}
