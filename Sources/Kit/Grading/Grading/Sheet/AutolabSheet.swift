import Foundation

/// What Autolab reads: the last line of standard output, with the points of each part.
enum AutolabSheet {
    private struct Scores: Encodable {
        let scores: [String: Int]
        let scoreboard: [Int]
    }

    static func render(_ sheet: ScoreSheet) throws -> Data {
        // Autolab reports a last line without scores as a failed grading, and then overwrites no score.
        guard sheet.hasScore else { return Data((TextSheet.render(sheet) + #"{"error":"no score"}"# + "\n").utf8) }
        let scores = sheet.totals.parts.map { ($0.name, $0.earned) }
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        let line = try encoder.encode(
            Scores(scores: Dictionary(uniqueKeysWithValues: scores), scoreboard: [sheet.points]))
        return Data(TextSheet.render(sheet).utf8) + line + Data("\n".utf8)
    }
}
