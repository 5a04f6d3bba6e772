import Foundation
import Simulation

/// A run that is stored as its choices. `LAB_REPLAY=FILE swift test` replays it.
///
/// ```json
/// {
///   "choices" : { "network loses request 0 1" : "3:1" },
///   "rule" : "twoLeaders",
///   "seed" : "0x2a",
///   "test" : "Lab2ATests.ElectionTests/testReElection",
///   "version" : 1
/// }
/// ```
/// `choices` is a `ChoiceScript`, and any choice that it omits takes its default. If `choices` is absent, the seed
/// makes all choices.
public struct RunFile: Codable, Sendable {
    /// An error in reading a run file.
    public struct Problem: Error, CustomStringConvertible {
        /// The problem, in one sentence.
        public let description: String
    }

    private static let knownVersion = 1

    private let version: Int
    /// `Target.Class/method`.
    public let test: String
    /// The kind of failure that the run had when the file was written.
    public let rule: String
    private let seed: String
    /// The run's choices, or nil if the seed makes all of them.
    public let choices: ChoiceScript?

    /// The run's seed, which determines the random numbers that lab code draws.
    public var seedNumber: UInt64 { UInt64(seed.dropFirst(2), radix: 16) ?? 0 }

    /// - Parameters:
    ///   - test: `Target.Class/method`.
    ///   - rule: the kind of the failure.
    ///   - seed: the run's seed.
    ///   - choices: the run's choices, or nil if the seed makes all of them.
    public init(test: String, rule: String, seed: UInt64, choices: ChoiceScript?) {
        version = Self.knownVersion
        (self.test, self.rule, self.choices) = (test, rule, choices)
        self.seed = "0x" + String(seed, radix: 16)
    }

    /// Reads a file.
    /// - Throws: `Problem` if the file is missing or is not a run file.
    public init(contentsOf path: String) throws {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw Problem(description: "\(path) can't be read: name a file that 'labs shrink' or 'labs soak' wrote.")
        }
        do {
            self = try JSONDecoder().decode(RunFile.self, from: data)
        } catch DecodingError.dataCorrupted(let context) {
            throw Problem(
                description: "\(path) is not a run file from 'labs shrink' or 'labs soak': \(context.debugDescription)."
            )
        } catch {
            throw Problem(description: "\(path) is not a run file: create one with 'labs shrink' or 'labs soak'.")
        }
        guard version == Self.knownVersion, seed.hasPrefix("0x"), UInt64(seed.dropFirst(2), radix: 16) != nil else {
            throw Problem(description: "\(path) was written by another version of the kit: create it again.")
        }
    }

    /// Writes the file.
    public func write(to path: String) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try (encoder.encode(self) + Data("\n".utf8)).write(to: URL(fileURLWithPath: path))
    }
}
