import LiveSupport

/// Sends a benchmark's requests to a store. Each client has at most one outstanding request.
package protocol LoadDriver: AnyObject {
    init(to address: Address, clients: Int) throws
    /// - Parameter value: nil to read the key.
    func start(client: Int, key: String, value: String?)
    /// Waits for answers.
    /// - Returns: the clients that have received an answer.
    /// - Throws: if a request fails, or the deadline passes.
    func finished(by deadline: UInt64) throws -> [Int]
}

/// A closed-loop load: each client sends its next request as soon as the last one is answered.
package struct ClientLoop {
    package struct Result {
        package let seconds: Double
        /// In nanoseconds, sorted.
        let latencies: [UInt64]

        package var count: Int { latencies.count }
        package var rate: Double { Double(count) / seconds }

        package func milliseconds(percentile: Int) -> Double {
            latencies.isEmpty ? 0 : Double(latencies[(count - 1) * percentile / 100]) / 1e6
        }
    }

    private static let value: String = String(repeating: "v", count: 100)

    package let clients: Int
    package let keys: Int
    package let readPercent: Int
    /// Whether keys are used sequentially, to fill a store, instead of at random.
    package var isSequential: Bool = false
    /// How long to wait for the next answer.
    package var patience: Duration = .seconds(20)

    package init(clients: Int, keys: Int, readPercent: Int = 0) {
        self.clients = clients
        self.keys = keys
        self.readPercent = readPercent
    }

    /// Issues requests until the count or the duration is reached.
    package func run(
        _ type: any LoadDriver.Type, at address: Address, requests: Int = .max, for duration: Duration = .seconds(3600)
    ) throws -> Result {
        let driver = try type.init(to: address, clients: clients)
        let begin = uptime()
        let end = uptime(after: duration)
        var starts = [UInt64](repeating: 0, count: clients)
        var latencies = [UInt64]()
        var free = Array(0..<clients)
        var started = 0
        while true {
            for client in free where started < requests && uptime() < end {
                // Reads are spread evenly, so that even a short run has the exact mix.
                let isRead = (started + 1) * readPercent / 100 > started * readPercent / 100
                let key = isSequential ? started % keys : Int.random(in: 0..<keys)
                starts[client] = uptime()
                driver.start(client: client, key: "key:\(key)", value: isRead ? nil : Self.value)
                started += 1
            }
            guard latencies.count < started else { break }
            free = try driver.finished(by: uptime(after: patience))
            let now = uptime()
            latencies += free.map { now - starts[$0] }
        }
        return Result(seconds: Double(uptime() - begin) / 1e9, latencies: latencies.sorted())
    }
}
