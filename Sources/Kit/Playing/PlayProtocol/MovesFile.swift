import Foundation
import GradePolicy
import KitSupport
import Simulation

/// Where a game begins: with a new cluster, or at a moment of a test's run.
package struct PlayStart: Codable, Equatable, Sendable {
    package static let serverCounts: ClosedRange<Int> = 1...9

    /// A lab or a part, such as `Lab2` or `Lab3B`.
    package var lab: String
    /// The size of a new cluster; nil for the lab's usual size.
    package var servers: Int?
    /// In hexadecimal, because JavaScript would round a number.
    package var seed: String
    package var profile: String
    /// `Target.Class/method`; nil for a new cluster.
    package var test: String?
    /// When the player takes over from the test, in nanoseconds.
    package var at: UInt64?
    /// The scripted random choices from a run file; nil if they are drawn from the seed.
    package var choices: ChoiceScript?

    package init(lab: String, servers: Int? = nil, seed: UInt64, profile: Profile) {
        self.lab = lab
        self.servers = servers
        self.profile = profile.rawValue
        self.seed = "0x" + String(seed, radix: 16)
    }

    package var seedNumber: UInt64 { UInt64(seed.dropFirst(2), radix: 16) ?? 0 }
}

/// A saved game: its starting configuration and its moves. Sources/Docs/playing.md describes the file and the moves.
package struct MovesFile: Codable, Sendable {
    private static let formatName: String = "quorum moves"
    private static let limits: (moves: Int, bytesOfMove: Int, bytesOfFile: Int) = (5000, 200, 16_000_000)

    private var format: String = formatName
    private var version: Int = 1
    package var start: PlayStart
    package var moves: [String]

    package init(start: PlayStart, moves: [String] = []) {
        self.start = start
        self.moves = moves
    }

    /// The game as JSON.
    package var text: String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return String(decoding: (try? encoder.encode(self)) ?? Data(), as: UTF8.self) + "\n"
    }

    /// Whether a file looks like a moves file, even a damaged one. A run record is excluded, although it may contain
    /// the format's name.
    package static func isMeant(at path: String) -> Bool {
        let head = (try? FileHandle(forReadingAtPath: path)?.read(upToCount: limits.bytesOfFile)) ?? Data()
        return head.range(of: Data("\"\(formatName)\"".utf8)) != nil && !head.starts(with: "{\"t\":".utf8)
            || path.hasSuffix(".moves.json")
    }

    /// - Throws: `Problem` if the file cannot be read, is damaged, or exceeds a limit.
    package init(contentsOf path: String) throws {
        func problem(_ text: String) -> Problem {
            Problem("\(path): \(text) Correct the file, or save the moves again with 'labs play'.")
        }
        guard let file = FileHandle(forReadingAtPath: path) else {
            throw Problem("\(path) can't be read: name a file that 'labs play' saved.")
        }
        let data = (try? file.read(upToCount: Self.limits.bytesOfFile + 1)) ?? Data()
        guard data.count <= Self.limits.bytesOfFile else { throw problem("it is larger than 16 MB.") }
        guard let fields = (try? JSONSerialization.jsonObject(with: data)) as? [String: Any] else {
            throw problem("it is not valid JSON.")
        }
        guard fields["format"] as? String == Self.formatName else {
            throw problem("\"format\" must be \"\(Self.formatName)\".")
        }
        if let version = fields["version"] as? Int, version != 1 {
            throw Problem("\(path) has version \(version), but this kit reads version 1. Update the kit.")
        }
        let startKeys = (fields["start"] as? [String: Any] ?? [:]).keys
        let unknown = Set(fields.keys).subtracting(["format", "version", "start", "moves"])
            .union(Set(startKeys).subtracting(["lab", "servers", "seed", "profile", "test", "at", "choices"]))
        if let key = unknown.min() { throw problem("the key \(key.debugDescription) is not known.") }
        do {
            self = try JSONDecoder().decode(Self.self, from: data)
            try check()
            start.test = start.test.map(TestName.current)
        } catch let error as Problem {
            throw problem(error.description)
        } catch DecodingError.keyNotFound(let key, _) {
            throw problem("the key \"\(key.stringValue)\" is missing.")
        } catch DecodingError.typeMismatch(_, let place), DecodingError.valueNotFound(_, let place) {
            let key = place.codingPath.last { $0.intValue == nil }?.stringValue ?? ""
            throw problem("the value of \"\(key)\" has the wrong type.")
        } catch {
            throw problem("a number or a list of choices in it is not valid.")
        }
    }

    private func check() throws {
        let rules: [(holds: Bool, sentence: String)] = [
            (start.lab.wholeMatch(of: /(Lab|MIT)[0-9]+[A-Z]?/) != nil, "\"lab\" must be a name such as Lab2."),
            (start.seed.wholeMatch(of: /0x[0-9a-fA-F]{1,16}/) != nil, "\"seed\" must be a text such as \"0x2a\"."),
            (StoredProfile(start.profile) != nil, "\"profile\" names no profile of this kit."),
            (PlayStart.serverCounts.contains(start.servers ?? 1), "\"servers\" must be from 1 to 9."),
            ((start.test == nil) == (start.at == nil), "\"test\" and \"at\" belong together."),
            (start.test != nil || start.choices == nil, "\"choices\" needs a \"test\"."),
            (start.test == nil || start.servers == nil, "a test chooses its own \"servers\"."),
        ]
        if let rule = rules.first(where: { !$0.holds }) { throw Problem(rule.sentence) }
        try Self.check(moves)
    }

    /// - Throws: `Problem` if the moves exceed a limit.
    package static func check(_ moves: [String]) throws {
        guard moves.count <= limits.moves else { throw Problem("a game has at most 5,000 moves.") }
        for (number, move) in zip(1..., moves) {
            let isPlain = !move.unicodeScalars.contains {
                [.control, .lineSeparator, .paragraphSeparator].contains($0.properties.generalCategory)
            }
            guard isPlain, move.utf8.count <= limits.bytesOfMove else {
                throw Problem("move \(number) must have at most 200 bytes and no control characters.")
            }
        }
    }
}
