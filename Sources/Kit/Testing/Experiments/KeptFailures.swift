import Foundation
import GradePolicy

/// A folder that stores the shortest failing run for each combination of test and failure kind.
///
/// A run is kept even after it starts to pass. A rare bug may only have moved to another seed, and a fixed bug can
/// return.
package struct KeptFailures: Sendable {
    /// Identifies a distinct failure.
    package struct Name: Hashable, Sendable {
        /// `Target.Class/method`.
        package let test: String
        /// The kind of the failure, such as `twoLeaders`.
        package let rule: String

        /// - Parameters:
        ///   - test: `Target.Class/method`.
        ///   - rule: the kind of the failure.
        package init(test: String, rule: String) {
            self.test = test
            self.rule = rule
        }

        /// The name of its file.
        var file: String { "\(test.replacingOccurrences(of: "/", with: "."))-\(rule).json" }
    }

    /// A failure that is known to occur with the current solution.
    package struct Known: Sendable {
        /// The file with the shortest run.
        package let path: String
        /// How many steps that run takes.
        package let steps: Int
        /// The run's seed.
        package let seed: UInt64
        /// The failure's message.
        package let message: String
    }

    private let folder: String
    /// The profile and the kit version to store with new runs.
    package var origin: (profile: Profile, kit: KitVersion?) = (.standard, nil)
    /// The failures that occur with the current solution.
    package private(set) var known: [Name: Known] = [:]

    /// - Parameter folder: the folder for the runs. It is created when the first run is stored.
    package init(in folder: String) { self.folder = folder }

    /// The stored runs, sorted by file name. Files that cannot be read as runs of this version are skipped.
    package var runs: [(path: String, run: RunFile)] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.filter { $0.hasSuffix(".json") }.sorted().compactMap { name in
            (try? RunFile(contentsOf: "\(folder)/\(name)")).map { ("\(folder)/\(name)", $0) }
        }
    }

    /// Records that a stored run has failed again.
    package mutating func stillFails(_ run: RunFile, at path: String, _ failure: Outcome.Failure, steps: Int) {
        let name = Name(test: run.test, rule: failure.rule)
        guard steps < known[name]?.steps ?? .max else { return }
        known[name] = Known(path: path, steps: steps, seed: run.seedNumber, message: failure.message)
    }

    /// Stores a failing seed, unless a shorter run with the same failure is known.
    /// - Throws: any error from the file system.
    package mutating func keep(_ failure: Outcome.Failure, of test: String, seed: UInt64, steps: Int) throws {
        let name = Name(test: test, rule: failure.rule)
        guard steps < known[name]?.steps ?? .max else { return }
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let path = "\(folder)/\(name.file)"
        try RunFile(test: test, rule: failure.rule, seed: seed, choices: nil, profile: origin.profile, kit: origin.kit)
            .write(to: path)
        known[name] = Known(path: path, steps: steps, seed: seed, message: failure.message)
    }
}
