import Foundation
import GradePolicy
import Grading

/// The score sheets of a class as the zip archive that Canvas or Moodle takes for a bulk upload.
enum FeedbackArchive {
    private static let sheetName: String = "feedback.txt"

    /// The system that the archive is for.
    /// - Throws: `Problem` if the archive can be made for neither Canvas nor Moodle.
    static func system(of authors: [Author], roster: Roster?) throws -> CourseSystem {
        if roster?.system == .moodle { return .moodle }
        if authors.contains(where: { $0.system == .canvas }) { return .canvas }
        throw Problem(
            "--feedback-archive needs a download from Canvas, or Moodle's worksheet as the --roster. For "
                + "other systems, hand out the files in the folder reports.")
    }

    /// - Returns: the archive, and a line for each sheet that is not in it.
    static func make(for system: CourseSystem, sheets: [ScoreSheet], match: RosterMatch) throws
        -> (archive: Data, count: Int, report: [Notice])
    {
        let byName = Dictionary(sheets.map { ($0.name, $0) }) { first, _ in first }
        var files: [String: Data] = [:]
        var report: Set<Notice> = []
        var numbers: [String: Set<String>] = [:]
        for (index, own) in match.submissions {
            guard let number = match.roster.students[index].value(.canvas) else { continue }
            for submission in own { numbers[submission.name, default: []].insert(Roster.normalized(number)) }
        }
        for (index, own) in match.submissions {
            let student = match.roster.students[index]
            guard own.count == 1, var sheet = byName[own[0].name] else {
                report.insert(Notice(.noFeedback, "\(student.shown) has several submissions"))
                continue
            }
            // Another line has said why.
            if own[0].isWaiting || sheet.isOpen { continue }
            if system == .moodle {
                // Each team member gets a copy, because Moodle treats the number in a file name as a participant ID,
                // never as a group ID.
                sheet.outcomes = sheet.outcomes?.filter { $0.student == student.shown }
                let name = student.name.map { "_/\\".contains($0) || $0.isNewline ? " " : String($0) }.joined()
                let number = student.value(.moodle)?.filter(\.isNumber) ?? ""
                let folder = "\(name.isEmpty ? "Participant" : name)_\(number)_assignsubmission_file_"
                files["\(folder)/\(sheetName)"] = try SheetFormat.text.render(sheet)
            } else if case .canvas(let uploader)? = own[0].author.students.first?.first,
                numbers[sheet.name]?.contains(Roster.normalized(uploader)) == false
            {
                report.insert(
                    Notice(
                        .noFeedback,
                        "Canvas would return \(sheet.name.debugDescription) to the student who uploaded it, "
                            + "but it counts for \(student.shown)"))
            } else if let upload = own[0].author.upload {
                // Canvas names the feedback file after the student's upload, so feedback on a zip archive must be
                // zipped too.
                let text = try SheetFormat.text.render(sheet)
                if upload.lowercased().hasSuffix(".zip") {
                    files[upload] = ZipWriter.archive(of: [sheetName: text])
                } else {
                    files[upload + ".txt"] = text
                }
            } else {
                report.insert(Notice(.noFeedback, "\(sheet.name.debugDescription) is not a file that Canvas named"))
            }
        }
        return (ZipWriter.archive(of: files), files.count, report.sorted())
    }
}
