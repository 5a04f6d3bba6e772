/// A model's transition function on numbered states, with a cache of recent results. The initial state is 0.
package struct Transitions {
    private struct Answer {
        var state: Int32 = -1
        var effect: Int32 = -1
        /// The next state; -1 if the model rejects the effect.
        var next: Int32 = -1
    }

    /// A direct-mapped cache, indexed by state and effect. Models with few states nearly always hit it. Models with
    /// many states rarely repeat a query, so a complete table would only add CPU cache misses (20 % of the run time).
    private var answers = Array(repeating: Answer(), count: 1 << 10)
    private let ask: (_ state: Int, _ effect: Int) -> Int?

    /// - Parameter ask: the model's `numberedStep`.
    init(asking ask: @escaping (_ state: Int, _ effect: Int) -> Int?) {
        self.ask = ask
    }

    /// The state after an effect; nil if the model would have answered otherwise.
    mutating func step(_ state: Int, _ effect: Int) -> Int? {
        // Fibonacci hashing, as Knuth calls it: the high bits of a product with the golden ratio.
        let pair = UInt64(state) << 32 | UInt64(effect)
        let place = Int((pair &* 0x9e37_79b9_7f4a_7c15) >> 32) & (answers.count - 1)
        if answers[place].state != state || answers[place].effect != effect {
            answers[place] = Answer(state: Int32(state), effect: Int32(effect), next: Int32(ask(state, effect) ?? -1))
        }
        return answers[place].next < 0 ? nil : Int(answers[place].next)
    }

    /// The given states, and all that any sequence of these effects leads to.
    /// - Returns: nil if there are many, if some are far from the given ones, or if the steps run out.
    mutating func closure(of states: [Int], under effects: [Int], steps: inout Int) -> [Int]? {
        let effects: [Int] = Set(effects).sorted()
        var found: Set<Int> = Set(states)
        var newest: [Int] = found.sorted()
        // A model such as a counter has no end of states, and may overflow far from those of its history.
        for _ in 0..<3 {
            guard newest.count * effects.count < steps else { return nil }
            steps -= newest.count * effects.count
            var next: [Int] = []
            for state in newest {
                for effect in effects {
                    guard found.count <= 4096 else { return nil }
                    if let new = step(state, effect), found.insert(new).inserted { next.append(new) }
                }
            }
            if next.isEmpty { return found.sorted() }
            newest = next
        }
        return nil
    }
}
