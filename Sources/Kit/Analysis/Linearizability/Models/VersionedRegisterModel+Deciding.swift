/// Versions fix the order of the successful puts, so one key is decided in O(n log n) time without a search.
extension VersionedRegisterModel: DirectModel {
    package typealias Entry = ClientOperation<Input, Output>

    package func isIndefinite(_ output: Output?) -> Bool { output == nil || output == .maybe }

    package func decide(_ operations: [Entry]) -> Decision {
        let returned = returns(of: operations).map(\.place)
        func order(keeping kept: some Sequence<Int>) -> [Int]? { Versions(operations, certain: Array(kept)).order() }
        if let order = order(keeping: returned) { return .order(order) }
        let first = partitionPoint(in: returned.indices) { order(keeping: returned[...$0]) == nil }
        return Decision(
            refuting: operations, self, longestPrefix: order(keeping: returned[..<first]) ?? [], stuck: returned[first],
            minimalCore: minimalCore(of: Array(returned[...first])) { order(keeping: $0) == nil })
    }

    package func brokenRule(in core: [Entry]) -> String? {
        guard core.count == 2 else { return nil }
        let created = core.map { operation -> Int? in
            switch (operation.input, operation.output) {
            case (.put(_, _, let version), .done): version &+ 1
            case (.get, .value(_, let version)): version
            default: nil
            }
        }
        guard created[0] != nil, created[0] == created[1] else { return nil }
        if core.allSatisfy({ $0.output == .done }) { return "only one put can succeed with each version." }
        return "each version has only one value."
    }

    /// Returns a refused put that would have written the value and version that a get read. Nil if there is none, or if
    /// a put that was not refused could also have written them.
    func refusedPut(seenBy get: Entry, in history: [Entry]) -> Int? {
        guard case .value(let value, let version) = get.output else { return nil }
        let sources: [Int] = history.indices.filter { place in
            guard case .put(let key, let written, version &- 1) = history[place].input else { return false }
            return ByteString(key) == ByteString(get.input.key) && ByteString(written) == ByteString(value)
                && history[place].call <= get.end ?? .max
        }
        return sources.allSatisfy { isReadOnly(history[$0].input, history[$0].output) } ? sources.first : nil
    }
}

/// The earliest possible creation time of each version of a key. No other times need to be tried: these satisfy all
/// lower bounds, and the remaining constraints are upper bounds, which later times would also violate.
private struct Versions {
    private let operations: [VersionedRegisterModel.Entry]
    /// The operations whose responses and return times are checked. Any other put that was not rejected is optional.
    private let certain: [Int]
    /// `puts[v]` replaces version `v` at `times[v]`.
    private var puts: [Int] = []
    private var times: [Int] = []

    init(_ operations: [VersionedRegisterModel.Entry], certain: [Int]) {
        self.operations = operations
        self.certain = certain
        // Each put creates at most one version, so the number of operations bounds the version numbers.
        var facts = Array(repeating: Facts(), count: operations.count + 2)
        for place in certain {
            let operation = operations[place]
            switch (operation.input, operation.output) {
            case (.get, .value(let value, let version)) where facts.indices.contains(version):
                facts[version].value = ByteString(value)
                facts[version].lastsUntil = max(facts[version].lastsUntil, operation.call)
            case (_, .noKey): facts[0].lastsUntil = max(facts[0].lastsUntil, operation.call)
            case (.put(_, _, let version), .done) where facts.indices.contains(version): facts[version].done = place
            case (.put(_, _, let version), .wrongVersion) where facts.indices.contains(version):
                facts[version].rejected.append(place)
            default: break
            }
        }
        for (place, operation) in operations.enumerated() {
            guard case .put(_, let value, let version) = operation.input, operations.indices.contains(version),
                !VersionedRegisterModel().isReadOnly(operation.input, operation.output),
                facts[version + 1].value.map({ $0 == ByteString(value) }) ?? true,
                facts[version].earliest.map({ operation.call < operations[$0].call }) ?? true
            else { continue }
            facts[version].earliest = place
        }
        while let put = facts[puts.count].done ?? facts[puts.count].earliest {
            times.append(max(times.last ?? .min, facts[puts.count].lastsUntil, operations[put].call))
            puts.append(put)
        }
        // If a put for version v was rejected before v + 1 existed, it ran before v existed, so delay v's creation to
        // the put's call. That never moves v past v + 1, so one backward pass is enough.
        for version in stride(from: puts.count, to: 0, by: -1) {
            for place in facts[version].rejected where !exists(version + 1, by: operations[place].end) {
                times[version - 1] = max(times[version - 1], operations[place].call)
            }
        }
    }

    /// The constraints that the history puts on one version.
    private struct Facts {
        /// The value that a get found.
        var value: ByteString?
        /// The latest call of an operation that saw this version.
        var lastsUntil: Int = .min
        /// A put with this version that certainly succeeded.
        var done: Int?
        /// Of the puts that may have replaced this version, the one with the earliest call.
        var earliest: Int?
        /// The puts with this version that were rejected.
        var rejected: [Int] = []
    }

    private func exists(_ version: Int, by end: Int?) -> Bool {
        version > 0 && version <= times.count && times[version - 1] <= end ?? .max
    }

    /// A linearization, or nil if there is none. It omits the puts of later versions than `certain` requires.
    func order() -> [Int]? {
        var observers: [(version: Int, call: Int, place: Int)] = []
        var last = 0
        for place in certain {
            guard let version = version(after: place) else { return nil }
            last = max(last, version)
            if operations[place].output != .done { observers.append((version, operations[place].call, place)) }
        }
        let creators = (0..<last).map { (version: $0 + 1, call: Int.min, place: puts[$0]) }
        // The sort is stable, so each version's put stays ahead of its observers.
        return (creators + observers).sorted { ($0.version, $0.call) < ($1.version, $1.call) }.map(\.place)
    }

    /// The key's version just after an operation in `certain`; nil if the operation cannot be linearized at any
    /// version.
    private func version(after place: Int) -> Int? {
        let end = operations[place].end
        switch (operations[place].input, operations[place].output) {
        case (.get, .noKey): return 0
        case (.put(_, _, let version), .noKey): return version == 0 ? nil : 0
        case (.get, .value(let value, let version)):
            guard exists(version, by: end), case .put(_, let written, _) = operations[puts[version - 1]].input
            else { return nil }
            return ByteString(written) == ByteString(value) ? version : nil
        case (.put(_, _, let version), .done):
            return puts.indices.contains(version) && puts[version] == place && exists(version + 1, by: end)
                ? version + 1 : nil
        case (.put(_, _, let version), .wrongVersion):
            let latest = partitionPoint(in: times.indices) { !exists($0 + 1, by: end) }
            let seen = latest == version ? latest - 1 : latest
            return seen > 0 ? seen : nil
        default: return nil
        }
    }
}
