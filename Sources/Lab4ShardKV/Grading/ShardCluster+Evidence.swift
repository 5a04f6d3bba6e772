import Diagnosis
import Harness

extension ShardCluster: ShardedService {
    package var numberOfShards: Int { master.configurations.log.latest.shards.count }
    package func shard(holding key: String) -> Int { master.configurations.log.latest.shard(of: key) }

    package var ownersByConfiguration: [[Int]] {
        let log: ConfigurationLog = master.configurations.log
        return (0...master.latestNumber).prefix { log[$0] != nil }.compactMap { log[$0]?.shards }
    }
}

extension ShardCluster {
    /// Adds the last replies between groups to the evidence of a stall. A migration often stalls because a wrong reply
    /// has ended an exchange, so the messages that still repeat do not show the cause.
    func addingMigrations(to failure: LabFailure) -> LabFailure {
        guard failure.severity == .liveness, !failure.isMisbehaviour, let sent = world.recorder?.sent else {
            return failure
        }
        let groupOf: [Int: Int] = Dictionary(
            uniqueKeysWithValues: groupNumbers.flatMap { group in self[group].numbers.map { ($0, group) } })
        var times: [Int: VirtualTime] = [:]
        var exchanges: [String: [(reply: SentMessage, wait: Duration)]] = [:]
        for message in sent where message.time <= failure.lastEvent ?? world.now {
            guard let from = groupOf[message.sender], let to = groupOf[message.receiver], from != to else { continue }
            times[message.number] = message.time
            guard let asked = message.request.flatMap({ times[$0] }) else { continue }
            exchanges["\(message.method) \(from) \(to)", default: []].append((message, message.time - asked))
        }
        // A handler that waited long may have seen its entry replaced, so the slowest recent reply is shown too.
        let pairs: [[SentMessage]] = exchanges.values.map { replies in
            [replies.last, replies.suffix(30).max { $0.wait < $1.wait }].compactMap { $0?.reply }
        }
        func rank(_ reply: SentMessage) -> (Int, Int) {
            ([reply.sender, reply.receiver].count(where: failure.nodes.contains), reply.number)
        }
        return failure.showing(messages: pairs.sorted { rank($0[0]) > rank($1[0]) }.prefix(4).joined().map(\.number))
    }
}
