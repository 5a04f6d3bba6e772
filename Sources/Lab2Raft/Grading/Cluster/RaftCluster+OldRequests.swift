import Harness

extension RaftCluster {
    /// Restarts a follower repeatedly, and each time delivers copies of its old requests before any new one. The
    /// invariants detect the harm.
    package func runOldRequestsAfterRestarts() async throws {
        snapshotInterval = 2 + random(below: 3)
        // A solution may use one type for all requests, so the states of both ends also tell the kinds apart.
        let archive: RequestArchive = RequestArchive { [unowned self] request in
            let sender: RaftState = rules.lastSeen(request.sender)
            let needsSnapshot: Bool = rules.lastSeen(request.receiver).lastIndex < sender.snapshotIndex
            return "\(request.method.name) \(sender.role.rawValue) \(sender.term) \(needsSnapshot)"
        }
        world.messages.add(archive)
        for round in 0..<3 {
            try await agree(on: "round \(round), with all", servers: size, retry: true)
            let leader: Int = try await checkOneLeader()
            let follower: Int = (leader + 1 + random(below: size - 1)) % size

            // The follower catches up from a snapshot, and then takes newer ones.
            crash(follower)
            for present in [size - 1, size] {
                for number in 0..<(6 + random(below: 4)) {
                    try await agree(on: "round \(round), with \(present), \(number)", servers: present, retry: true)
                }
                start(follower)
            }

            for requests in archive.kinds(receivedBy: follower) {
                let newer: MessageRule = world.messages.hold(.requests(from: Set(0..<size), to: [follower]))
                try await sleep(for: .milliseconds(15))
                restart(follower)
                for request in requests.dropFirst(random(below: requests.count)).prefix(3) {
                    try await sleep(for: .milliseconds(5))
                    request.repeatRequest()
                }
                try await sleep(for: .milliseconds(20))
                newer.end()
            }
            try await agree(on: "round \(round), after the restarts", servers: size, retry: true)
            restart(leader)
        }
    }
}

/// Keeps the requests that have arrived, by their kind.
private final class RequestArchive: MessageWatcher {
    private let kind: (Message) -> String
    private var requests: [Int: [String: [Message]]] = [:]
    private var numbers: Set<Int> = []

    init(kind: @escaping (Message) -> String) { self.kind = kind }

    func kinds(receivedBy server: Int) -> [[Message]] {
        (requests[server] ?? [:]).sorted { $0.key < $1.key }.map(\.value)
    }

    func messageDidLeave(_ message: Message) {}

    func messageDidArrive(_ message: Message) {
        guard !message.isReply, numbers.insert(message.number).inserted else { return }
        requests[message.receiver, default: [:]][kind(message), default: []].append(message.kept())
    }
}
