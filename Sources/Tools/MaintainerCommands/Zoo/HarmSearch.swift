import RunRecord
import StudentCommands

/// Looks for the harm that an unsafe bug does once its precursors are ignored. It runs all seeds of the bug's own test,
/// and then of the lab's searches, and stops at the first harm.
final class HarmSearch {
    private let grader: Grader
    private let environment: [String: String]
    private var result: VariantResult
    private var harm: Set<String>
    private var remainingTests: ArraySlice<String>
    private var run: Grader.Run?
    /// How much of the current run's results file has been read.
    private var offset: Int = 0

    /// - Parameter lines: the runs that caught the bug, which may show harm already.
    init(after result: VariantResult, with lines: [ResultLine], grader: Grader, environment: [String: String]) throws {
        self.result = result
        self.grader = grader
        self.environment = environment.merging(["LAB_FAILURES": "1000", "LAB_RERUNS": "0"]) { $1 }
        harm = Set(lines.compactMap(\.failure?.harm))
        let searches: [String] = try grader.searchTests().filter { $0 != result.expectedTest }
        remainingTests = ArraySlice([result.expectedTest].compactMap(\.self) + searches)
    }

    /// - Returns: the bug's result with its harm; nil while the search continues.
    func poll() throws -> VariantResult? {
        if let run {
            let isOver: Bool = run.isOver
            harm.formUnion(run.results(from: &offset).compactMap(\.failure?.harm).prefix(1))
            guard isOver || !harm.isEmpty else { return nil }
            giveUp()
        }
        if harm.isEmpty, let test = remainingTests.popFirst() {
            offset = 0
            run = try grader.start([test], environment: environment)
            return nil
        }
        result.harm = harm.sorted()
        return result
    }

    func giveUp() {
        run?.kill()
        run = nil
    }
}
