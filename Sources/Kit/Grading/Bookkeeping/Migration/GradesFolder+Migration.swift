import Foundation
import GradePolicy
import Grading

/// Converts what kits before 2.0 stored into format 2, in memory. The next command that writes stores the result.
extension GradesFolder {
    /// Converts a folder whose state has no format number. Its records and facts have been read.
    /// - Parameter earlier: its state, if that is of the kind that came before `facts`.
    func migrate(from earlier: EarlierFolder?) throws {
        try earlier?.convert(self)
        for key in state.lists.keys { state.lists[key]?.rules.renameTests() }
        markRestoredAssignments()
        recallColumns()
        convertTexts()
        state.format = Self.format
    }

    /// A merge can bring an old record into any folder, so every record passes through here.
    /// - Parameter data: the record's file.
    func migrated(_ record: GradeRecord, from data: Data) -> GradeRecord {
        var record: GradeRecord = record
        record.author = record.author ?? EarlierFolder.author(inRecord: data)
        if record.sheet.hideTestsThatCannotBePublic() {
            exposed[record.assignment.key, default: []].insert(record.sheet.name)
            // A report of unknown format is otherwise kept as it is.
            record.format = record.format ?? .text
        }
        guard record.sheet.isFromBeforeVersion2 else { return record }
        record.sheet.renameTests()
        record.usualPoints = record.usualPoints?.withCurrentTestNames
        return record
    }

    /// Marks each assignment that a kit which compared only titles had wrongly superseded.
    private func markRestoredAssignments() {
        for old in assignments where state.lists[old.key]?.format == nil {
            let wasSuperseded: Bool = candidates.contains { new in
                guard new.isVariant(of: old), let own = facts[new.key] else { return false }
                return own.requestedParts != nil && own.command == nil && own.column == facts[old.key]?.column
                    && lastChecked(new) > lastChecked(old)
            }
            if wasSuperseded { state.lists[old.key]?.wasSuperseded = true }
        }
    }

    /// If the facts do not say into which column the grades were exported, this finds it in the stored roster.
    private func recallColumns() {
        for assignment in assignments where state.lists[assignment.key] != nil {
            guard let own = facts[assignment.key], own.lastColumn == nil, let roster = try? own.students(),
                !roster.listsRepositories
            else { continue }
            let column: GradeColumn? = try? GradeColumn(
                in: roster, facts: own, assignment: name(of: assignment), allowsSubtitle: false)
            facts[assignment.key]?.lastColumn = column?.record
        }
    }
}

extension Facts {
    /// An instructor can restore an old file of facts, so every one passes through here.
    var migrated: Facts {
        var facts: Facts = self
        facts.times = times ?? receipts?.mapValues { [$0] }
        facts.receipts = nil
        facts.isWithdrawn = isWithdrawn ?? false
        facts.selection?.migrate()
        return facts
    }
}

extension TestSelection {
    fileprivate mutating func migrate() {
        guard let stored = StoredProfile(profile), stored.version != nil else { return }
        profile = stored.profile.rawValue
        tests = tests.map(TestName.current).sorted()
    }
}

extension ScoreSheet {
    /// How a limit of an earlier kit has cost points, if one has. Such a kit stored only the words of its failures.
    var lossToEarlierKit: String? {
        let failures: [Ledger.Failure] = lines.compactMap { $0.verdict?.failure }
        // That limit also counted a pause of the machine.
        if isFromBeforeVersion2,
            failures.contains(where: { $0.message.contains("time limit for the whole submission") })
        {
            return "stopped the tests after a limit of real time"
        }
        // Later kits have a verdict for this, and --regrade could not settle a sheet of theirs that used such words.
        guard isFromBeforeVersion2 || kit?.version.hasPrefix("2.0.") == true, program.flatMap(GoSolution.init) != nil
        else { return nil }
        let texts: [String] =
            failures.flatMap { [$0.kind == "misuse" ? "\($0.message) \($0.question ?? "")" : "", $0.afterwards ?? ""] }
            + (status == .buildFailed ? obstacle?.sentences ?? [] : [])
        let signs: [String] = [
            "have not judged this run", "find it, because the leader's Start()", "has no method Snapshot",
            "has no field with its Raft", "the tests cannot find", "but the go on your PATH is",
            "cannot run on a simulated clock", "which the tests do not simulate", "has several Rafts",
        ]
        let isUnread: Bool = texts.contains { signs.contains(where: $0.contains) }
        return isUnread ? "took points for code that it could not judge" : nil
    }
}
