import RunRecord
import Harness

/// A rule of the paper, as a predicate on one kind of observed step.
final class PaperRule<Step>: Sendable {
    let wording: @Sendable (Step) -> RuleWording
    /// What the server did instead, as a sentence without its subject; nil if the step follows the rule.
    let departure: @Sendable (Step) throws -> String?

    /// - Parameters:
    ///   - source: its place in the paper.
    ///   - step: the step on the lab's page that teaches it.
    ///   - earlierStep: the step that already teaches this case of the rule, if there is one.
    ///   - brokenUntil: the step before which correct code breaks it, and still passes its tests.
    ///   - invariants: the failures that say the same if they occur in the same step.
    init(
        _ source: String, lab: Int = 2, step: Int, earlierStep: @escaping @Sendable (Step) -> Int? = { _ in nil },
        brokenUntil: Int? = nil, for purpose: RuleWording.Purpose, invariants: [LabFailure.Kind] = [],
        _ text: String, departure: @escaping @Sendable (Step) throws -> String?
    ) {
        wording = {
            let lesson: Lesson = Lesson(lab: "Lab\(lab)", step: earlierStep($0) ?? step)
            return RuleWording(
                source: source, text: text, lesson: lesson, isOmission: lesson.step == brokenUntil, purpose: purpose,
                invariants: invariants)
        }
        self.departure = departure
    }
}

struct RuleWording: Equatable {
    /// What a departure puts at risk. A report leaves out those that cannot have caused its failure.
    enum Purpose { case safety, progress, durability }

    let source, text: String
    let lesson: Lesson
    let isOmission: Bool
    let purpose: Purpose
    let invariants: [LabFailure.Kind]
}
