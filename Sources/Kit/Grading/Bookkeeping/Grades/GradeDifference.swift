/// Why a student's grade differs between two lists.
struct GradeDifference {
    let old, new: ListedGrade?
    /// The submissions that were in the class folder both times.
    let common: Set<String>
    /// The names of those `AssignmentGrades.matchInputs` that changed.
    let rematched: [String]

    private var moved: Set<String> { Set(old?.submissions ?? []).symmetricDifference(new?.submissions ?? []) }

    private func differs(_ input: String) -> Bool { old?.inputs[input] ?? new?.inputs[input] != new?.inputs[input] }

    /// Whether a new run, a new or edited adjustment or a change of points accounts for it, and hides no other cause.
    var isExplained: Bool {
        guard let old, let new else { return false }
        let added: [ListedGrade.Row] = new.rows(addedTo: old)
        // A row is not new if the student has only joined the team that it names.
        if added.contains(where: \.isOfTeam), differs(ListedGrade.teamInput) { return false }
        if added.contains(where: \.kind.replacesScore) { return true }
        let isNewAttempt: Bool =
            !common.isSuperset(of: new.submissions) && (moved.isDisjoint(with: common) || old.account == new.account)
        let missing: [ListedGrade.Row] = old.rows(missingIn: new)
        guard moved.isEmpty || isNewAttempt, missing.allSatisfy(\.kind.concernsLateness) else { return false }
        let isNewWork: Bool = !moved.isEmpty || differs(GradeRecord.Basis.submissionInput)
        if new.hasOtherPenalty(than: old) {
            if !missing.isEmpty || differs(ScoreAdjuster.policyInput) { return false }
            if differs(ScoreAdjuster.hoursInput), !added.contains(where: { $0.kind == .lateHours }) { return false }
            if !isNewWork, differs(ScoreAdjuster.timeInput) || new.hasFirstTime(since: old) { return false }
        }
        return isNewWork || !added.isEmpty || old.values.earned != new.values.earned || old.maximum != new.maximum
    }

    /// Names the adjustments that have gone, as an addition to `cause`.
    var missingRows: String {
        let rows: [ListedGrade.Row] = old?.rows(missingIn: new) ?? []
        let names: [String] = rows.map { row in row.reason?.debugDescription ?? row.kind.rawValue }
        return rows.isEmpty ? "" : " (no longer applied: \(names.joined(separator: ", ")))"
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
