import Foundation

/// Makes failed XCTest assertions cost a test its points. By itself, XCTest would only print them.
struct Assertions {
    /// Whether `grade` is running. If so, an XCTest failure between two runs comes from the harness itself.
    var isGrading: Bool = false
    /// The first assertion that failed outside a scenario.
    private var outside: LabFailure?
    /// The scenarios that have been scored.
    private var scored: [(scorekeeper: Scorekeeper, results: [RunResult])] = []

    /// - Returns: whether XCTest should show the failure. Inside a run, the run's report does that.
    mutating func didFail(_ description: String, at source: SourceLine) -> Bool {
        let file: String = URL(fileURLWithPath: source.file).lastPathComponent
        let text: String = description.hasSuffix(" - ") ? String(description.dropLast(3)) : description
        var failure: LabFailure = LabFailure(.assertionFailed, message: "\(file):\(source.line): \(text)")
        failure.assertion = source
        // The diagnosis repeats a run after its test has ended.
        if isGrading || FatalEnding.world != nil {
            FatalEnding.world?.simulator.stop(with: failure)
            return FatalEnding.world == nil
        }
        guard outside == nil else { return true }
        outside = failure
        for (scorekeeper, results) in scored { scorekeeper.revise(results, to: results.map(applied)) }
        return true
    }

    /// An assertion outside the scenario fails every run.
    func applied(to result: RunResult) -> RunResult {
        var result: RunResult = result
        if result.earnsPoints { result.restOfTest?.finding = outside.map(Judge.strict.cite) }
        result.failure = result.failure ?? outside
        return result
    }

    mutating func didScore(_ results: [RunResult], in scorekeeper: Scorekeeper) {
        scored.append((scorekeeper, results))
    }
}

extension LabFailure.Kind {
    /// One of XCTest's assertions failed.
    fileprivate static let assertionFailed: Self = Self(rawValue: "assertionFailed")
}
