import LiveSupport

/// Delays a follower's timers while its leader is silent but may just be busy.
///
/// A server has one thread, so it sends no heartbeats while it encodes, saves or sends a snapshot. With a large store
/// that takes longer than an election timeout that was chosen for the simulator. Late timers cannot harm safety, and
/// the clock is not touched, so leases stay valid.
final class LeaderGrace {
    /// Longer than the time between two heartbeats, and shorter than an election timeout.
    private static let silence: Duration = .milliseconds(150)
    private static let timePerMebibyte: Duration = .milliseconds(40)

    private let loop: EventLoop
    private let disk: GroupCommit
    var isFollower: Bool = false
    /// The connection that most recently carried a server's request. For a follower, it leads to the leader.
    weak var leader: Connection?
    private var silentFrom: UInt64 = 0

    init(loop: EventLoop, disk: GroupCommit) {
        self.loop = loop
        self.disk = disk
    }

    func noteRequest(on connection: Connection?) {
        leader = connection
        silentFrom = uptime(after: Self.silence)
    }

    /// Waits while the leader is connected but silent, for a time that grows with the size of the state. Killing a
    /// leader closes its connection, so failover after a crash is not delayed.
    func wait(isolation: isolated (any Actor)?) async {
        let start = uptime()
        var saved: Int { disk.savedSizes.reduce(0, +) }
        while isFollower, !Task.isCancelled, uptime() >= silentFrom, let leader, leader.isOpen,
            .nanoseconds(uptime() - start) < Self.timePerMebibyte * ((saved + leader.input.count) >> 20)
        {
            _ = await Waiter(on: loop).wait(until: uptime(after: .milliseconds(10)), isolation: isolation) {}
        }
    }
}
