import Lab3KVRaft
import LabKit

/// One shard: Lab 3's store together with its duplicate table. They move together, so the new owner does not repeat a
/// command that the previous owner executed.
typealias Shard = ExactlyOnce<KeyValueStore>

/// The state machine of one group: the shards that it holds, and those that it has lost but not yet handed over.
///
/// The old owner stops serving a shard when it executes the configuration that reassigns the shard. The new owner
/// starts to serve it when it executes the command that installs it. In between, no group serves that shard, but both
/// groups keep serving their other shards.
struct ShardStore: StateMachine {
    enum Command: Codable, Sendable {
        /// A client's command.
        case client(ClientRequest<KeyValueStore.Command>)
        /// Applies the next configuration.
        case configure(ShardConfig)
        /// Installs a shard that this group gained in `configuration`.
        case install(shard: Int, configuration: Int, contents: Shard)
        /// Deletes a shard that this group lost in `configuration`, now that the new owner has it.
        case forget(shard: Int, configuration: Int)
        /// The no-op with which a leader begins its term.
        case nothing
    }

    enum Response: Codable, Sendable {
        /// The value for a get, and an empty string for a put or an append.
        case value(String)
        /// The group does not serve the key's shard, or does not serve it yet.
        case wrongGroup
        /// The command has taken effect. For `install`, this means that the group has the shard.
        case accepted
    }

    /// A shard that this group has lost. The group keeps it until the new owner is known to have it, so that no crash
    /// or lost message can destroy it.
    struct Departure: Codable, Sendable {
        var configuration: Int
        var servers: [String]
        var contents: Shard
    }

    private let group: Int
    private(set) var configuration = ShardConfig()
    /// The shards that this group owns and holds, and therefore serves.
    private(set) var served: [Int] = []
    /// Whether the group holds every shard that it owns. Only then does it apply the next configuration, which may
    /// require it to hand over any of them.
    private(set) var isComplete = true
    /// The shards that this group holds and has not given to another group.
    private var shards: [Int: Shard] = [:]
    /// The shards that are waiting to be handed over.
    private(set) var departures: [Int: Departure] = [:]
    /// The most recent owner of each shard. While a shard has no owner, its data stays with that group.
    private var holders: [Int] = []

    /// - Parameter group: the group's number.
    init(group: Int) {
        self.group = group
    }

    /// The total number of entries in the duplicate tables.
    var duplicateTableEntries: Int { shards.values.reduce(0) { $0 + $1.duplicateTableEntries } }

    // MARK: - Commands

    mutating func apply(_ command: Command) -> Response? {
        switch command {
        case .client(let request):
            return execute(request)
        case .configure(let next):
            if next.number == configuration.number + 1, isComplete { enter(next) }
            return .accepted
        case .install(let shard, let number, let contents):
            install(shard, of: number, contents)
            return awaits(shard, of: number) ? nil : .accepted
        case .forget(let shard, let number):
            if departures[shard]?.configuration == number { departures[shard] = nil }
            return .accepted
        case .nothing:
            return .accepted
        }
    }

    /// Returns the result of a client command or a hand-over that has already been executed.
    func earlierResponse(to command: Command) -> Response? {
        switch command {
        case .client(let request):
            return shards[configuration.shard(of: request.command.key)]?.earlierResponse(to: request).map { .value($0) }
        case .install(let shard, let number, _):
            return awaits(shard, of: number) ? nil : .accepted
        case .configure, .forget, .nothing:
            return nil
        }
    }

    /// Returns whether a shard that this group gains in configuration `number` has not arrived yet.
    private func awaits(_ shard: Int, of number: Int) -> Bool {
        // A group applies no later configuration while it awaits a shard, so all shards of earlier ones have arrived.
        number > configuration.number
            || number == configuration.number && configuration.shards[shard] == group && shards[shard] == nil
    }

    private mutating func execute(_ request: ClientRequest<KeyValueStore.Command>) -> Response? {
        let shard = configuration.shard(of: request.command.key)
        guard configuration.shards[shard] == group, shards[shard] != nil else { return .wrongGroup }
        return shards[shard]?.apply(request).map { .value($0) }
    }

    private mutating func enter(_ next: ShardConfig) {
        configuration = next
        if holders.isEmpty { holders = next.shards.map { _ in ShardConfig.nobody } }
        for (shard, owner) in next.shards.enumerated() where owner != ShardConfig.nobody {
            let former = holders[shard]
            holders[shard] = owner
            if former == ShardConfig.nobody, owner == group {
                shards[shard] = Shard(KeyValueStore())
            } else if former == group, owner != group, let contents = shards.removeValue(forKey: shard) {
                departures[shard] = Departure(
                    configuration: next.number, servers: next.groups[owner] ?? [], contents: contents)
            }
        }
        updateServed()
    }

    private mutating func install(_ shard: Int, of number: Int, _ contents: Shard) {
        guard number == configuration.number, awaits(shard, of: number) else { return }
        shards[shard] = contents
        // The shard has come back, so the earlier hand-over succeeded, even if its acknowledgement was lost.
        departures[shard] = nil
        updateServed()
    }

    private mutating func updateServed() {
        let own = configuration.shards.indices.filter { configuration.shards[$0] == group }
        served = own.filter { shards[$0] != nil }
        isComplete = served.count == own.count
    }
}
