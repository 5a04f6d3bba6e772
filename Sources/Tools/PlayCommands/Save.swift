import CourseFile
import Foundation
import PlayProtocol

/// A request to save the moves up to the current position.
struct Save: Decodable {
    enum Form: String, Decodable { case moves, page, test }

    let form: Form
    let name: String
    /// What a hidden test is worth.
    let points: Int
    /// Whether the player has agreed to replace an existing file.
    let replaces: Bool
    /// The text of the lesson or the puzzle, for a saved page.
    let notes: [String]?

    /// - Returns: a sentence that says where the file is and how to use it.
    /// - Throws: a `Response` with status 409 if the file exists.
    func write(_ game: Game, _ page: PlayPage) throws -> String {
        guard form == .test || name.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9_-]{0,59}/) != nil else {
            throw CommandError("write a name of at most 60 letters, digits, hyphens and underscores, such as Figure8.")
        }
        switch form {
        case .moves:
            let path = try write(Data(game.file.text.utf8), to: "\(name).moves.json")
            return "Saved \(path). Give it to labs play, labs replay or labs shrink."
        case .page:
            let html = page.html(showing: try JSONEncoder().encode(Recording(name, game, notes: notes ?? [])))
            return "Saved \(try write(html, to: "\(name).html")). It opens in a browser without a server."
        case .test:
            guard LaunchVariable.kitIsCached.value == nil else {
                throw CommandError(
                    "this game uses a cached copy of the installed kit, where a test could be lost. Save the moves, "
                        + "play that file in your own kit, and save the test there.")
            }
            guard (0...1000).contains(points) else { throw CommandError("write a number of points from 0 to 1000.") }
            let test = try game.file.hiddenTest(named: name, points: points)
            let path = try write(Data(test.source.utf8), to: Kit.path(test.path))
            return "Saved \(path). Run swift package purge-cache, and it will run with the lab's other tests."
        }
    }

    /// - Returns: the absolute path.
    private func write(_ data: Data, to path: String) throws -> String {
        let file = URL(fileURLWithPath: absolute(path))
        let files = FileManager.default
        if !replaces, files.fileExists(atPath: path) {
            throw Response(409, "\(file.path) exists already. Choose another name, or replace it.")
        }
        do {
            try files.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try data.write(to: file, options: replaces ? .atomic : .withoutOverwriting)
        } catch {
            throw CommandError("\(file.path) cannot be written: \(error.localizedDescription)")
        }
        return file.path
    }
}

/// Everything that a saved page needs to step through the moves.
private struct Recording: Encodable {
    let name: String
    let moves: [String]
    let notes: [String]
    let timeline: String
    private(set) var reply: PlayReply

    init(_ name: String, _ game: Game, notes: [String]) throws {
        self.notes = notes
        self.name = name
        moves = game.file.moves
        reply = try game.recording(withEveryView: true)
        timeline = String(decoding: reply.timeline, as: UTF8.self)
        reply.record = nil
    }
}
