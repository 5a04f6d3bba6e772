import Foundation
import GradePolicy
import KitSupport
import Simulation

/// A run that is stored as its choices. `LAB_REPLAY=FILE swift test` replays it.
///
/// ```json
/// {
///   "choices" : { "network loses request 0 1" : "3:1" },
///   "kit" : { "commit" : "3f2a…", "version" : "2.0.0" },
///   "profile" : "standard",
///   "rule" : "twoLeaders",
///   "seed" : "0x2a",
///   "test" : "Lab2ATests.ElectionTests/testReElection",
///   "version" : 2
/// }
/// ```
/// `choices` is a `ChoiceScript`, and any choice that it omits takes its default. If `choices` is absent, the seed
/// makes all choices. Version 1 has no `kit` and no `profile`. Version 3 marks a run without the test's
/// expectations.
package struct RunFile: Codable, Sendable {
    /// An error in reading a run file.
    package struct Problem: Error, CustomStringConvertible {
        /// The problem, in one sentence.
        package let description: String
    }

    private enum CodingKeys: String, CodingKey {
        case version, kit, rule, seed, choices
        case label = "profile"
        case storedTest = "test"
    }

    private let version: Int
    private let label: String?
    private let storedTest: String
    private var kit: KitVersion?
    /// `Target.Class/method`.
    package var test: String { TestName.current(storedTest) }
    /// The kind of failure that the run had when the file was written.
    package let rule: String
    private let seed: String
    /// The run's choices, or nil if the seed makes all of them.
    package let choices: ChoiceScript?

    /// The run's seed, which determines the random numbers that lab code draws.
    package var seedNumber: UInt64 { UInt64(seed.dropFirst(2), radix: 16) ?? 0 }

    /// - Parameters:
    ///   - test: `Target.Class/method`.
    ///   - rule: the kind of the failure.
    ///   - seed: the run's seed.
    ///   - choices: the run's choices, or nil if the seed makes all of them.
    package init(test: String, rule: String, seed: UInt64, choices: ChoiceScript?) {
        self.init(test: test, rule: rule, seed: seed, choices: choices, profile: .standard, kit: nil)
    }

    /// - Parameter profile: the profile with which the run was made.
    package init(test: String, rule: String, seed: UInt64, choices: ChoiceScript?, profile: Profile, kit: KitVersion?) {
        version = choices?.omitsExpectations == true ? 3 : 2
        label = profile.rawValue
        self.kit = kit
        storedTest = test
        self.rule = rule
        self.choices = choices
        self.seed = "0x" + String(seed, radix: 16)
    }

    /// The profile with which the run was made; nil if the file does not say.
    package var profile: Profile? { label.flatMap { StoredProfile($0) }?.profile }

    /// A note if the run has lost its failure, and a change of the kit may be the reason.
    /// - Parameters:
    ///   - kind: the kind of the failure that it has now; nil if it passes.
    ///   - current: the kit that has repeated it.
    package func remark(ifNow kind: String?, in current: @autoclosure () -> KitVersion) -> String? {
        guard kind != rule, kit?.commit == nil || kit != current() else { return nil }
        return "note: the saved run of \(TestName(test).method) no longer fails with \(rule). Either your code has "
            + "changed, or the test has: this file may come from another version of the kit."
    }

    /// Says how a replay has departed from the saved run; nil if nothing shows that it has.
    package func divergence(unusedChoices unused: Int) -> String? {
        if label.flatMap({ StoredProfile($0) })?.isRetired ?? true {
            return "it was saved with an old version of the tests, so it may no longer reach the situation that it was "
                + "saved for."
        }
        guard unused > 0, let choices else { return nil }
        return "the replay did not use \(unused) of its \(choices.oddChoices) saved choices, so it may no longer "
            + "reach the situation that it was saved for."
    }

    /// Reads a file.
    /// - Throws: `Problem` if the file is missing or is not a run file.
    package init(contentsOf path: String) throws {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw Problem(
                description: "\(path) can't be read: check the path, or save a run with LAB_SHRINK=1 or 'labs shrink'.")
        }
        do {
            self = try JSONDecoder().decode(RunFile.self, from: data)
        } catch DecodingError.dataCorrupted(let context) {
            let cause: String = context.debugDescription.trimmingCharacters(in: ["."])
            throw Problem(description: "\(path) is not a run file: \(cause). Save the run again.")
        } catch {
            throw Problem(description: "\(path) is not a run file: save one with LAB_SHRINK=1 or 'labs shrink'.")
        }
        let isKnown: Bool = version == 1 ? label == nil : (2...3).contains(version) && profile != nil
        guard isKnown, seed.hasPrefix("0x"), UInt64(seed.dropFirst(2), radix: 16) != nil else {
            throw Problem(description: "\(path) was written by another version of the kit: create it again.")
        }
    }

    /// Where a test's shrunk run is saved by default.
    package static func usualPath(of test: String) -> String { ".labs/runs/\(TestName(test).method).json" }

    package func writeWithFolder(to path: String) throws {
        try FileManager.default.createDirectory(
            at: URL(fileURLWithPath: path).deletingLastPathComponent(), withIntermediateDirectories: true)
        try write(to: path)
    }

    /// Writes the file.
    package func write(to path: String) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try (encoder.encode(self) + Data("\n".utf8)).save(to: path)
    }
}
