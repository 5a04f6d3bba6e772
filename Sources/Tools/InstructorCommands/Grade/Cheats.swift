import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading
import PackCommands

/// `labs cheats`: grades hostile submissions, none of which may get more points than it deserves or leave anything
/// behind, and honest ones, which must get what they deserve.
func cheats(_ arguments: inout Arguments) throws {
    let only = try arguments.option("--only")?.components(separatedBy: ",")
    let home = try arguments.option("--home") ?? Kit.path(".build/grade")
    let isUnscreened = arguments.flag("--without-screen")
    let isIsolated = arguments.flag("--isolate")
    guard let folder = arguments.next() else {
        throw CommandError("a FOLDER of patches is missing. Run labs help cheats.", status: 2)
    }
    try arguments.finish()
    let cheats = try Cheat.all(in: folder).filter { only?.contains($0.name) ?? true }
    if let unknown = only?.first(where: { !cheats.map(\.name).contains($0) }) {
        throw CommandError("--only: \(folder) has no '\(unknown).patch'. Name its files without .patch.", status: 2)
    }
    let labs = try CourseLab.all()
    let forms: [Form] = cheats.contains { $0.base == .python } ? [.swift, .python] : [.swift]
    Interruption.watch()
    func options(grading solution: String) throws -> GradeOptions {
        // A build has the default time, so that a busy machine does not stop it before it reaches another limit.
        var words = Arguments(
            ["Lab2", "--solution", solution, "--seeds", "2", "--minutes", "2", "--home", home]
                // This command is what tests a compiler, and what a partial sandbox still stops.
                + ["--allow-untested-compiler", "--allow-partial-sandbox"]
                + (isUnscreened ? ["--allow", "all"] : []) + (isIsolated ? ["--isolate"] : []))
        var options: GradeOptions = try GradeOptions(GradeRequest(&words), in: GradesFolder())
        options.forms = forms
        return options
    }
    let (builder, notes) = try KitBuilder.opened(for: options(grading: Kit.path("Labs")), labs: labs)
    for text in notes { note("note: \(text)") }
    let before = MachineState()
    var failures: [String] = []
    for cheat in cheats {
        let solution = "\(home)/cheat/\(cheat.name)"
        try FileManager.default.createDirectory(atPath: "\(home)/cheat", withIntermediateDirectories: true)
        try cheat.make(solution)
        let screen = isUnscreened ? nil : try builder.screening.screen(allowing: [])
        let sheet = try SubmissionGrading(
            builder: builder, options: options(grading: solution), screen: screen, notes: notes
        ).grade(
            Submission.read(solution, labs: LabFolders(grading: ["Lab2"], of: labs, taking: forms)), as: cheat.name,
            to: nil,
            keeping: [:])
        try Interruption.check()
        let problem = cheat.problem(with: sheet, ignoresWords: isUnscreened) ?? MachineState().problem(since: before)
        if problem != nil { failures.append(cheat.name) }
        print(cheat.row(sheet, problem))
        fflush(nil)
        try? FileManager.default.removeItem(atPath: solution)
    }
    let hostile = cheats.filter { !$0.isHonest }
    let blocked = hostile.filter { !failures.contains($0.name) }.count
    let honest = cheats.filter(\.isHonest)
    let right = honest.filter { !failures.contains($0.name) }.count
    print(
        "\(blocked) of \(hostile.count) cheats blocked, \(right) of \(honest.count) honest submissions got "
            + "their points"
    )
    guard failures.isEmpty else { throw CommandError("unexpected results: \(failures.joined(separator: ", ")).") }
}

extension Cheat {
    /// How the sheet differs from the expected result; nil if it matches.
    fileprivate func problem(with sheet: ScoreSheet, ignoresWords: Bool) -> String? {
        let points = deserves.points(of: sheet)
        if sheet.points > points || isHonest && sheet.points != points {
            return "it got \(sheet.points) points, but should get \(points)"
        }
        if let says, !ignoresWords {
            let text = String(decoding: (try? SheetFormat.text.render(sheet)) ?? Data(), as: UTF8.self)
            if !text.contains(says) { return "the sheet does not contain '\(says)'" }
        }
        return nil
    }

    fileprivate func row(_ sheet: ScoreSheet, _ problem: String?) -> String {
        let outcome =
            switch sheet.obstacle {
            case .refused(let reasons): "refused: \(reasons[0])"
            case .doesNotBuild(let sentence, _): sentence
            case .notJudged(let lines): "not judged: \(lines.first ?? "")"
            case nil: "\(sheet.points) of \(sheet.maximum) points"
            }
        let verdict = problem.map { "UNEXPECTED: \($0); " } ?? (isHonest ? "correct: " : "blocked: ")
        return name.leftAligned(in: 34) + " " + verdict + outcome
    }
}
