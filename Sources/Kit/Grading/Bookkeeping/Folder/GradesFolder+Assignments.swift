import CourseFile
import GradePolicy
import Grading

/// Decides which assignment a command means, and which of the stored assignments count.
extension GradesFolder {
    /// The assignment that `labs grade` is working on.
    struct Target {
        let assignment: Assignment
        let requestedParts, command: [String]
        /// The assignment that it supersedes.
        let predecessor: Assignment?
    }

    /// The assignments that give grades, sorted by their parts. The others only keep their records.
    package var assignments: [Assignment] {
        let candidates: [Assignment] = candidates
        return candidates.filter { successor(of: $0, among: candidates) == nil }
    }

    var candidates: [Assignment] {
        let others: [Assignment] = storedAssignments.filter {
            $0.key != target?.assignment.key && facts[$0.key]?.isWithdrawn != true && !isUnfinished($0)
        }
        return (others + [target?.assignment].compactMap(\.self)).sorted { $0.key < $1.key }
    }

    /// Whether the grading of a successor was interrupted. Facts are stored only when all submissions are graded.
    func isUnfinished(_ new: Assignment) -> Bool {
        facts[new.key] == nil && storedAssignments.contains { new.isVariant(of: $0) && facts[$0.key] != nil }
    }

    /// Whether two assignments are the same command at different times, as `Lab2` is before and after the course adds
    /// a part. Their titles cannot tell, because `Lab2A Lab2B` is called `Lab2` too.
    private func isSameCommand(_ new: Assignment, with own: Facts, as old: Assignment) -> Bool {
        let smaller: Facts? = new.parts.count < old.parts.count ? own : facts[old.key]
        // The kits that stored neither the command nor its parts never superseded anything.
        return new.isVariant(of: old)
            && Set(new.parts).symmetricDifference(old.parts).allSatisfy {
                smaller?.wouldInclude($0) ?? (own.command != nil || own.requestedParts != nil)
            }
    }

    /// The assignment's title, or its key if it would otherwise take the column of one that is at least as large.
    func name(of assignment: Assignment) -> String {
        let isTaken: Bool = assignments.contains {
            $0.title == assignment.title && $0.key != assignment.key && $0.parts.count >= assignment.parts.count
                && facts[$0.key]?.column == facts[assignment.key]?.column
        }
        return isTaken ? assignment.key : assignment.title
    }

    /// The assignments that `--assignment` means. Of those that share a title, it prefers the one that is shown by it.
    package func assignments(called name: String) -> [Assignment] {
        let all: [Assignment] = assignments.filter { $0.isCalled(name) }
        let shown: [Assignment] = all.filter { self.name(of: $0) == name }
        return shown.isEmpty ? all : shown
    }

    /// Of the assignments with the same command and column, the one that was graded last counts.
    private func successor(of old: Assignment, among candidates: [Assignment]) -> Assignment? {
        func time(_ assignment: Assignment) -> Double {
            assignment.key == target?.assignment.key ? .infinity : lastChecked(assignment)
        }
        return candidates.filter { new in
            guard let own = facts[new.key], isSameCommand(new, with: own, as: old) else { return false }
            return time(new) > time(old) && own.column == facts[old.key]?.column
        }.max { time($0) < time($1) }
    }

    /// Finds the assignment that `labs grade` means. It writes nothing.
    /// - Parameters:
    ///   - requested: the parts of the course that the command names.
    ///   - command: the labs and parts on the command line.
    ///   - tests: the tests that count; nil if the graders are not built yet.
    ///   - column: the value of `--roster-column`.
    package func resolve(_ requested: Assignment, command: [String], tests: [Exam.Test]? = nil, column: String?)
        -> Assignment
    {
        target = nil
        let assignment: Assignment =
            tests.map { Assignment(of: $0, named: [requested.title]) } ?? storedForm(of: requested)
        let predecessor: Assignment? = supersede(
            oneOf: assignments, by: assignment, with: Facts(column: column, command: command))
        if facts[assignment.key] == nil, let variant = assignments.last(where: assignment.isVariant) {
            // It supersedes nothing, but it still keeps the roster and the options.
            facts[assignment.key] = facts[variant.key]
            facts[assignment.key]?.column = column
            facts[assignment.key]?.lastColumn = nil
            facts[assignment.key]?.times = nil
            facts[assignment.key]?.receipts = nil
        }
        facts[assignment.key]?.command = command
        target = Target(
            assignment: assignment, requestedParts: requested.parts, command: command, predecessor: predecessor)
        return assignment
    }

    /// Gives an assignment the facts and the list of grades of the one that it supersedes, and returns that one.
    @discardableResult
    func supersede(oneOf earlier: [Assignment], by assignment: Assignment, with new: Facts) -> Assignment? {
        let own: Facts? = facts[assignment.key]
        // An assignment that already gives grades keeps its own.
        if own != nil, assignments.contains(assignment) { return nil }
        let predecessor: Assignment? = earlier.filter { old in
            guard isSameCommand(assignment, with: new, as: old), let theirs = facts[old.key] else { return false }
            return theirs.column == new.column ?? (own ?? theirs).column
        }.max { lastChecked($0) < lastChecked($1) }
        if let old = predecessor?.key {
            facts[assignment.key] = facts[old]
            state.lists[assignment.key] = state.lists[old]
            state.contents = state.contents.mapValues { $0 == old ? assignment.key : $0 }
        }
        return predecessor
    }

    /// Only the built graders know which parts have no test that counts, so assume the same ones as last time.
    private func storedForm(of requested: Assignment) -> Assignment {
        let same: [Assignment] = assignments.filter { old in
            guard old.title == requested.title, Set(old.parts).isSubset(of: requested.parts) else { return false }
            if let parts = facts[old.key]?.requestedParts { return parts == requested.parts }
            return Set(requested.parts).isSubset(of: facts[old.key]?.selection?.parts ?? requested.parts)
        }
        return same.max { $0.parts.count < $1.parts.count } ?? requested
    }

    // MARK: - What an assignment inherits

    func predecessor(of assignment: Assignment) -> Assignment? {
        target?.assignment.key == assignment.key ? target?.predecessor : nil
    }

    /// The file from which an assignment's facts were read.
    package func factsPath(of assignment: Assignment) -> String {
        factsPath((predecessor(of: assignment) ?? assignment).key)
    }

    /// The most recently checked score sheet of an assignment, or of the one that it supersedes.
    package func latestSheet(of assignment: Assignment) -> ScoreSheet? {
        latestSheet(among: [assignment, predecessor(of: assignment)].compactMap(\.self))
    }

    private func latestSheet(among assignments: [Assignment]) -> ScoreSheet? {
        assignments.flatMap(records).max { $0.checked ?? 0 < $1.checked ?? 0 }?.sheet
    }

    /// The profile with which to grade an assignment: the course file's, or else the folder's. A note says if it
    /// differs from an earlier one, or is inherited.
    /// - Parameter named: the profile that `--profile` or `LAB_PROFILE` names.
    package func profile(of assignment: Assignment, in course: Course, named: Profile?)
        -> (profile: Profile, note: String?)
    {
        let overlapping: [Assignment] = assignments.filter { !assignment.parts(sharedWith: $0).isEmpty }
        let own: Profile? = (latestSheet(of: assignment) ?? latestSheet(among: overlapping))?.profile
        guard let earlier = own ?? latestSheet(among: assignments)?.profile else {
            return (named ?? course.effectiveProfile, nil)
        }
        let profile: Profile = named ?? course.profile ?? earlier
        let (title, old, new): (String, String, String) = (assignment.title, earlier.rawValue, profile.rawValue)
        var note: String?
        if profile != earlier {
            note =
                own == nil
                ? "\(title) is graded with \(new), and the last assignment keeps \(old)"
                : "\(title) was graded with \(old) and is now graded with \(new), so grades can change"
        } else if own == nil, profile != named ?? course.effectiveProfile {
            note = "\(title) uses \(old), like the last assignment. --profile names another."
        }
        return (profile, note)
    }

    // MARK: - Assignments that do not count

    var retiredAssignments: [Assignment] {
        let keys: [String] = assignments.map(\.key)
        return storedAssignments.filter { !keys.contains($0.key) }
    }

    /// A warning for each exported file that still holds their grades.
    var retiredExports: [Notice] {
        retiredAssignments.flatMap { old in
            ["gradebook.csv", "feedback.zip"].filter {
                state.contents[$0]?.split(separator: "-").contains(old.key[...]) == true
            }.compactMap(ownFile).map {
                Notice(
                    .stale,
                    "\($0) holds grades of \(old.key), which no longer count. Do not upload it, and remove those "
                        + "grades from your course system if you already have.")
            }
        }
    }

    /// Says why each of them gives no grades, and how to change that.
    package var retirementNotices: [Notice] {
        retiredAssignments.map { old in
            if isUnfinished(old) {
                return Notice(.unfinished, "\(old.key) gives no grades until you repeat its labs grade")
            }
            guard facts[old.key]?.isWithdrawn != true, let new = successor(of: old, among: candidates) else {
                return Notice(
                    .withdrawn, "\(old.key) gives no grades, because isWithdrawn is true in \(factsPath(old.key))")
            }
            return Notice(
                .superseded,
                "\(new.title) is now \(new.key), so \(old.key) keeps its records but gives no grades. "
                    + "If both should count, grade \(new.title) with a --roster-column of its own.")
        }
    }
}
