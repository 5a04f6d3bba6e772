import Linearizability

/// Random histories of one key in which each update writes a token of its own.
struct TokenHistory {
    enum Kind { case get, put, append, putNothing }

    let clients: Int
    let operations: Int
    /// The kinds of request, which are chosen uniformly.
    let kinds: [Kind]

    /// - Parameters:
    ///   - seed: the random seed.
    ///   - lies: one read in this many returns a stale, invented or truncated value.
    ///   - crashes: one operation in this many never returns.
    func make(seed: UInt64, lies: Int, crashes: Int) -> [ClientOperation<KeyValueModel.Input, KeyValueModel.Output>] {
        var history = RandomHistory(
            dice: Dice(seed: seed), clients: clients, operations: operations, lies: lies, crashes: crashes)
        var written = 0
        var found = [""]
        return history.make(
            KeyValueModel(),
            input: { dice in
                written += 1
                return switch kinds.randomElement(using: &dice)! {
                case .get: .get(key: "x")
                case .put: .put(key: "x", value: "\(written);")
                case .append: .append(key: "x", value: "\(written);")
                case .putNothing: .put(key: "x", value: "")
                }
            },
            answer: { state, input in
                guard case .get = input else { return .done }
                if found.count < 100 { found.append(state) }
                return .value(state)
            },
            lie: { dice, input in
                guard case .get = input else { return .done }
                let old = found.randomElement(using: &dice)!
                let token = "\(Int.random(in: 1...written, using: &dice));"
                return .value([old, old, old + token, token, String(old.dropLast())].randomElement(using: &dice)!)
            })
    }
}

/// The key/value model without `textOperation`, which forces the general search.
struct Unhinted: Model {
    private let model = KeyValueModel()
    var initialState: String { model.initialState }

    func step(_ state: String, _ input: KeyValueModel.Input, _ output: KeyValueModel.Output?) -> String? {
        model.step(state, input, output)
    }

    func isReadOnly(_ input: KeyValueModel.Input, _ output: KeyValueModel.Output?) -> Bool {
        model.isReadOnly(input, output)
    }
}
