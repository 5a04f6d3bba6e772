import LabKit

/// The cost of one get, or of several simultaneous gets.
public struct ReadCost: Sendable, Equatable {
    /// The number of requests and replies per get.
    public var messages: Double
    /// The number of round trips until all gets have returned.
    public var roundTrips: Double
    /// The number of entries added to the log.
    public var entries: Int
    /// The number of saves by all servers.
    package var saves: Int

    /// - Parameters:
    ///   - messages: the number of requests and replies per get.
    ///   - roundTrips: the number of round trips until all gets have returned.
    ///   - entries: the number of entries added to the log.
    ///   - saves: the number of saves by all servers.
    package init(messages: Double, roundTrips: Double, entries: Int, saves: Int) {
        self.messages = messages
        self.roundTrips = roundTrips
        self.entries = entries
        self.saves = saves
    }
}

extension ReadMode {
    /// The cost of this mode when there are no faults and all messages take the same time.
    /// - Parameters:
    ///   - servers: the number of servers.
    ///   - reads: the number of simultaneous gets. They share one round of messages to the followers.
    public func cost(servers: Int, reads: Int = 1) -> ReadCost {
        let shared = 2 * Double(servers - 1) / Double(reads)
        return switch self {
        case .log: ReadCost(messages: 2 + shared, roundTrips: 2, entries: reads, saves: servers * reads)
        case .readIndex: ReadCost(messages: 2 + shared, roundTrips: 2, entries: 0, saves: 0)
        case .followerReadIndex: ReadCost(messages: 4 + shared, roundTrips: 3, entries: 0, saves: 0)
        case .clientDriven: ReadCost(messages: 2 + 2 * Double(servers / 2), roundTrips: 1, entries: 0, saves: 0)
        case .lease: ReadCost(messages: 2, roundTrips: 1, entries: 0, saves: 0)
        case .followerLease: ReadCost(messages: 4, roundTrips: 2, entries: 0, saves: 0)
        }
    }
}
