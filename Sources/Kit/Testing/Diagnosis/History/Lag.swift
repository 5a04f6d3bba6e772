import SimulatedWorld

/// How far a service is behind its Raft. The record has only the commit index, so the samples must show the rest.
struct Lag {
    /// Whether the run has shown a server that applied an entry later than it committed it.
    private(set) var wasSeen: Bool = false
    /// The samples after which the service went on applying, or whose own count of entries was too low.
    private var behind: Set<ObjectIdentifier> = []
    /// The samples that had applied all entries by their own count, or had long been at rest.
    private var caughtUp: Set<ObjectIdentifier> = []

    init() {}

    /// - Parameter applies: whether a step changes something that only an entry may change.
    init(of servers: [ServerHistory], applies: (Transition) -> Bool) {
        let samples: [Sample] = servers.flatMap(\.samples)
        let steps: [Transition] = servers.flatMap(\.steps).filter { !$0.isRestoration }
        let counter: [String]? = Self.counter(in: samples)
        func count(_ sample: Sample) -> Int? { counter.flatMap(sample.number) }
        func catchesUp(_ step: Transition) -> Bool {
            // A counter that a snapshot has not restored jumps too.
            guard let old = count(step.from), let new = count(step.to), old >= step.from.status.snapshotIndex else {
                return false
            }
            return new - old > step.indexes.count
        }
        wasSeen = steps.contains { $0.isOfFollower && $0.indexes.isEmpty && applies($0) || catchesUp($0) }
        guard wasSeen else { return }
        for sample in samples {
            guard let count = count(sample) else { continue }
            if count == sample.index { caughtUp.insert(.init(sample)) } else { behind.insert(.init(sample)) }
        }
        for server in servers {
            var lastChange: VirtualTime = .zero
            for step in server.steps {
                let isIdle: Bool = !step.isRestoration && step.indexes.isEmpty
                if isIdle, applies(step) { behind.insert(.init(step.from)) }
                if !isIdle || applies(step) || count(step.from) != count(step.to) { lastChange = step.to.time }
                if step.to.time - lastChange >= Sampler.interval { caughtUp.insert(.init(step.to)) }
            }
        }
    }

    func isBehind(_ sample: Sample) -> Bool { behind.contains(.init(sample)) && !hasCaughtUp(sample) }

    /// False if that is unknown.
    func hasCaughtUp(_ sample: Sample) -> Bool { !wasSeen || caughtUp.contains(.init(sample)) }

    /// The variable in which the service counts its entries, whatever its name. It never exceeds the commit index, and
    /// reaches it at most indexes.
    private static func counter(in samples: [Sample]) -> [String]? {
        let indexes: Set<Int> = Set(samples.map(\.index))
        guard indexes.count > 3 else { return nil }
        return samples.last?.state.properties.map(\.path).first { path in
            samples.allSatisfy { sample in sample.number(at: path).map { $0 <= sample.index } == true }
                && 2 * Set(samples.filter { $0.number(at: path) == $0.index }.map(\.index)).count > indexes.count
        }
    }
}

extension Sample {
    /// Nil unless it is small enough for an index, so that no subtraction overflows.
    fileprivate func number(at path: [String]) -> Int? { state[path].flatMap { Int32($0.text) }.map(Int.init) }
}
