/// Marks the operations of a history that are certain, meaning that their responses and return times are checked. Other
/// reads are ignored, and other updates may take effect at any time after their call, or never.
package struct Relaxation {
    let isCertain: [Bool]
    /// The uncertain updates, in call order.
    let optional: [Int]
    /// For each operation, its effect. The effect of an uncertain operation has no output.
    let effectOf: [Int]
    /// For each effect, whether an optional operation may apply it repeatedly. This over-approximation is much cheaper
    /// to search, and a history that fails under it is certainly not linearizable.
    package var isRepeatable: [Bool]

    /// Treats every operation that returned as certain.
    init(of history: NumberedHistory) {
        let isRepeatable = Array(repeating: false, count: history.effectCount)
        self.init(of: history, isCertain: history.ends.map { $0 != nil }, isRepeatable: isRepeatable)
    }

    package init(of history: NumberedHistory, isCertain: [Bool], isRepeatable: [Bool]) {
        self.isCertain = isCertain
        optional = history.called.filter { !isCertain[$0] && !history.isReadOnly[$0] }
        effectOf = isCertain.indices.map { isCertain[$0] ? history.effectOf[$0] : history.lostEffectOf[$0] }
        self.isRepeatable = isRepeatable
    }

    /// The optional operations, keeping only the first for each repeatable effect.
    var candidates: [Int] {
        var isTaken = Array(repeating: false, count: isRepeatable.count)
        return optional.filter { operation in
            let effect = effectOf[operation]
            if isTaken[effect] { return false }
            isTaken[effect] = isRepeatable[effect]
            return true
        }
    }

    /// The repeatable effects that an order uses more often than the history's operations allow.
    package func overused(in path: [Int], of history: NumberedHistory) -> [Int] {
        // For each effect, a linked list of its unused operations, in call order. -1 ends a list.
        var first: [Int] = Array(repeating: -1, count: isRepeatable.count)
        var next: [Int] = Array(repeating: -1, count: isCertain.count)
        for operation in optional.reversed() {
            next[operation] = first[effectOf[operation]]
            first[effectOf[operation]] = operation
        }
        var limits = Array(repeating: Int.max, count: path.count + 1)
        for place in path.indices.reversed() {
            let end = isCertain[path[place]] ? history.ends[path[place]]! : .max
            limits[place] = min(limits[place + 1], end)
        }
        return path.indices.compactMap { place in
            let effect = effectOf[path[place]]
            guard !isCertain[path[place]], isRepeatable[effect] else { return nil }
            let operation: Int = first[effect]
            guard operation >= 0 else { return effect }
            first[effect] = next[operation]
            // The operation must have been called before any later operation in the order returned.
            return history.calls[operation] <= limits[place] ? nil : effect
        }
    }
}
