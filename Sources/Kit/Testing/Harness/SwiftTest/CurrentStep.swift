import Foundation
import RunRecord

/// The step of a lab's page that the student is working on. Correct code of that step still breaks the rules of later
/// steps, so those rules must not be blamed for a failure.
struct CurrentStep {
    private let page: LabPage
    let number: Int
    /// Whether `LAB_STEP` names it. Otherwise it is the test's own step, and later steps may have code too.
    let isChosen: Bool

    /// Unlike `StepSelection.number`, it also holds for a test that runs alone, as in `labs watch`.
    private static let variable: Int? = ProcessInfo.processInfo.environment[StepSelection.variable].flatMap { Int($0) }

    /// Nil if the test is on no page.
    init?(of test: String, chosen: Int? = Self.variable) {
        guard let page = LabPage.of(test), let own = page.step(of: test) else { return nil }
        let named: LabPage.Step? = page.steps.first { $0.number == chosen && $0.position(of: test) != nil }
        self.page = page
        number = (named ?? own).number
        isChosen = named != nil
    }

    /// A test passes without the work of later steps. Wrong work there can fail it, so unless the student has named the
    /// step, a departure is postponed only if it shows that a later step is unwritten.
    func postpones(_ departure: Departure) -> Bool {
        guard isChosen || departure.isOmission, let place = departure.lesson.flatMap(page.place) else {
            return false
        }
        return place.page.lab == page.lab && place.step.number > number
    }

    func postpones(_ warning: Citation) -> Bool {
        warning.severity != .safety && page.numbersOfSteps(teaching: warning).first ?? 0 > number
    }

    /// The warning about the student's most recent work, with the step that teaches its requirement.
    func latestTaught(of warnings: [Finding]) -> (warning: Finding, step: Int)? {
        let taught: [(warning: Finding, step: Int)] = warnings.compactMap { warning in
            page.numbersOfSteps(teaching: warning.citation).last { $0 <= number }.map { (warning, $0) }
        }
        return taught.min { $0.step > $1.step }
    }
}

extension RunVerdict {
    /// The verdict without the warnings about steps after the one that `LAB_STEP` names.
    func withoutLaterWarnings(in test: String) -> RunVerdict {
        guard !warnings.isEmpty, let step = CurrentStep(of: test), step.isChosen else { return self }
        var verdict: RunVerdict = self
        verdict.warnings.removeAll { step.postpones($0.citation) }
        return verdict
    }
}
