import SimulatedWorld

/// Decides when to read a server's variables, within a budget.
struct Sampler {
    /// How often a server is sampled while it applies nothing.
    static let interval: Duration = .milliseconds(150)
    /// How many values a replay may read. Half of that is kept for the moments that matter most.
    private static let budget: Int = 300_000

    /// For the second replay, the instants to sample, by machine.
    private(set) var plan: [Int: Set<Int>]?
    private var reader: StateReader?

    var unread: Set<String> { reader?.unread ?? [] }

    init() {}

    /// Plans to sample every instant within some steps. A long one is sampled only around its commits.
    init(narrowing steps: [Transition]) {
        var plan: [Int: Set<Int>] = [:]
        var room: Int = 1000
        for step in steps {
            let all: Range<Int> = step.from.instant + 1..<step.to.instant
            let commits: [Int] = step.to.server.commitInstants.flatMap { [$0 - 1, $0] }.filter(all.contains)
            let wanted: [Int] = all.count <= room / 4 ? Array(all) : (commits + all.suffix(20)).suffix(room / 2)
            for instant in wanted where plan[step.to.server.machine, default: []].insert(instant).inserted { room -= 1 }
        }
        self.plan = plan
    }

    /// - Parameters:
    ///   - progress: the share of the run that has passed; nil if routine samples are no longer needed.
    ///   - isUrgent: whether an operation that the failure rests on is under way.
    func isDue(_ server: ServerHistory, at now: VirtualTime, _ progress: Double?, isUrgent: Bool) -> Bool {
        let spent: Double = Double(reader?.cost ?? 0) / Double(Self.budget)
        guard spent < 1 else { return false }
        if let plan { return plan[server.machine]?.contains(server.instant) == true }
        guard let last = server.samples.last, last.status.epoch == server.status.epoch,
            last.status.serves == server.status.serves
        else { return spent < 0.6 + 0.4 * (progress ?? 1) }
        guard let progress else { return false }
        let isAffordable: Bool = spent < 0.25 + 0.25 * progress
        guard last.index == server.status.index else {
            let matters: Bool = isUrgent || server.group.sampledIndexes.contains(server.status.index)
            return isAffordable || matters && spent < 0.5 + 0.4 * progress
        }
        // Early, frequent samples reveal a service that applies its entries with a delay.
        let isEarly: Bool = last.index > 0 && server.samples.count < 25 && now - last.since < Self.interval
        return isAffordable && (isEarly || now - last.time >= max(Self.interval, last.time - last.since))
    }

    mutating func state(of server: Any, without raft: AnyObject, inspected: Any) -> Value? {
        reader = reader ?? StateReader(of: server)
        return reader?.state(of: server, without: raft, inspected: inspected)
    }
}
