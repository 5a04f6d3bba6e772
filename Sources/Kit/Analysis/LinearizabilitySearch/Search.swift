/// The search for a linearization of one partition: an order of its operations that respects real time and that the
/// model accepts.
///
/// This is Wing and Gong's depth-first search with Lowe's memoization, using compact keys. Operations are ranked by
/// return time. If `rank` is the lowest rank not yet linearized, an operation of higher rank can be linearized only if
/// it was called before `rank` returned. So a configuration consists of that rank, one bit for each operation that was
/// pending then, and the state. It takes a few words, however long the history is.
///
/// Three rules prune redundant branches:
/// * A pending read that fits the state is linearized immediately.
/// * Among pending operations with the same effect, only the first to return is tried.
/// * If two configurations differ only in their optional operations, one that used a subset subsumes the other.
///
/// Backtracking from a late violation would visit every configuration of the history before it. So a search that makes
/// no progress tries to show that no configuration at all, a few ranks earlier, gets any further.
package struct Search {
    private let window: Window
    private let effectOf: [Int]
    /// For each effect, whether several operations have it.
    private let hasTwins: [Bool]
    /// For each operation, whether it is linearized as soon as the model accepts it. True for reads marked as certain.
    private let isEager: [Bool]
    /// For each operation, its bit in the mask, which is unique among concurrent operations. It is -1 for an operation
    /// that can be linearized repeatedly.
    private var bitOf: [Int]
    /// The number of mask words for operations that returned. The words for optional operations follow them.
    private let returnedWords: Int
    private let openWords: Int
    private var words: Int { returnedWords + openWords }

    /// A configuration on the search stack, with the index of its next candidate.
    private struct Frame {
        var rank = 0
        var state = 0
        var next = 0
        /// The offset of this frame's bits in `masks`.
        var mask = 0
        /// How many operations of `path` are linearized.
        var depth = 0
    }

    /// For each frame on the stack, the bit mask of its linearized operations.
    private var masks: [UInt64]
    /// The linearized operations, in order. Entries beyond the current depth are stale.
    private var path: [Int] = []
    /// Whether the model is known to have few states, so that no repeatable effect is endless.
    private var hasFewStates: Bool = false
    /// After this many steps without reaching a new rank, the search asks whether it is at a dead end.
    package var patience: Int = 20_000

    /// Roughly how many ordinary steps take as long as creating this search.
    package var setupCost: Int { (effectOf.count + window.size) / 2 }
    /// The same for one of its steps, which may scan all optional operations.
    package var stepCost: Int { 1 + window.optional.count / 32 }

    package enum Result {
        case found([Int])
        /// No order exists. Holds the longest valid prefix, and the lowest rank that is missing from it.
        case none(longest: [Int], rank: Int)
        /// A repeatable effect changes the state each time, so the state space may be infinite.
        case endless(effect: Int)
        case exhausted
    }

    /// Creates a search in which every operation that returned must be linearized.
    package init(_ history: NumberedHistory) {
        self.init(history, Relaxation(of: history))
    }

    package init(_ history: NumberedHistory, _ relaxation: Relaxation) {
        effectOf = relaxation.effectOf
        let isCertain = relaxation.isCertain
        window = Window(history, isCertain: isCertain, optional: relaxation.candidates)
        hasTwins = history.hasTwins
        isEager = history.calls.indices.map { isCertain[$0] && history.isReadOnly[$0] }
        returnedWords = (window.slots + 63) / 64
        bitOf = window.slotOf
        var openBits = 0
        // Operations without a return stay pending forever, so their bits are never reused.
        for operation in window.optional {
            bitOf[operation] = relaxation.isRepeatable[effectOf[operation]] ? -1 : returnedWords * 64 + openBits
            if bitOf[operation] >= 0 { openBits += 1 }
        }
        openWords = (openBits + 63) / 64
        masks = Array(repeating: 0, count: returnedWords + openWords)
    }

    /// Runs the search.
    /// - Parameters:
    ///   - transitions: the model's transition cache, which the search updates.
    ///   - steps: the maximum number of model steps. On return, it holds the unused steps.
    package mutating func run(_ transitions: inout Transitions, steps: inout Int) -> Result {
        var seen = SeenConfigurations(returnedWords: returnedWords, openWords: openWords)
        // The longest path so far, its rank, and the length of its common prefix with the current path.
        var longest: [Int] = []
        var longestRank = 0
        var common = 0
        var stepsAtProgress: Int = steps
        var frames = [Frame()]
        takeReads(&frames[0], &transitions, &steps)
        while let frame = frames.last {
            if frame.rank >= longestRank, frame.depth > longest.count || frame.rank > longestRank {
                longest.replaceSubrange(common..., with: path[common..<frame.depth])
                if frame.rank > longestRank { stepsAtProgress = steps }
                longestRank = frame.rank
                common = frame.depth
            }
            guard frame.rank < window.ranked.count else { return .found(Array(path[..<frame.depth])) }
            guard steps > 0 else { return .exhausted }
            if stepsAtProgress - steps > patience {
                if isDeadEnd(longestRank, reachedBy: frames, &transitions) { break }
                patience *= 2
            }
            if let effect = advance(&frames, &seen, &transitions, &steps) { return .endless(effect: effect) }
            common = min(common, frames.last?.depth ?? 0)
        }
        return .none(longest: longest, rank: longestRank)
    }

    /// Tries the top frame's next candidate, or removes the frame if it has none.
    /// - Returns: a repeatable effect that changes the state each time, if the candidate has one.
    @inline(__always)
    private mutating func advance(
        _ frames: inout [Frame], _ seen: inout SeenConfigurations, _ transitions: inout Transitions, _ steps: inout Int
    ) -> Int? {
        let frame: Frame = frames[frames.count - 1]
        guard let (operation, state) = nextCandidate(of: &frames[frames.count - 1], &transitions, &steps) else {
            frames.removeLast()
            return nil
        }
        let effect = effectOf[operation]
        if bitOf[operation] < 0, !hasFewStates, transitions.step(state, effect) != state { return effect }
        var child = Frame(rank: frame.rank, state: state, mask: frame.mask + words, depth: frame.depth)
        if masks.count < child.mask + words { masks.append(contentsOf: repeatElement(0, count: words)) }
        for word in 0..<words { masks[child.mask + word] = masks[frame.mask + word] }
        linearize(operation, in: &child)
        takeReads(&child, &transitions, &steps)
        if seen.insert(rank: child.rank, state: state, masks, from: child.mask) { frames.append(child) }
        return nil
    }

    /// Returns true only if no order gets past this rank. All calls together take at most as many steps as the longest
    /// wait for progress.
    private func isDeadEnd(_ rank: Int, reachedBy frames: [Frame], _ transitions: inout Transitions) -> Bool {
        var steps: Int = patience / 2
        let updates: [Int] = effectOf.indices.filter { !isEager[$0] }.map { effectOf[$0] }
        guard let states = transitions.closure(of: frames.map(\.state), under: updates, steps: &steps) else {
            return false
        }
        var probe: Search = self
        probe.masks = Array(repeating: 0, count: words)
        probe.path = []
        probe.hasFewStates = true
        // The subsets of many optional operations take long to try, and matter little within a few ranks.
        var twins: [Int: Int] = [:]
        for operation in window.optional { twins[effectOf[operation], default: 0] += 1 }
        for operation in window.optional where twins[effectOf[operation]]! > 2 { probe.bitOf[operation] = -1 }
        var distance: Int = 1
        while distance < rank, steps > 0 {
            if !probe.mayPass(rank, from: rank - distance, in: states, &transitions, &steps) { return true }
            distance *= 2
        }
        return false
    }

    /// Searches from every configuration of the rank `start`: each state, with each subset of the pending updates. It
    /// never hurts to have all pending reads behind, and all optional operations ahead.
    /// - Returns: true if one of them gets past `goal`, or if the steps run out.
    private mutating func mayPass(
        _ goal: Int, from start: Int, in states: [Int], _ transitions: inout Transitions, _ steps: inout Int
    ) -> Bool {
        let pending: [Int] = (0..<window.pendingCount(at: start)).compactMap { window.candidate($0, at: start) }
        let reads: [Int] = pending.filter { isEager[$0] }
        let updates: [Int] = pending.filter { !isEager[$0] }
        guard updates.count < 32 else { return true }
        var seen = SeenConfigurations(returnedWords: returnedWords, openWords: openWords)
        for subset in 0..<1 << updates.count {
            let done: [Int] = reads + updates.indices.filter { subset >> $0 & 1 == 1 }.map { updates[$0] }
            for state in states {
                steps -= 1
                var frames: [Frame] = [Frame(rank: start, state: state)]
                for word in 0..<words { masks[word] = 0 }
                for operation in done { linearize(operation, in: &frames[0]) }
                takeReads(&frames[0], &transitions, &steps)
                guard steps > 0 else { return true }
                guard seen.insert(rank: frames[0].rank, state: state, masks, from: 0) else { continue }
                while let frame = frames.last {
                    guard frame.rank <= goal, steps > 0 else { return true }
                    _ = advance(&frames, &seen, &transitions, &steps)
                }
            }
        }
        return false
    }

    /// Returns the next candidate that is not yet linearized and that the model accepts, with the resulting state.
    private func nextCandidate(
        of frame: inout Frame, _ transitions: inout Transitions, _ steps: inout Int
    ) -> (operation: Int, state: Int)? {
        while let operation = window.candidate(frame.next, at: frame.rank) {
            let number = frame.next
            frame.next += 1
            if isLinearized(operation, in: frame) || hasEarlierTwin(operation, number, frame) { continue }
            steps -= 1
            guard let state = transitions.step(frame.state, effectOf[operation]) else { continue }
            // Skip an optional operation that would leave the state unchanged.
            if state != frame.state || window.rankOf[operation] != .max { return (operation, state) }
        }
        return nil
    }

    /// Whether an earlier candidate with the same effect is still available. That candidate is always preferred.
    private func hasEarlierTwin(_ operation: Int, _ number: Int, _ frame: Frame) -> Bool {
        guard hasTwins[effectOf[operation]] else { return false }
        for earlier in 0..<number {
            guard let twin = window.candidate(earlier, at: frame.rank) else { return false }
            if effectOf[twin] == effectOf[operation], !isLinearized(twin, in: frame) { return true }
        }
        return false
    }

    /// Linearizes every pending read that fits. Reads do not change the state, so delaying them never helps.
    private mutating func takeReads(_ frame: inout Frame, _ transitions: inout Transitions, _ steps: inout Int) {
        var number = 0
        while frame.rank < window.ranked.count, number < window.pendingCount(at: frame.rank) {
            let operation = window.candidate(number, at: frame.rank)!
            number += 1
            guard isEager[operation], !isLinearized(operation, in: frame) else { continue }
            steps -= 1
            guard transitions.step(frame.state, effectOf[operation]) != nil else { continue }
            let rank = frame.rank
            linearize(operation, in: &frame)
            if frame.rank != rank { number = 0 }
        }
    }

    /// Appends an operation to the path, and advances the frame to the lowest rank that is not yet linearized.
    private mutating func linearize(_ operation: Int, in frame: inout Frame) {
        if frame.depth < path.count { path[frame.depth] = operation } else { path.append(operation) }
        frame.depth += 1
        guard bitOf[operation] >= 0 else { return }
        masks[frame.mask + bitOf[operation] / 64] |= 1 << UInt64(bitOf[operation] % 64)
        while frame.rank < window.ranked.count, isLinearized(window.ranked[frame.rank], in: frame) {
            // Clear the bit, because an operation that was called later may reuse it.
            let bit = bitOf[window.ranked[frame.rank]]
            masks[frame.mask + bit / 64] &= ~(1 << UInt64(bit % 64))
            frame.rank += 1
        }
    }

    private func isLinearized(_ operation: Int, in frame: Frame) -> Bool {
        if window.rankOf[operation] < frame.rank { return true }
        let bit = bitOf[operation]
        return bit >= 0 && masks[frame.mask + bit / 64] & 1 << UInt64(bit % 64) != 0
    }
}
