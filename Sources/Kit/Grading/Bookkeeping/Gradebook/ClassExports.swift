import Foundation
import GradePolicy
import Grading

/// The files to upload to a course system. They are made in memory first, so that an error leaves nothing written.
struct ClassExports {
    let gradebook: Gradebook?
    let advice: ImportAdvice
    /// The folder's log, with the grades of this gradebook added.
    let log: ExportLog
    /// The contents of `feedback.zip`; nil unless it was requested.
    private(set) var feedback: Data?
    /// Notices for the instructor, by assignment key.
    private(set) var notices: [String: [Notice]]

    /// - Throws: `Problem` if the gradebook or the feedback cannot be made.
    init(_ all: ClassGrades) throws {
        let view: GradebookView = try GradebookView(all)
        var gradebook: Gradebook? = try Gradebook(all, view: view)
        var log: ExportLog = view.log
        notices = try gradebook?.fill(log: &log, overwriting: all.options.overwrites ? all.chosen : []) ?? [:]
        self.gradebook = gradebook
        advice = ImportAdvice(all, gradebook: gradebook, view: view, log: &log)
        self.log = log
        guard all.options.writesFeedbackArchive else { return }
        for grades in all.chosenGrades {
            let system: CourseSystem = try Self.feedbackSystem(of: grades)
            let made = try FeedbackArchive.make(for: system, sheets: grades.records.map(\.sheet), match: grades.match)
            feedback = made.archive
            let isReady: Bool = grades.obstacles.isEmpty && gradebook?.holdsBack(all.chosen) != true && made.count > 0
            let advice: Notice =
                Notice(
                    .feedback,
                    "\(all.folder.path)/feedback.zip has \(counted(made.count, "sheet"))"
                        + (grades.open.isEmpty ? "" : ", without those of open grades")
                        + (isReady ? "; upload it to \(system.name)" : ""))
            notices[grades.assignment.key, default: []].insert(contentsOf: made.report + [advice], at: 0)
        }
    }

    static func feedbackSystem(of grades: AssignmentGrades) throws -> CourseSystem {
        try FeedbackArchive.system(of: grades.submissions.map(\.author), roster: grades.match.roster)
    }
}
