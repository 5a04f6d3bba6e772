import Harness
import LabKit
import Simulation

// Randomized scenarios.

extension ReadCluster {
    /// Runs clients on three keys while servers crash, are partitioned and are slow. The history must be linearizable.
    /// - Parameters:
    ///   - modes: the read modes, with two clients for each.
    ///   - duration: how long the clients run.
    ///   - isTimeWrong: whether to add clock drift up to `clockError`, pauses and leadership transfers.
    public func useAtRandom(modes: [ReadMode], for duration: Duration, isTimeWrong: Bool = false) async throws {
        try await makeClient().put("0", "begin")
        let end = world.now + duration
        let clients = (modes + modes).map { makeClient($0) }
        async let work: Void = each(clients) { try await self.use($0, until: end) }
        async let faults: Void = disturbTime(until: isTimeWrong ? end : .zero)
        try await servers.run(.crashes, for: duration)
        try await faults
        endFaults()
        try await work
    }

    private func use(_ client: ReadClient<Clerk>, until end: VirtualTime) async throws {
        var number = 0
        while world.now < end {
            number += 1
            let key = "\(servers.random(below: 3))"
            let text = "\(client.machine).\(number) "
            switch servers.random(below: 10) {
            case 0: try await client.put(key, text)
            case 1..<4: try await client.append(key, text)
            default: try await client.get(key)
            }
            try await sleep(for: .milliseconds(servers.random(below: 80)))
        }
    }

    private func disturbTime(until end: VirtualTime) async throws {
        while world.now < end {
            let server = servers.random(below: size)
            let other = servers.random(below: size)
            switch servers.random(below: 4) {
            case 0: servers.pause(server, for: .milliseconds(servers.random(below: 1500)))
            case 1: transferLeadership(from: server, to: other)
            default:
                let error = clockError * Double(servers.random(below: 201) - 100) / 100
                servers.setClockRate(1 + error, of: server)
            }
            try await sleep(for: .milliseconds(servers.random(below: 400)))
        }
    }
}
