import LabRPC
import SimulatedWorld

extension World {
    /// Summarizes recent traffic, for example "The RPCs were 412 AppendEntries, 12 RequestVote; S1 sent 300, S0 sent
    /// 124."
    /// - Parameter before: the traffic counters at the start of the period.
    public func traffic(since before: Traffic) -> String {
        let traffic = network.traffic
        var methods: [String: Int] = [:]
        var callers: [(name: String, count: Int)] = []
        for caller in traffic.callers {
            let old = before.calls(by: caller)
            let made = traffic.calls(by: caller).map { ($0.key, $0.value - old[$0.key, default: 0]) }.filter {
                $0.1 > 0
            }
            methods.merge(made, uniquingKeysWith: +)
            callers.append((names[caller], made.reduce(0) { $0 + $1.1 }))
        }
        guard !methods.isEmpty else { return "" }
        let kinds = methods.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
        let senders = callers.filter { $0.count > 0 }.sorted { ($1.count, $0.name) < ($0.count, $1.name) }
        return "The RPCs were \(kinds.map { "\($0.value) \($0.key)" }.joined(separator: ", ")); "
            + "\(senders.prefix(5).map { "\($0.name) sent \($0.count)" }.joined(separator: ", "))."
    }
}
