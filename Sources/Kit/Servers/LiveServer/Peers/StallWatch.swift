import LiveSupport

/// Notices a restarted follower that answers its leader but never catches up.
///
/// That happens if its journal has lost entries that it had acknowledged: the leader never sends them again, and may
/// repeat the rejected request as fast as it can. Only the solution understands those messages, so the follower
/// compares commit indexes instead.
final class StallWatch: @unchecked Sendable {
    // @unchecked: used on the event loop's thread only.

    private static let interval: Duration = .seconds(2)
    /// Short enough for a call's timeout, and long enough to keep a leader that retries at once from spinning.
    private static let replyDelay: Duration = .milliseconds(50)

    private let settings: ServerSettings
    private let loop: EventLoop
    private let transport: Transport
    private var status: Service.Status = ("", 0, 0)
    private var savedSizes: [Int] = []
    private var nextPoll: UInt64 = .max
    /// How many polls have found the leader ahead since this server last made progress.
    private var pollsBehind: Int = 0
    /// Monitoring ends once the follower has caught up, because a running server loses no entries.
    private var hasCaughtUp: Bool = false

    init(settings: ServerSettings, loop: EventLoop, transport: Transport) {
        self.settings = settings
        self.loop = loop
        self.transport = transport
        // The request is a term, and the leader of that term replies with its commit index.
        transport.handlers.register(StallWatch.self) { [weak self] term in
            guard let status = self?.status, status.role == "leader", term == Array("\(status.term)".utf8) else {
                return nil
            }
            return Array("\(status.commitIndex)".utf8)
        }
    }

    func update(_ status: Service.Status, disk: GroupCommit) {
        defer { self.status = status }
        guard !hasCaughtUp else { return }
        if status != self.status || disk.savedSizes != savedSizes {
            savedSizes = disk.savedSizes
            pollsBehind = 0
            transport.extraReplyDelay = .zero
        } else {
            // A follower that is receiving a large snapshot gets no other requests, and is not stuck.
            guard status.role == "follower", transport.serverRequests > 2, uptime() >= nextPoll else { return }
            for peer in settings.addresses.indices where peer != settings.id { poll(peer, from: status) }
        }
        nextPoll = uptime(after: Self.interval)
        transport.serverRequests = 0
    }

    private func poll(_ peer: Int, from status: Service.Status) {
        loop.executor.start { [self] isolation in
            let reply: [UInt8]? = await transport.call(
                StallWatch.self, at: peer, arguments: Array("\(status.term)".utf8), timeout: nil, isFromClerk: true,
                isolation: isolation)
            guard status == self.status, let reply, let index = Int(String(decoding: reply, as: UTF8.self)) else {
                return
            }
            hasCaughtUp = pollsBehind == 0 && index <= status.commitIndex
            pollsBehind += 1
            // Wait for a second poll, because at the first one the heartbeat with the new commit index may have been in
            // flight.
            guard pollsBehind == 2, index > status.commitIndex else { return }
            transport.extraReplyDelay = Self.replyDelay
            Console.warn(
                "S\(settings.id) is stuck at commit index \(status.commitIndex), while its leader S\(peer) is at "
                    + "\(index), so the cluster tolerates one failure fewer. Its journal may have lost entries that it "
                    + "had acknowledged, and only a new leader sends those again. Check its disk. Then restart "
                    + "S\(peer), once INFO shows the same commit_index on all the other servers.")
        }
    }
}
