import CourseFile
import Foundation
import GradePolicy
import PlayProtocol

/// What a player has done in each puzzle. The same format holds the moves that are handed in, and the stored solutions.
package struct PuzzleProgress {
    package struct Entry: Codable, Equatable {
        /// The player's best solution.
        package var solution: [String]?
        /// The moves of the latest attempt.
        package var attempt: [String]?
        /// How many hints the player has asked for.
        package var hints: Int?

        package init() {}
    }

    private struct File: Codable {
        var format: String = "quorum puzzles"
        var version: Int = 1
        var puzzles: [String: Entry] = [:]
    }

    /// The file's name in a solution's folder.
    package static let fileName: String = "puzzles.json"
    private static let sizeLimit: Int = 16_000_000

    package var entries: [Int: Entry] = [:]

    /// Reads a player's file. If there is none, nothing has been done yet.
    /// - Throws: `CommandError` if it is damaged.
    package init(at path: String) throws {
        guard FileManager.default.fileExists(atPath: path) else { return }
        do {
            guard let file = FileHandle(forReadingAtPath: path),
                let data = try? file.read(upToCount: Self.sizeLimit + 1) ?? Data()
            else { throw CommandError("cannot be read. Check that it is a file, and its permissions.") }
            entries = try PuzzleProgress(reading: data).entries
        } catch let error as CommandError {
            throw CommandError("\(path) \(error.message)", status: 2)
        }
    }

    /// - Throws: `CommandError` with the cause and the remedy. The caller puts the file's name in front.
    package init(reading data: Data) throws {
        func damage(_ cause: String) -> CommandError {
            CommandError("\(cause). Correct it, or move it away to start again with labs puzzles.")
        }
        guard !data.isEmpty else { throw damage("is empty") }
        guard data.count <= Self.sizeLimit else { throw damage("is larger than 16 MB") }
        let json: Data
        do { json = Data(try UserText.text(of: data).utf8) } catch { throw CommandError(error.description) }
        guard let fields = (try? JSONSerialization.jsonObject(with: json)) as? [String: Any] else {
            throw damage("is not a JSON object")
        }
        guard fields["format"] as? String == File().format else {
            throw damage("does not have \"format\": \"\(File().format)\"")
        }
        if let version = fields["version"] as? Int, version != File().version {
            throw CommandError("has version \(version), but this kit reads version \(File().version). Update the kit.")
        }
        // Reject unknown keys. Moves under a misspelt key would silently earn nothing, and the next save would drop
        // them.
        let keys = (fields["puzzles"] as? [String: [String: Any]] ?? [:]).values.flatMap(\.keys)
        let unknown = Set(fields.keys).subtracting(["format", "version", "puzzles"])
            .union(Set(keys).subtracting(["solution", "attempt", "hints"]))
        if let key = unknown.min() { throw damage("has the unknown key \(key.prefix(40).debugDescription)") }
        guard let file = try? JSONDecoder().decode(File.self, from: json) else {
            throw damage("needs a \"version\", and \"puzzles\" such as {\"1\": {\"solution\": [\"elect S0\"]}}")
        }
        for (key, entry) in file.puzzles.sorted(by: { $0.key < $1.key }) {
            guard let number = Int(key), number > 0, "\(number)" == key else {
                throw damage("has \(key.prefix(40).debugDescription) in place of a puzzle's number")
            }
            do {
                for moves in [entry.solution, entry.attempt] { try MovesFile.check(moves ?? []) }
            } catch let problem as Problem {
                throw damage("has a mistake in puzzle \(number): \(problem.description.dropLast())")
            }
            guard (0...1000).contains(entry.hints ?? 0) else { throw damage("has a wrong number of hints") }
            entries[number] = entry
        }
    }

    /// A copy without attempts and hints, which are not graded.
    package var solutions: PuzzleProgress {
        var copy = self
        copy.entries = entries.filter { $0.value.solution != nil }.mapValues { entry in
            var kept = Entry()
            kept.solution = entry.solution
            return kept
        }
        return copy
    }

    /// The contents of the progress file.
    package var data: Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        let file = File(puzzles: Dictionary(uniqueKeysWithValues: entries.map { ("\($0)", $1) }))
        return ((try? encoder.encode(file)) ?? Data()) + Data("\n".utf8)
    }

    /// Changes one puzzle's entry in a file. It reads the file again, because another process may have changed it.
    /// - Throws: `CommandError` if the file is damaged or cannot be written. It is then left as it is.
    package static func update(_ number: Int, at path: String, _ change: (inout Entry) -> Void) throws -> Self {
        var progress = try PuzzleProgress(at: path)
        let old = progress.entries[number] ?? Entry()
        change(&progress.entries[number, default: old])
        guard progress.entries[number] != old else { return progress }
        do { try progress.data.write(to: URL(fileURLWithPath: path), options: .atomic) } catch {
            throw CommandError("\(path) cannot be written. Name another file with --progress.", status: 2)
        }
        return progress
    }
}
