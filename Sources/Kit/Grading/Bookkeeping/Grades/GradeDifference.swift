/// Why a student's grade differs between two lists.
struct GradeDifference {
    let old, new: ListedGrade?
    /// The submissions that were in the class folder both times.
    let common: Set<String>
    /// The names of those `AssignmentGrades.matchInputs` that changed.
    let rematched: [String]
    /// The keys of the adjustments and of the code that counted earlier, and have been replaced since.
    let former: [Int]

    /// The rows that are back, perhaps in an old copy of the file.
    private var restored: [ListedGrade.Row] {
        guard let new else { return [] }
        return new.rows(addedTo: old).filter { former.contains(new.key(of: $0)) }
    }

    private var isOldWork: Bool { old?.keyOfWork != new?.keyOfWork && new?.keyOfWork.map(former.contains) == true }

    private var moved: Set<String> { Set(old?.submissions ?? []).symmetricDifference(new?.submissions ?? []) }

    private func differs(_ input: String) -> Bool { old?.inputs[input] ?? new?.inputs[input] != new?.inputs[input] }

    /// Whether a new run with the same kit, a new or edited adjustment or a change of points accounts for it, and hides
    /// no other cause.
    var isExplained: Bool {
        guard let old, let new, restored.isEmpty else { return false }
        let added: [ListedGrade.Row] = new.rows(addedTo: old)
        let missing: [ListedGrade.Row] = old.rows(missingIn: new)
        // A row is not new if the student has only joined the team that it names.
        let isTeamRowNew: Bool = !differs(ListedGrade.teamInput)
        if added.contains(where: { $0.kind.replacesScore && (isTeamRowNew || !$0.isOfTeam) }) {
            // Points are added to a score, so an edit of the score does not account for their loss.
            return !(old.values.rows.contains { $0.kind == .score } && missing.contains { $0.kind == .points })
        }
        if added.contains(where: \.isOfTeam), !isTeamRowNew { return false }
        let isNewAttempt: Bool =
            !common.isSuperset(of: new.submissions) && (moved.isDisjoint(with: common) || old.account == new.account)
        guard moved.isEmpty || isNewAttempt, !isOldWork, missing.allSatisfy(\.kind.concernsLateness) else {
            return false
        }
        let isNewWork: Bool = !moved.isEmpty || differs(GradeRecord.Basis.submissionInput)
        if !isNewWork, differs(GradeRecord.Basis.kitInput), old.values.earned != new.values.earned { return false }
        if new.hasOtherPenalty(than: old) {
            if !missing.isEmpty || differs(ScoreAdjuster.policyInput) { return false }
            if differs(ScoreAdjuster.hoursInput), !added.contains(where: { $0.kind == .lateHours }) { return false }
            let isRegranted: Bool = new.inputs[ScoreAdjuster.moodleInput] != nil && differs(ScoreAdjuster.moodleInput)
            if !isNewWork, isRegranted || differs(ScoreAdjuster.timeInput) || new.hasFirstTime(since: old) {
                return false
            }
        }
        return isNewWork || !added.isEmpty || old.values.earned != new.values.earned || old.maximum != new.maximum
    }

    /// Names what has gone or come back, as an addition to `cause`.
    var details: String {
        [("no longer applied", old?.rows(missingIn: new) ?? []), ("applied again", restored)].map { label, rows in
            let names: [String] = rows.map { $0.reason?.debugDescription ?? $0.kind.rawValue }
            return rows.isEmpty ? "" : " (\(label): \(names.joined(separator: ", ")))"
        }.joined() + (isOldWork ? " (back to earlier code)" : "")
    }

    var cause: String {
        if !moved.isDisjoint(with: common) {
            guard let new, old?.account == new.account, !moved.isSubset(of: common) else {
                let names: String = rematched.joined(separator: " and ")
                return "\(names.isEmpty ? "the roster, the teams or the matching" : names) changed"
            }
            return common.isSuperset(of: new.submissions) ? "the later attempt was removed" : "there is a new attempt"
        }
        if !moved.isEmpty {
            return new?.submissions.isEmpty ?? true ? "it is no longer in the class folder" : "the submission changed"
        }
        guard let old, let new else { return (["the adjustments"] + rematched).joined(separator: " or ") + " changed" }
        if old.value == new.value { return "the gradebook's maximum changed" }
        if old.values.isIncomplete { return "its grading has finished" }
        var changed: [String] = new.inputs.keys.filter(differs).sorted()
        let (time, shared): (String, String) = (ScoreAdjuster.timeInput, ScoreAdjuster.teamTimeInput)
        if new.hasFirstTime(since: old) || new.inputs[time] == nil && differs(time) { changed.append(time) }
        if changed.isEmpty, old.inputs[shared] == nil, new.inputs[shared] != nil { return "\(shared) now applies" }
        if (old.inputs[shared] == nil) != (new.inputs[shared] == nil) { changed.append(shared) }
        if changed.isEmpty, new.submissions.isEmpty { return "the points changed" }
        // With the same inputs and the same earned score, only an earlier kit's count of the time can differ.
        if changed.isEmpty, old.values.earned == new.values.earned { return "lateness is now counted in elapsed hours" }
        return changed.isEmpty ? "the tests ran again" : changed.joined(separator: " and ") + " changed"
    }
}
