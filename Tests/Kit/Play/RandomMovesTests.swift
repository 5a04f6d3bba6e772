import Foundation
import LabPlay
import XCTest

/// The reference solution must pass under any sequence of legal moves, both in a game and in a hidden test saved from
/// that game.
final class RandomMovesTests: XCTestCase {
    func testRandomMovesPassInLab1() throws { try check("Lab1") }
    func testRandomMovesPassInLab2() throws { for part in ["Lab2A", "Lab2B", "Lab2C"] { try check(part) } }
    func testRandomMovesPassInLab3() throws { for part in ["Lab3A", "Lab3B"] { try check(part) } }
    func testRandomMovesPassInLab5() throws { try check("Lab5") }
    func testRandomMovesPassInLab6() throws { for part in ["Lab6A", "Lab6B"] { try check(part) } }
    func testRandomMovesPassInLab7() throws { for part in ["Lab7A", "Lab7B"] { try check(part) } }
    func testRandomMovesPassInMIT2() throws { for part in ["MIT2A", "MIT2B"] { try check(part) } }
    func testRandomMovesPassInMIT3() throws { try check("MIT3D") }
    func testRandomMovesPassInMIT4() throws { for part in ["MIT4A", "MIT4B", "MIT4C"] { try check(part) } }

    /// `PLAY_GAMES=100` searches longer.
    private func check(_ part: String) throws {
        let games = ProcessInfo.processInfo.environment["PLAY_GAMES"].flatMap { UInt64($0) } ?? 1
        for seed in 1...games {
            let (file, last) = try playAtRandom(part, seed: seed)
            XCTAssertNil(last.failure, "\(last.failure?.report ?? "")\n\(file.text)")
            XCTAssertGreaterThan(file.moves.count, 40, part)
            var start = file.start
            let cluster = try NewCluster(for: &start)
            let judge = Judge(test: "HiddenTests.Saved/testMoves", rubric: cluster.rubric, profile: .standard)
            let saved = LabTestCase.series(of: file, in: cluster, judge: judge).run(seed: seed)
            XCTAssertNil(saved.failure, file.text)
            XCTAssertEqual(Array(saved.marks.values), [true], file.text)
        }
    }

    private func playAtRandom(_ part: String, seed: UInt64) throws -> (MovesFile, PlayReply) {
        var random = SeededGenerator(seed: seed, purpose: "moves")
        let game = try game(PlayStart(lab: part, seed: seed, profile: .standard))
        var last = PlayReply(start: game.start)
        var count = 0
        var next: PlayRequest? = PlayRequest(MovesFile(start: game.start))
        while let request = next {
            next = game.play(request) { reply in
                last = reply
                count = count + 1
                guard reply.failure == nil, count <= 80 else { return nil }
                let move = Self.pick(from: reply.offers, using: &random)
                return PlayRequest(MovesFile(start: game.start, moves: reply.steps.map(\.move) + [move]))
            }
        }
        return (MovesFile(start: game.start, moves: last.steps.map(\.move)), last)
    }

    /// Picks a random move. The kind of move is drawn first, because most available moves concern messages. Kinds that
    /// make progress are favoured.
    private static func pick(from offers: [PlayReply.Offer], using random: inout SeededGenerator) -> String {
        let favoured = [
            "ask", "ask", "ask", "deliver", "deliver", "settle", "settle", "run", "restart", "resume", "heal",
        ]
        let kinds = offers.map(\.kind).uniqued()
        let kind = (kinds + favoured.filter(kinds.contains)).randomElement(using: &random)
        let offer = offers.filter { $0.kind == kind }.randomElement(using: &random)!
        let words = offer.parameters.map { parameter in
            let servers = ["S0", "S1", "S2", "S0,S1", "S0,S2", "S1,S2,S3", "S0,S1,S2+S2,S3,S4", "S0/S1/S2,S3,S4"]
            let others = [
                "sides": Array(servers.prefix(5)), "voters": servers, "value": ["a", "b", "c"],
                "milliseconds": ["7", "400"],
            ]
            let options =
                parameter.choices.isEmpty ? others[parameter.name] ?? [parameter.suggestion] : parameter.choices
            return options.randomElement(using: &random)!
        }
        return ([offer.move] + words).joined(separator: " ")
    }
}
