import Experiments
import GradePolicy
import Synchronization

/// The optimised build of the graders, which is used as long as its results agree with the debug build's.
package final class FastGraders: Sendable {
    private struct State {
        /// The number of runs of each test.
        var runs: [String: Int] = [:]
        var disagreement: String?
    }

    /// The sampling interval: one in this many runs of a test, starting with the first, is repeated in the debug build
    /// even if it passed.
    private static let runsForEachSample: Int = 100

    let bundle: String
    private let state: Mutex<State> = Mutex(State())

    init(bundle: String) { self.bundle = bundle }

    /// What to tell the user; nil if the builds have always agreed.
    var disagreement: String? { state.withLock { $0.disagreement } }

    /// Executes a run in the optimised build. The debug build repeats every failure and a sample of the passes, and its
    /// outcome takes precedence.
    func outcome(of test: String, seed: UInt64, fast: () throws -> Outcome, ordinary: () throws -> Outcome) rethrows
        -> Outcome
    {
        guard disagreement == nil else { return try ordinary() }
        let first = try fast()
        let isSample = state.withLock { state in
            defer { state.runs[test, default: 0] += 1 }
            return state.runs[test, default: 0].isMultiple(of: Self.runsForEachSample)
        }
        guard first.failure != nil || isSample else { return first }
        let second = try ordinary()
        if first.digest != second.digest || first.failure?.rule != second.failure?.rule {
            let sentence =
                "the fast build and the ordinary one made different runs of \(TestName(test).method) with seed "
                + "0x\(String(seed, radix: 16)), so only the ordinary one was used after that. The results hold, and "
                + "this is no fault of your code."
            state.withLock { $0.disagreement = $0.disagreement ?? sentence }
        }
        return second
    }
}
