import Foundation
import PlayProtocol

/// Answers the page's requests. URL paths are never mapped to files.
struct Site {
    private struct Poll: Decodable { let revision: Int }
    private struct Jump: Decodable { let position: Int }
    private struct Moves: Decodable {
        let moves: [String]
        let continuesRun: Bool?
    }

    private struct Part: Decodable { let part: String? }
    private struct Choice: Decodable { let number: Int }

    enum Subject {
        case solution(Game)
        case puzzles(PuzzleSession)
    }

    let subject: Subject
    let page: PlayPage
    let token: String = randomToken()

    var game: Game {
        switch subject {
        case .solution(let game): game
        case .puzzles(let session): session.game
        }
    }

    private var puzzles: PuzzleSession? { if case .puzzles(let session) = subject { session } else { nil } }

    func answer(_ request: Request) throws(Response) -> Response {
        let path = try request.authorizedPath(token: token)
        do {
            return try answer(request, at: path)
        } catch is DecodingError {
            throw Response(400, "The request is malformed.")
        } catch {
            throw error as? Response ?? Response(422, sentence(for: error))
        }
    }

    private func answer(_ request: Request, at path: String) throws -> Response {
        func body<Body: Decodable>(_ type: Body.Type) throws -> Body {
            try JSONDecoder().decode(type, from: request.body)
        }
        switch (request.method, path) {
        case ("GET", ""), ("HEAD", ""):
            return Response(type: "text/html", policy: page.policy(isLive: true), body: page.html(showing: nil))
        case ("POST", "timeline"):
            return Response(type: "text/plain", body: try game.recording(withEveryView: false).timeline)
        case ("POST", "record"):
            return Response(200, try game.recording(withEveryView: false).record ?? "")
        case ("POST", "save"):
            return Response(200, try body(Save.self).write(game, page))
        case ("POST", "state"):
            if try body(Poll.self).revision == game.state.revision { return Response(body: Data("null".utf8)) }
        case ("POST", "go"):
            try game.go(to: body(Jump.self).position)
        case ("POST", "move"):
            let request = try body(Moves.self)
            try game.make(request.moves, continuesRun: request.continuesRun ?? false)
        case ("POST", "part") where puzzles == nil:
            try game.change(toPart: body(Part.self).part)
        case ("POST", "puzzle") where puzzles != nil:
            try puzzles?.open(body(Choice.self).number)
        case ("POST", "hint") where puzzles != nil:
            puzzles?.giveHint()
        default:
            throw Response(404, "There is no such page.")
        }
        var state = game.state
        state.puzzle = try puzzles?.update()
        return Response(body: try JSONEncoder().encode(state))
    }
}

/// 128 bits from the system's secure generator.
func randomToken() -> String { (0..<16).map { _ in String(format: "%02x", UInt8.random(in: 0...255)) }.joined() }
