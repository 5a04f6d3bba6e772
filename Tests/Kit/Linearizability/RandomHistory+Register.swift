import Linearizability

typealias RegisterEntry = ClientOperation<CompareAndSetRegister.Input, CompareAndSetRegister.Output>

extension RandomHistory {
    /// Reads, writes and, optionally, compare-and-set operations on a few values.
    func register(values: Int, hasCompareAndSet: Bool = true) -> [RegisterEntry] {
        var history = self
        return history.make(
            CompareAndSetRegister(),
            input: { dice in
                let a = Int.random(in: 0..<values, using: &dice)
                let b = Int.random(in: 0..<values, using: &dice)
                return [.read, .write(a), hasCompareAndSet ? .compareAndSet(old: a, new: b) : .read]
                    .randomElement(using: &dice)!
            },
            answer: { state, input in
                switch input {
                case .read: .value(state)
                case .write: .done
                case .compareAndSet(let old, _): .matched(state == old)
                }
            },
            lie: { dice, input in
                switch input {
                case .read: .value(Int.random(in: 0..<values, using: &dice))
                case .write: .done
                case .compareAndSet: .matched(Bool.random(using: &dice))
                }
            })
    }
}
