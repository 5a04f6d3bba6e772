/// Locks with names. Each is initially free, and locks with different names are independent.
///
/// An acquire takes effect only when the lock is free, and a release only when it is held. As in Knossos's mutex, any
/// client may release a lock.
public struct LockModel: Model {
    /// A request for one lock.
    public enum Input: Hashable, Sendable {
        /// Waits until the lock is free, and takes it.
        case acquire(name: String)
        /// Frees the lock.
        case release(name: String)

        /// The name of the lock.
        public var name: String {
            switch self {
            case .acquire(let name), .release(let name): name
            }
        }

        var isAcquire: Bool { if case .acquire = self { true } else { false } }
    }

    /// A response.
    public enum Output: Hashable, Sendable {
        /// The acquire or release has completed.
        case done
    }

    /// Creates the model.
    public init() {}

    /// Whether the lock is held.
    public var initialState: Bool { false }

    /// Applies one operation to its lock.
    public func step(_ state: Bool, _ input: Input, _ output: Output?) -> Bool? {
        state == input.isAcquire ? nil : !state
    }

    /// Each name is a partition.
    public func partition(of input: Input) -> String { ByteString(input.name).distinctName }

    /// For example `acquire(l)`.
    public func describe(_ input: Input, _ output: Output?) -> String {
        (input.isAcquire ? "acquire" : "release") + (input.name.isEmpty ? "" : "(\(input.name))")
            + (output == nil ? " → ?" : "")
    }

    /// For example `the lock is held`.
    public func objection(in state: Bool, to input: Input, _ output: Output?) -> String {
        "the lock is \(describe(state: state))"
    }

    /// `held` or `free`.
    public func describe(state: Bool) -> String { state ? "held" : "free" }
}

extension LockModel: DirectModel {
    package func isIndefinite(_ output: Output?) -> Bool { output == nil }

    /// A greedy algorithm. Acquires and releases alternate, and those of one kind differ only in their times, so each
    /// operation can safely be linearized as late as its return. If the lock is in the wrong state at that point, an
    /// operation of the other kind must come first. The best one is the next to return (earliest deadline first).
    package func decide(_ operations: [ClientOperation<Input, Output>]) -> Decision {
        let acquires = Waiting(operations, isAcquire: true)
        let releases = Waiting(operations, isAcquire: false)
        // Acquires and releases alternate, so the next operation must come from `waiting[order.count % 2]`.
        var waiting: [Waiting] = [acquires, releases]
        var order: [Int] = []
        var isPlaced = Array(repeating: false, count: operations.count)
        for (end, place) in returns(of: operations) {
            while !isPlaced[place] {
                guard let next = waiting[order.count % 2].takeMostUrgent(calledBy: end) else {
                    let core: [Int] = (order.suffix(1) + [place]).sorted()
                    return .refuted(longestPrefix: order, stuck: place, core: core, isMinimal: false)
                }
                order.append(next)
                isPlaced[next] = true
            }
        }
        return .order(order)
    }

    package func brokenRule(in core: [ClientOperation<Input, Output>]) -> String? {
        core.contains { $0.input.isAcquire }
            ? "a lock has one holder at a time, and no release is left to come between these two acquires."
            : "only a held lock can be released, and no acquire is left to come between these two releases."
    }
}

/// The acquires, or the releases, that are not in the order yet.
private struct Waiting {
    /// The operations that have not been called yet, in descending order of call time.
    private var uncalled: [(call: Int, end: Int?, place: Int)]
    /// The operations that have been called and will return, in descending order of return time.
    private var pending: [(end: Int, place: Int)] = []
    /// The called operations that never return.
    private var open: [Int] = []

    init(_ operations: [ClientOperation<LockModel.Input, LockModel.Output>], isAcquire: Bool) {
        uncalled = operations.indices.filter { operations[$0].input.isAcquire == isAcquire }
            .map { (operations[$0].call, operations[$0].end, $0) }.sorted { ($0.0, $0.2) > ($1.0, $1.2) }
    }

    mutating func takeMostUrgent(calledBy time: Int) -> Int? {
        while let (call, end, place) = uncalled.last, call <= time {
            uncalled.removeLast()
            guard let end else {
                open.append(place)
                continue
            }
            pending.insert((end, place), at: partitionPoint(in: pending.indices) { pending[$0] < (end, place) })
        }
        return pending.popLast()?.place ?? open.popLast()
    }
}
