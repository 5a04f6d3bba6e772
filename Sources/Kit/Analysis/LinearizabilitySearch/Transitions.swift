/// What is known of a model: each state that was met has a number, the first one 0, and its latest answers are kept.
package struct Transitions {
    private struct Answer {
        var state: Int32 = -1
        var effect: Int32 = -1
        /// The state after it; -1 if there is none.
        var next: Int32 = -1
    }

    /// Each has a place, by state and effect; of those with the same place the last is known. A model with few states
    /// is seldom asked. One with ever new states is hardly ever asked the same again, and a table of all its
    /// answers took a fifth of the time, for it fits no cache.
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
}
