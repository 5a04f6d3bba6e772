import CourseFile
import Foundation
import GradePolicy
@_exported import Puzzling

/// The bodies of the commands in this module, by name.
package let playCommands: [String: Command.Body] = ["play": Command.succeeding(play), "puzzles": puzzles]

/// `labs play`: serves the page until Ctrl-C.
private func play(_ arguments: inout Arguments) throws {
    let options = try ServerOptions(&arguments)
    let engine = try PlayEngine(&arguments)
    defer { engine.end() }
    let page = try PlayPage()
    let server = try LoopbackServer(port: options.port)
    let builder = try Rebuilder(engine)
    Interruption.watch()
    try engine.build(ProgressNote())
    let site = Site(subject: .solution(try Game(engine)), page: page)
    options.announce(site, on: server, adding: "Unsaved moves are then lost.")
    while !Interruption.isAsked || site.game.isBuilding {
        server.serve(site.answer)
        builder.poll(for: site.game)
    }
}

/// `labs puzzles`: lists the puzzles, checks them, or serves one until Ctrl-C.
private func puzzles(_ arguments: inout Arguments) throws -> Int32 {
    let options = try ServerOptions(&arguments)
    let path = try arguments.option("--progress") ?? Kit.path("Labs/\(PuzzleProgress.fileName)")
    let isCheck = arguments.flag("--check")
    let words = try arguments.rest()
    let all = try Puzzle.all()
    guard !all.isEmpty else {
        throw CommandError(
            "this kit has no puzzles, because they hold solutions of the labs. A course's release has only those "
                + "that its instructor sets.", status: 2)
    }
    let chosen = all.first { $0.number == words.first.flatMap { Int($0) } }
    guard words.isEmpty || words.count == 1 && chosen != nil else {
        throw CommandError(
            "there is no puzzle '\(words.joined(separator: " "))'. Run labs puzzles for their numbers.", status: 2)
    }
    if isCheck {
        Interruption.watch()
        return try PuzzleCheck(all).passes(chosen.map { [$0] } ?? all) ? 0 : 1
    }
    let progress = try PuzzleProgress(at: path)
    guard let chosen else {
        print(list(all, progress))
        return 0
    }
    let page = try PlayPage()
    let server = try LoopbackServer(port: options.port)
    Interruption.watch()
    let session = try PuzzleSession(all, opening: chosen, progressAt: path)
    defer { session.end() }
    let site = Site(subject: .puzzles(session), page: page)
    options.announce(site, on: server, adding: "Your progress is kept in \(path).")
    while !Interruption.isAsked { server.serve(site.answer) }
    return 0
}

private func list(_ puzzles: [Puzzle], _ progress: PuzzleProgress) -> String {
    let points = Course.current.puzzles
    let rows =
        [["", "Puzzle", "Topic", "Shortest", "Yours", points.isEmpty ? "" : "Points"]]
        + puzzles.map { puzzle -> [String] in
            let own = progress.entries[puzzle.number]?.solution.map(PuzzleSession.Effort.init)
                .map { counted($0.moves, "move") + ($0.usesRun ? ", with run" : "") }
            return [
                "\(puzzle.number)", puzzle.name, puzzle.topic, counted(puzzle.shortest, "move"), own ?? "-",
                points[puzzle.number].map(String.init) ?? "",
            ]
        }
    let lines: [String] = TextLayout.table(rows)
    let open = puzzles.filter { progress.entries[$0.number]?.solution == nil }
    let advice = open.first.map { " Open the next with: labs puzzles \($0.number)" } ?? ""
    let deadline: Timestamp? = Course.current.latePolicies[TestName.puzzlePart]?.deadline
    let zone: String = Course.current.timeZone.map { " The course's time zone is \($0.identifier)." } ?? ""
    let due: [String] = deadline.map { ["Hand them in with labs pack by \($0).\(zone)"] } ?? []
    return (lines + ["", "\(puzzles.count - open.count) of \(puzzles.count) solved.\(advice)"] + due)
        .joined(separator: "\n")
}
