import Foundation
import GradePolicy
import Grading

/// `labs pack`: writes a student's archive. It holds exactly what intake reads.
/// - Returns: the exit status: 0, or 5 if intake would refuse the work.
func pack(_ arguments: inout Arguments) throws -> Int32 {
    let out = try arguments.option("--to") ?? "submission.zip"
    let solution = try arguments.option("--solution") ?? Kit.path("Labs")
    let asked = try arguments.rest()
    for lab in asked { try Kit.check(lab: lab) }
    guard out.lowercased().hasSuffix(".zip") else {
        throw CommandError("--to \(out): the archive is a zip file, so its name must end in .zip.", status: 2)
    }
    let submission: Submission
    do {
        submission = try Submission(at: solution, labs: LabFolders(grading: asked, of: CourseLab.all()))
    } catch let refusal as Refusal {
        for sentence in refusal.sentences { note("warning: \(sentence.capped)") }
        throw CommandError("grading would refuse this submission, so \(out) was not written.", status: 5)
    } catch let problem as SubmissionBuilder.Problem {
        throw CommandError(problem.sentence, status: 2)
    }
    for text in submission.notes { note("warning: \(text)") }
    do { try submission.zipArchive.write(to: URL(fileURLWithPath: out), options: .atomic) } catch {
        throw CommandError("--to \(out) can't be written: name a file in a folder that you can write to.", status: 2)
    }
    let labs = submission.labs.sorted().joined(separator: ", ")
    print("\(out) holds \(counted(submission.files.count, "Swift file")) of \(labs). Submit this file.")
    return 0
}
