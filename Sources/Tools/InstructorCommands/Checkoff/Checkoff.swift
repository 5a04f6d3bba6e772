import Bookkeeping
import Foundation
import GradePolicy
import Grading
import PackCommands

/// `labs checkoff`: makes two exercises from each submission.
/// - Returns: the exit status: 0 if every submission has an exercise, and otherwise 1.
func checkoff(_ arguments: inout Arguments) throws -> Int32 {
    try withCommandErrors {
        let options: CheckoffOptions = try CheckoffOptions(&arguments)
        let labs: [CourseLab] = try CourseLab.all()
        let submissions: [(name: String, intake: Submission.Intake)] = try read(options, labs: labs)
        let folder: CheckoffFolder = try CheckoffFolder(options)
        Interruption.watch()
        var maker: ExerciseMaker?
        var records: [(name: String, record: CheckoffRecord)] = []
        do {
            for (number, (name, intake)) in submissions.enumerated() {
                let title: String = "\(number + 1) of \(submissions.count): \(name.capped)"
                let digest: String = GradeRecord.Basis.digest(of: intake)
                if let record = try folder.finalRecord(of: name, submission: digest) {
                    records.append((name, record))
                    continue
                }
                let result: ExerciseMaker.Result
                switch intake {
                case .failure(let refusal): result = .init(lack: "it is refused: \(refusal.sentence)")
                case .success(let submission):
                    // Opening it builds the graders, which a finished class does not need.
                    let opened: ExerciseMaker = try maker ?? ExerciseMaker(options, labs: labs)
                    maker = opened
                    result = try opened.exercises(
                        from: submission, dice: folder.dice(for: name), avoiding: folder.usedLines(of: name),
                        title: title)
                }
                let record: CheckoffRecord = try folder.store(result, of: name, submission: digest)
                if submissions.count > 1 { note("\(title): \(record.summary)") }
                records.append((name, record))
            }
        } catch is Interruption.Notice {
            throw CommandError("interrupted. The same command starts again with this submission.", status: 130)
        }
        for line in folder.summary(of: records) { print(line) }
        return records.allSatisfy(\.record.isReady) ? 0 : 1
    }
}

private func read(_ options: CheckoffOptions, labs: [CourseLab]) throws -> [(name: String, intake: Submission.Intake)] {
    let folders: LabFolders = LabFolders(grading: options.labs, of: labs)
    switch options.subject {
    case .solution(let path):
        guard FileManager.default.fileExists(atPath: path) else {
            throw CommandError("there is no submission \(path.debugDescription): check --solution.", status: 2)
        }
        try checkIsOutside(options.out, of: path, depth: 0)
        // A class names an archive without its suffix too, and a second attempt must find the first.
        let name: String = URL(fileURLWithPath: absolute(path)).lastPathComponent
        let stem: String? = Archive.stem(of: name).flatMap { $0.allSatisfy { $0 == "." } ? nil : $0 }
        return [(stem ?? name, try Submission.read(path, labs: folders))]
    case .all(let directory):
        guard absolute(directory) != absolute(options.out) else {
            throw CommandError("--to names the folder of the submissions. Name another one.", status: 2)
        }
        try checkIsOutside(options.out, of: directory, depth: 1)
        let list: ClassList = try ClassList(absolute(directory), besides: [options.out, options.home])
        for sentence in list.skipped { note("skipped: \(sentence.capped)") }
        return try list.entries.map { ($0.name, try $0.read(folders)) }
    }
}

/// A hidden folder, such as `.labs`, is not part of a submission.
/// - Parameter depth: how far below `folder` the submissions are.
private func checkIsOutside(_ out: String, of folder: String, depth: Int) throws {
    let (inner, outer): ([Substring], [Substring]) = (
        absolute(out).split(separator: "/"), absolute(folder).split(separator: "/")
    )
    let rest: ArraySlice<Substring> = inner.dropFirst(outer.count)
    guard inner.starts(with: outer), depth == 0 || rest.count > depth, !rest.contains(where: { $0.first == "." })
    else { return }
    throw CommandError(
        "--to \(out) is inside a submission, where its student could find the answers. Name another folder.", status: 2)
}
