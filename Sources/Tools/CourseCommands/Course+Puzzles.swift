import CourseFile
import Foundation
import GradePolicy

/// A puzzle's code is a solution, so it must wait until the work that it solves can no longer be handed in.
extension Course {
    /// Why students must not see a solution of these parts yet; nil if they may.
    func objection(toRevealing parts: [String], at now: Date) -> String? {
        // Without a time zone, a deadline has passed only when it has passed everywhere.
        let zone: TimeZone? = timeZone ?? TimeZone(secondsFromGMT: -12 * 60 * 60)
        for part in parts.reversed() {
            for policy in policies(of: part) {
                let lateness: Int = max(policy.limit ?? 0, policy.grace ?? 0)
                guard let deadline = policy.deadline, Timestamp(now).minutes(after: deadline, in: zone) ?? 0 <= lateness
                else { continue }
                let isAnywhere: Bool = Timestamp(now).minutes(after: deadline, in: nil) == nil && timeZone == nil
                return "\(part), which is open until "
                    + (lateness > 0 ? "\(LatePolicy.text(minutes: lateness)) after " : "") + "\(deadline)"
                    + (isAnywhere ? " in any time zone" : "") + ". Release again after that."
            }
        }
        return objection(toRevealingUndated: parts)
    }

    /// Why waiting would not help: some of these parts never close, and the course file does not ask to reveal them.
    private func objection(toRevealingUndated parts: [String]) -> String? {
        let undated: [String] = parts.filter { part in
            policies(of: part).contains { $0.deadline == nil || $0.limit == nil }
                && !revealedParts.contains { LabName.part(part, isIn: $0) }
        }
        guard !undated.isEmpty else { return nil }
        let revealed: [String] = revealedParts + undated
        return "\(undated.joined(separator: ", ")), for which \(Self.fileName) lacks a deadline or a late-limit. Add "
            + "both, or write 'reveal = \(revealed.joined(separator: ", "))' below [puzzles]."
    }

    /// A part's own deadline may be only a checkpoint, after which the part is graded again with its lab.
    private func policies(of part: String) -> [LatePolicy] {
        let ofLab: LatePolicy? = LabName.lab(of: part).map { latePolicy(of: $0) }
        return [latePolicy(of: part)] + [ofLab].compactMap(\.self).filter { $0.deadline != nil }
    }

    /// The notes of `labs init`: what each puzzle waits for.
    func puzzleNotes(in catalogue: TestCatalogue) throws -> [String] {
        var waiting: [[String]: [String]] = [:]
        for puzzle in puzzles.isEmpty ? [] : try Puzzle.all() where puzzles[puzzle.number] != nil {
            let solved: [String] = try puzzle.solved(of: parts(of: catalogue.parts), in: catalogue)
            if !solved.isEmpty { waiting[solved, default: []].append("\(puzzle.number)") }
        }
        return waiting.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { solved, numbers in
            let start: String = "these puzzles are held back"
            let list: String = numbers.joined(separator: ", ")
            if let objection = objection(toRevealingUndated: solved) {
                return "\(start): \(list). Their code solves \(objection)"
            }
            return "\(start) until \(solved[solved.count - 1]) is released, and every deadline and late limit of "
                + "\(solved.joined(separator: ", ")) has passed, because their code solves that work: \(list)."
        }
    }
}
