import CourseFile
import Foundation
import GradePolicy
import Grading
import Puzzling

private let usualArchive: String = "submission.zip"

/// `labs pack`: writes a student's archive, with exactly the files that `labs grade` reads, and then
/// checks them as it will.
/// - Returns: the exit status, which is 0 only after a clean check.
func pack(_ arguments: inout Arguments) throws -> Int32 {
    let out = try arguments.option("--to") ?? usualArchive
    let solution = try arguments.option("--solution") ?? Kit.path("Labs")
    let named = try Course.parts(named: arguments.rest())
    let asked = named.filter { $0 != TestName.puzzlePart }
    for lab in asked { try Kit.check(lab: lab) }
    guard out.lowercased().hasSuffix(".zip") else {
        throw CommandError("--to \(out): the archive is a zip file, so its name must end in .zip.", status: 2)
    }
    let namesPuzzles = named.contains(TestName.puzzlePart)
    let path = "\(solution)/\(PuzzleProgress.fileName)"
    let puzzles = named.isEmpty || namesPuzzles ? try PuzzleProgress(at: path).solutions : nil
    let solved = puzzles?.entries.keys.sorted() ?? []
    guard !namesPuzzles || !solved.isEmpty else {
        throw CommandError("\(path) has no solution, so \(out) was not written. Run labs puzzles.", status: 5)
    }
    var submission: Submission
    var folders: LabFolders
    do {
        let all = try CourseLab.all()
        let labs: [String] = asked.isEmpty ? unnamedLabs(of: all, in: solution) : asked
        folders = LabFolders(grading: labs, of: all, taking: Course.current.forms(for: labs))
        folders.programs?.edited = Skeleton.editedInKit
        folders.programs?.hasCourse = Course.current.format != nil
        folders.ignored = [out, "\(solution)/\(usualArchive)"]
        submission =
            namesPuzzles && asked.isEmpty ? Submission() : try Submission(Upload.packing(solution), labs: folders)
    } catch let refusal as Refusal {
        for sentence in refusal.sentences { note("warning: \(sentence.capped)") }
        let older: String = FileManager.default.fileExists(atPath: out) ? " The file of that name is an older one." : ""
        throw CommandError("grading would refuse this submission, so \(out) was not written.\(older)", status: 5)
    } catch let problem as Problem {
        throw CommandError(problem.description, status: 2)
    }
    let untouched: Set<String> = submission.labs.filter { asked.isEmpty && Skeleton.isUntouched($0, in: solution) }
    if untouched != submission.labs { submission.remove(labs: untouched) }
    for text in submission.notes { note("warning: \(text)") }
    let tested: String = ProcessInfo.processInfo.environment["LAB_SOLUTION"] ?? ""
    let places: [String] = [solution, Kit.path(tested)].map { URL(fileURLWithPath: $0).resolvingSymlinksInPath().path }
    if !tested.isEmpty, places[0] != places[1] {
        let remedy: String = tested == "reference" ? "" : ", or pack with --solution \(Kit.path(tested))"
        note("warning: swift test grades LAB_SOLUTION=\(tested), but this packs \(solution). Unset it\(remedy).")
    }
    let code: Submission = submission
    let form: any GradedForm = code.form.graded
    var contents: [String] = code.labs.isEmpty ? [] : [form.summary(of: code)]
    if let puzzles, !solved.isEmpty {
        submission.add(moves: puzzles.data, named: PuzzleProgress.fileName)
        contents.append(
            "the moves for \(counted(solved.count, "puzzle")) (\(solved.map(String.init).joined(separator: ", ")))")
    }
    for number in Course.current.puzzles.keys.sorted() where puzzles != nil && !solved.contains(number) {
        note("warning: puzzle \(number) is not solved.")
    }
    do { try submission.zipArchive.write(to: URL(fileURLWithPath: out), options: .atomic) } catch {
        throw CommandError("--to \(out) can't be written: name a file in a folder that you can write to.", status: 2)
    }
    // The archive comes first, so that a slow or interrupted check cannot cost a deadline.
    let objection: Objection? =
        form.isProgram
        ? try ProgramCheck(solution: solution, folders: folders, asked: asked).objection(toArchive: out)
        : try PackCheck(solution: solution).objection(to: code)
    let verdict: String = objection?.text ?? "Submit this file."
    for text in try puzzles?.objections(in: .current) ?? [] { note("warning: \(text.capped)") }
    print("\(out) holds \(contents.joined(separator: ", and ")). \(verdict)")
    return objection?.status ?? 0
}

/// The labs to pack by default: all graded labs and, if the course lists no labs, any optional labs in the solution.
private func unnamedLabs(of all: [CourseLab], in solution: String) -> [String] {
    let isPresent = { (lab: CourseLab) -> Bool in FileManager.default.fileExists(atPath: "\(solution)/\(lab.name)") }
    let optional = Course.current.labs == nil ? all.filter { LabName.isOnRequest($0.name) && isPresent($0) } : []
    return (all.filter(Course.current.grades) + optional).map(\.number)
}
