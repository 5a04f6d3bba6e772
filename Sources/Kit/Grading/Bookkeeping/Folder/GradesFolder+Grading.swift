import Foundation
import GradePolicy
import Grading

extension GradesFolder {
    /// Brings the record of one submission up to date. The tests run only if its verdicts may have changed.
    /// - Parameters:
    ///   - blank: its sheet without results, which has the current points.
    ///   - usual: the exam of the profile, before the course changes it.
    ///   - isForced: whether to run the tests in any case.
    ///   - grade: runs the tests, apart from those whose verdicts it is given.
    /// - Returns: the sheet, and whether `grade` was called.
    package func update(
        _ blank: ScoreSheet, by author: Author, of assignment: Assignment, on basis: GradeRecord.Basis, usual: Exam,
        format: SheetFormat, isForced: Bool = false, grade: ([String: TestResult]) throws -> ScoreSheet
    ) throws -> (sheet: ScoreSheet, wasRun: Bool) {
        let old = record(of: blank.name, in: assignment)
        let reason = old?.reasonToGrade(on: basis, blank: blank) ?? (isForced ? "--regrade was passed" : nil)
        let reusable = reason == nil ? old?.sheet : nil
        let holds: Bool = !isForced && old?.reasonToDiscard(on: basis) == nil
        let sheet = blank.filled(from: try reusable ?? grade(holds ? old?.sheet.finalVerdicts ?? [:] : [:]))
        let record = GradeRecord(
            sheet: sheet, usualPoints: usual.tests.reduce(into: [:]) { $0[$1.name] = $1.points }, author: author,
            basis: basis, title: assignment.title, format: format, checked: Date().timeIntervalSince1970)
        try keep(record, archiving: reusable?.lines != sheet.lines || reusable?.score != sheet.score)
        if let reason { regraded[reason, default: 0] += 1 }
        if reusable == nil { try writeReport(of: record) }
        return (sheet, reusable == nil)
    }

    /// Marks the records of submissions that were removed from the class folder. They are kept, but yield no grade.
    package func retire(allBut names: Set<String>, of assignment: Assignment) throws {
        for var record in records(of: assignment) where !names.contains(record.sheet.name) {
            record.removed = true
            record.checked = Date().timeIntervalSince1970
            try keep(record, archiving: false)
        }
    }

    /// Imports the records of another folder. If both have a submission, the record that was checked later wins.
    /// - Throws: `Problem` if one of them cannot be read.
    package func merge(_ other: GradesFolder) throws {
        try other.checkThatAllWereRead()
        for (key, own) in other.shards.sorted(by: { $0.key < $1.key }) { try add(own, to: key) }
        if let texts = other.state.convertedTexts {
            state.convertedTexts = texts.merging(state.convertedTexts ?? [:]) { $1 }
        }
        for (key, seeds) in other.state.revealed ?? [:] { remember(seeds, of: key) }
        for assignment in other.storedAssignments {
            if !other.isUnfinished(assignment) { try mergeFacts(of: assignment, from: other) }
            // Save first: once the records are copied, a retry could not tell which folder has the newer facts.
            try save()
            for record in other.allRecords(of: assignment) {
                let own = self.record(of: record.sheet.name, in: assignment)
                let isOlder = own?.checked ?? 0 > record.checked ?? 0
                if let own, own.sheet.score != record.sheet.score, isOlder {
                    notices.add(
                        .older,
                        "\(other.path) has \(record.sheet.score) for \(record.sheet.name), but the later "
                            + "record with \(own.sheet.score) counts")
                }
                if isOlder { continue }
                let differs = own.map { $0.basis != record.basis || $0.sheet.score != record.sheet.score } ?? false
                try keep(record, archiving: differs)
                if record.format == nil { try copyReport(of: record, from: other) }
            }
        }
        notices += other.notices
        exposed.merge(other.exposed) { $0.union($1) }
        state.exports.merge(other.state.exports)
        state.roster = state.roster ?? other.state.roster
    }

    /// Merges an assignment's settings. The more recently graded folder takes precedence, and the other fills any gaps.
    private func mergeFacts(of assignment: Assignment, from other: GradesFolder) throws {
        var theirs = other.facts(of: assignment)
        theirs.command = theirs.command ?? other.shards[assignment.key]?.last?.command
        func moved(_ path: String) -> StoredPath { StoredPath(path, from: self.path) }
        // This folder's own file takes precedence over the other folder's.
        func file(_ named: StoredPath?, _ name: String) throws -> StoredPath? {
            guard named != nil || locate(own: name) == nil else { return nil }
            return try (named.map(other.locate) ?? other.locate(own: name)).map(moved)
        }
        theirs.matching = try file(theirs.matching, MatchingFile.name)
        theirs.adjustments = try file(theirs.adjustments, Adjustments.fileName)
        theirs.paths = try theirs.paths.mapValues { try $0.map { moved(try $0.resolved(from: other.path)) } }
        let earlier: [Assignment] = assignments.filter {
            lastChecked($0) < other.lastChecked(assignment) && !other.assignments.contains($0)
        }
        supersede(oneOf: earlier, by: assignment, with: theirs)
        let own = facts[assignment.key] ?? theirs
        let isLater = other.lastChecked(assignment) > lastChecked(assignment)
        var (merged, rest) = isLater ? (theirs, own) : (own, theirs)
        // An interrupted shard has not stored its options.
        if merged.command != nil, merged.requestedParts == nil {
            rest.command = merged.command
            swap(&merged, &rest)
        }
        if merged.roster == nil { (merged.roster, merged.joiners) = (rest.roster, rest.joiners) }
        merged.teams = merged.roster == own.roster ? own.teams : own.currentTeams ?? theirs.teams
        if merged.currentTeams == nil { merged.teams = theirs.currentTeams }
        merged.setRoster(merged.roster, remembering: rest.allRosters)
        merged.download = merged.download ?? rest.download
        let confirmed: Set<String> = Set((own.confirmed ?? []) + (theirs.confirmed ?? []))
        merged.confirmed = confirmed.isEmpty ? nil : confirmed.sorted()
        merged.lastColumn = own.lastColumn ?? theirs.lastColumn
        merged.column = merged.column ?? rest.column
        merged.sharesWithTeams = merged.sharesWithTeams == true || rest.sharesWithTeams == true
        merged.times = (merged.times ?? [:]).merging(rest.times ?? [:]) { later, _ in later }
        merged.matching = own.matching ?? theirs.matching
        merged.adjustments = own.adjustments ?? theirs.adjustments
        merged.earlier?.outcomes.merge(rest.earlier?.outcomes ?? [:]) { later, _ in later }
        facts[assignment.key] = merged
        // Keep the listed grades of both folders, so that any change to them is reported.
        guard let list = other.state.lists[assignment.key], list.isPartial != true else { return }
        guard var known = state.lists[assignment.key] else { return state.lists[assignment.key] = list }
        let names = Set(known.submissions)
        let students = Set(known.grades.map(\.student))
        guard !known.hasRoster, !list.hasRoster else { return }
        known.grades += list.grades.filter { names.isDisjoint(with: $0.submissions) && !students.contains($0.student) }
        known.submissions = names.union(list.submissions).sorted()
        state.lists[assignment.key] = known
    }

    func lastChecked(_ assignment: Assignment) -> Double {
        allRecords(of: assignment).compactMap(\.checked).max() ?? 0
    }
}
