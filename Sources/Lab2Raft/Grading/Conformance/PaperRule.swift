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
    ///   - harms: the only violations of safety that it can lead to, all in the step's term.
    ///   - onlyDelays: whether a step that departs has done too little, which is safe.
    ///   - isOftenHarmless: whether many solutions break it and still make progress.
    init(
        _ source: String, lab: Int = 2, step: Int, earlierStep: @escaping @Sendable (Step) -> Int? = { _ in nil },
        brokenUntil: Int? = nil, for purpose: RuleWording.Purpose, invariants: [LabFailure.Kind] = [],
        harms: [LabFailure.Kind]? = nil, onlyDelays: @escaping @Sendable (Step) -> Bool = { _ in false },
        isOftenHarmless: Bool = false, _ text: String, departure: @escaping @Sendable (Step) throws -> String?
    ) {
        wording = {
            let lesson: Lesson = Lesson(lab: "Lab\(lab)", step: earlierStep($0) ?? step)
            return RuleWording(
                source: source, text: text, lesson: lesson, isOmission: lesson.step == brokenUntil,
                purpose: onlyDelays($0) ? .progress : purpose, invariants: invariants, harms: harms,
                isOftenHarmless: isOftenHarmless)
        }
        self.departure = departure
    }
}

struct RuleWording {
    /// What a departure puts at risk. A report leaves out those that cannot have caused its failure.
    enum Purpose { case safety, progress, durability }

    let source, text: String
    let lesson: Lesson
    let isOmission: Bool
    let purpose: Purpose
    let invariants: [LabFailure.Kind]
    let harms: [LabFailure.Kind]?
    let isOftenHarmless: Bool
}
