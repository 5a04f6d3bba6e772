import LiveSupport

/// `GET` and `SET`, with a connection for each client.
package final class RedisDriver: LoadDriver {
    private let clients: [RedisClient]

    package init(to address: Address, clients: Int) throws {
        self.clients = try (0..<clients).map { _ in try RedisClient(to: address, timeout: .seconds(5)) }
    }

    package func start(client: Int, key: String, value: String?) {
        clients[client].send(value.map { ["SET", key, $0] } ?? ["GET", key])
    }

    package func finished(by deadline: UInt64) throws -> [Int] {
        try ClientConnection.exchange(on: clients.map { $0.connection }, until: deadline).filter { client in
            let answer = try clients[client].takeAnswer()
            if case .error(let text) = answer { throw LiveError("a request failed: \(text)") }
            return answer != nil
        }
    }
}
