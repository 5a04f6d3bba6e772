import Bookkeeping
import Foundation
import GradePolicy

/// The options that decide how tests run and what sheets show. They are stored for each assignment, so that omitting
/// one when regrading changes no grade.
struct TestOptions {
    private static let flags: [String] = ["--points-by-rate", "--isolate", "--replay-commands"]
    private static let repeated: [String] = ["--hidden", "--allow"]
    private static let single: [String] = [
        "--seeds", "--seeds-file", "--format", "--hidden-tells", "--build-seconds", "--minutes", ClassOptions.capOption,
    ]

    /// By the option's name. A flag has no values.
    private(set) var values: [String: [String]] = [:]

    /// Consumes these options from the command line.
    init(_ arguments: inout Arguments) throws {
        for name in Self.flags where arguments.flag(name) { values[name] = [] }
        for name in Self.single { values[name] = try arguments.option(name).map { [$0] } }
        if values[ClassOptions.capOption] == nil, let cap = try Profile.safetyCapOfVariable() {
            values[ClassOptions.capOption] = ["\(cap)"]
        }
        for name in Self.repeated {
            while let value = try arguments.option(name) { values[name, default: []].append(value) }
        }
    }

    var arguments: Arguments { Arguments(Self.words(values)) }

    /// Adds the stored options that the command line leaves out.
    /// - Parameter others: options that are not taken.
    /// - Returns: a note that lists them.
    /// - Throws: `CommandError` if one of them names a file that is gone.
    mutating func complete(from folder: GradesFolder, for assignment: Assignment, except others: [String] = []) throws
        -> String?
    {
        // A new seeds file also overrides the stored number of seeds.
        let given = Array(values.keys) + others + (values["--seeds-file"] == nil ? [] : ["--seeds"])
        let stored = try folder.testOptions(of: assignment, besides: given)
        for name in ClassOptions.pathOptions {
            for path in stored[name] ?? [] where !FileManager.default.fileExists(atPath: path) {
                throw CommandError(
                    "\(assignment.title) was graded with \(name) \(path), which is gone. Restore it, or pass \(name).",
                    status: 2)
            }
        }
        guard !stored.isEmpty else { return nil }
        values.merge(stored) { given, _ in given }
        let words = Self.words(stored).joined(separator: " ")
        return "\(assignment.title) keeps \(words), from \(folder.factsPath(of: assignment))"
    }

    private static func words(_ values: [String: [String]]) -> [String] {
        values.sorted { $0.key < $1.key }.flatMap { name, own in own.isEmpty ? [name] : own.flatMap { [name, $0] } }
    }
}
