import Adversary
import Harness

/// A client that the randomized fault search can drive.
package protocol SearchClient: Sendable {
    var machineNumber: Int { get }
    @discardableResult func get(_ key: String) async throws -> String
    func put(_ key: String, _ value: String) async throws
    func append(_ key: String, _ value: String) async throws
}

extension KVClient: SearchClient {}

extension ProgressRequirement {
    /// The requirement that a new client can write and read a key that no other client uses.
    package static func newClient(
        citing requirement: String, question: String, situation: @escaping () -> String = { "" },
        make: @escaping @Sendable () -> some SearchClient
    ) -> ProgressRequirement {
        ProgressRequirement(
            .unanswered, citing: requirement, lack: "a new client could not complete a put and a get",
            question: question, situation: situation
        ) { _ in
            let client = make()
            try await client.put("quorum", "yes")
            try await client.get("quorum")
        }
    }
}

/// Random reads and writes of a few keys. Like the adversary, each run enables only some kinds of operation.
package final class StoreWorkload<Client: SearchClient>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private enum Values {
        /// Every value is short and different.
        case unique
        /// Values repeat or are empty. Checking such a history needs a search, so there are few clients.
        case repeating
        /// Spaces, line breaks and accents, which break ad hoc encodings.
        case awkward
        /// Most puts are empty, which a store may treat as a deletion. These runs have few clients too.
        case emptied
        /// Up to 70 kB.
        case large
    }

    private let adversary: Adversary
    private let clients: ClientPool<Client>
    private let makeClient: () -> Client
    private let restart: ((Client) -> Client)?
    private let keys: [String]
    private let values: Values
    private let shares: (reads: Double, puts: Double, restarts: Double)
    /// The probability that a client follows an operation with another one.
    private let persistence: Double
    private var writes: Int = 0
    private var lastWritten: String?
    /// An additional, lab-specific operation on a key.
    package var other: ((Client, _ key: String) async throws -> Void)?

    /// - Parameters:
    ///   - keys: the available keys. Each run uses only the first few.
    ///   - emptiesKeys: whether some runs put empty values between unique ones.
    ///   - restart: crashes a client and returns its successor; nil if clients do not crash in this lab.
    package init(
        for adversary: Adversary, keys: [String] = ["x", "x1", "y"], emptiesKeys: Bool = false,
        make: @escaping () -> Client,
        restart: ((Client) -> Client)? = nil
    ) {
        let dice = adversary.dice
        self.adversary = adversary
        makeClient = make
        self.restart = restart
        values =
            emptiesKeys && dice.chance(0.15)
            ? .emptied
            : dice.chance(0.04) ? .large : dice.pick(.unique, .unique, .unique, .unique, .repeating, .awkward)
        self.keys = keys.prefix(dice.number(in: 1...keys.count)).map { [values] in values == .awkward ? "\($0) é" : $0 }
        let isAmbiguous: Bool = values == .repeating || values == .emptied
        let size = isAmbiguous ? 2 : dice.chance(0.15) ? 150 : dice.pick(3, 6, 12)
        clients = ClientPool(of: size, for: adversary, make: make, machine: \.machineNumber)
        shares = (
            dice.pick(0.3, 0.5, 0.7), values == .emptied ? 0.5 : dice.pick(0, 0.2, 0.7),
            isAmbiguous ? 0 : dice.pick(0, 0, 0.1)
        )
        persistence = values == .large ? 0 : dice.pick(0, 0.3, 0.6)
    }

    /// Starts an operation at a server.
    package func work(at server: Int, _ kind: Adversary.Request) {
        let dice = adversary.dice
        if let restart, dice.chance(shares.restarts) { clients.restartOne(interrupts: dice.chance(0.6), by: restart) }
        clients.start(at: server, isUrgent: kind != .any) { [self] client in
            try await operate(client, kind)
            while kind == .any, !adversary.isOver, dice.chance(persistence) { try await operate(client, kind) }
        }
    }

    /// Waits for the clients after the faults have ended, and reads every key.
    package func finish() async throws {
        try await clients.finish()
        let reader = makeClient()
        for key in keys { try await reader.get(key) }
    }

    private func operate(_ client: Client, _ kind: Adversary.Request) async throws {
        let dice = adversary.dice
        let key = kind == .read ? lastWritten ?? keys[0] : dice.pick(from: keys) ?? ""
        if kind == .any, let other, dice.chance(0.2) { return try await other(client, key) }
        if kind == .read || kind == .any && dice.chance(shares.reads) {
            try await client.get(key)
            return
        }
        if dice.chance(shares.puts) {
            try await client.put(key, values == .emptied && dice.chance(0.7) ? "" : value())
        } else {
            try await client.append(key, value())
        }
        lastWritten = key
        // A stale read shows only if it begins after a write has returned.
        guard dice.chance(writes < 40 ? 0.5 : 0.05), let server = adversary.staleServer() else { return }
        clients.start(at: server) { try await $0.get(key) }
    }

    private func value() -> String {
        writes += 1
        switch values {
        case .unique, .emptied: return "\(writes);"
        case .repeating: return adversary.dice.pick("", "a", "b")
        case .awkward: return " \(writes)\n\"é,"
        case .large:
            return
                "\(writes)\(String(repeating: "x", count: writes > 6 ? 0 : adversary.dice.pick(1500, 9000, 70_000)));"
        }
    }
}
