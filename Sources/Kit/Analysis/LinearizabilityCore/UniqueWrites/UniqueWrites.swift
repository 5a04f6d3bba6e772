import LinearizabilitySearch

/// Looks for a linearization of the operations on a string, where each update writes a unique token. It takes O(n log
/// n) time, plus time linear in the bytes read.
/// - Returns: the outcome, which is never `exhausted`.
func linearize(_ history: TextHistory) -> LinearizationResult {
    let epochs = Epochs(history)
    let certain = epochs.clash?.rank ?? history.ranked.count
    let arrangement = Arrangement(history, epochs, certain: certain)
    guard arrangement.suspects.isEmpty else { return firstRefutation(history, epochs, arrangement.suspects) }
    guard let clash = epochs.clash else { return .found(arrangement.order) }
    return .none(refutation(history, longest: arrangement.order, stuck: clash.rank, suspects: clash.reads))
}

/// Finds the first return at which the history stops being linearizable, and the evidence for it.
/// - Parameter suspects: operations that are not linearizable together. Their last return bounds the search.
private func firstRefutation(_ history: TextHistory, _ epochs: Epochs, _ suspects: [Int]) -> LinearizationResult {
    func returns(of suspects: [Int]) -> Int { suspects.map { history.rankOf[$0] }.max()! + 1 }
    var suspects = suspects
    var longest: [Int] = []
    var explained = 0
    var unexplained = returns(of: suspects)
    // The answer is usually at or just before that bound, so step back exponentially and then bisect.
    var step = 1
    while unexplained - explained > 1 {
        let count = max(unexplained - step, (explained + unexplained) / 2)
        let arrangement = Arrangement(history, epochs, certain: count)
        if arrangement.suspects.isEmpty {
            explained = count
            longest = arrangement.order
        } else {
            suspects = arrangement.suspects
            unexplained = returns(of: suspects)
        }
        step *= 2
    }
    return .none(refutation(history, longest: longest, stuck: explained, suspects: suspects))
}

private func refutation(_ history: TextHistory, longest: [Int], stuck: Int, suspects: [Int]) -> Refutation {
    // Keep the initial empty writes. If they were optional, they could take effect later and hide the violation.
    let contradiction = Contradiction(suspects: suspects + history.emptyWrites, context: history.updates(in: suspects))
    return Refutation(longest: longest, stuck: history.ranked[stuck], source: .sorting(contradiction))
}

/// The operations on one string, where each update writes a unique token.
struct TextHistory {
    private(set) var operations: [TextOperation]
    let calls: [Int]
    let ends: [Int?]
    /// The operations that returned, in order of return.
    let ranked: [Int]
    /// For each operation, its index in `ranked`; `Int.max` if it never returned.
    let rankOf: [Int]
    /// All operations, in call order.
    let called: [Int]
    let tokens: TokenTable
    /// For each token, the update that writes it.
    let updates: [Int]
    /// Initial writes of the empty string, which are treated as reads of the empty string.
    let emptyWrites: [Int]

    /// - Returns: nil if a token isn't unique, or a value could be made of tokens in two ways.
    init?(_ history: [ClientOperation<TextOperation, Never>]) {
        operations = history.map(\.input)
        calls = history.map(\.call)
        ends = history.map(\.end)
        emptyWrites = Self.firstEmptyWrites(operations, calls: calls, ends: ends)
        for place in emptyWrites { operations[place] = .read("") }
        var texts: [String] = []
        var updates: [Int] = []
        var hasAppends = false
        for (place, operation) in operations.enumerated() {
            switch operation {
            case .write(let text):
                texts.append(text)
                updates.append(place)
            case .append(let text):
                texts.append(text)
                updates.append(place)
                hasAppends = true
            case .read: break
            }
        }
        guard let tokens = TokenTable(texts, areJoined: hasAppends) else { return nil }
        self.tokens = tokens
        self.updates = updates
        (called, ranked) = Self.sorted(calls: calls, ends: ends)
        var rankOf = Array(repeating: Int.max, count: history.count)
        for (rank, place) in ranked.enumerated() { rankOf[place] = rank }
        self.rankOf = rankOf
    }

    /// The updates whose tokens appear in the results of these reads, as far as the results can be parsed.
    func updates(in reads: [Int]) -> [Int] {
        reads.flatMap { place -> [Int] in
            guard case .read(var text) = operations[place] else { return [] }
            var found: [Int] = []
            text.withUTF8 { bytes in
                var offset = 0
                while let token = tokens.token(at: offset, of: bytes) {
                    found.append(updates[token.number])
                    offset = token.end
                }
            }
            return found
        }
    }

    /// Writes of the empty string that returned before any other update was called. Clients initialize keys this way.
    private static func firstEmptyWrites(_ operations: [TextOperation], calls: [Int], ends: [Int?]) -> [Int] {
        var firstCall = Int.max
        for (place, operation) in operations.enumerated() {
            switch operation {
            case .write(let text) where !text.isEmpty: firstCall = min(firstCall, calls[place])
            case .append: firstCall = min(firstCall, calls[place])
            default: break
            }
        }
        return operations.indices.filter { operations[$0] == .write("") && ends[$0].map { $0 < firstCall } ?? false }
    }

    private static func sorted(calls: [Int], ends: [Int?]) -> (called: [Int], ranked: [Int]) {
        let called = calls.indices.sorted { (calls[$0], $0) < (calls[$1], $1) }
        let ranked = ends.indices.filter { ends[$0] != nil }.sorted { (ends[$0]!, $0) < (ends[$1]!, $1) }
        return (called, ranked)
    }
}
