import Grading

/// A submission, and what is known about it.
package struct Submitted {
    let name: String
    let author: Author
    /// The digest of its sources; nil in older records.
    let source: String?
    /// Nil until its tests have run.
    var record: GradeRecord?
    /// Whether a shard has yet to grade it. Its record is then a blank one, which is never stored.
    private(set) var isWaiting: Bool = false

    package init(_ entry: ClassList.Entry, source: String) {
        name = entry.name.capped
        author = entry.author
        self.source = source
    }

    init(_ record: GradeRecord) {
        name = record.sheet.name
        author = Author.of(record)
        source = record.basis?.submission
        self.record = record
    }

    /// - Parameter model: any record of the same assignment.
    init(waiting entry: Shard.Entry, like model: GradeRecord) {
        var record: GradeRecord = model
        record.sheet = ScoreSheet(
            entry.name, exam: Exam(tests: model.sheet.lines.map(\.test)), seeds: model.sheet.seeds, notes: [],
            hiddenTests: model.sheet.hiddenTests, profile: model.sheet.profile)
        record.sheet.scales = model.sheet.scales
        record.sheet.exclusion = ScoreSheet.notGradedYet
        record.author = entry.author
        record.basis?.submission = entry.source
        record.removed = nil
        self.init(record)
        isWaiting = true
    }
}
