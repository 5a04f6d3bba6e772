import CourseFile
import Foundation
import GradePolicy

/// Keeps what the other solution's runs gave, so that a second comparison runs only the learner's code.
///
/// The files lie beside that solution's graders, and are deleted with them when the kit or the solution changes.
struct KeptResults {
    /// The variables that change no run of built graders, or that the comparison overrides.
    private static let irrelevant: Set<String> = [
        "LAB_SOLUTION", "LAB_PROGRAM", "LAB_ONLY", "LAB_JOBS", "LAB_SEED", "LAB_SEEDS",
    ]

    /// The start of each file's path; nil for graders that the user has built, whose sources are unknown.
    private let stem: String?

    /// - Parameter bundle: the other solution's graders.
    init(of bundle: String, _ options: CompareOptions) {
        let environment: [String: String] = ProcessInfo.processInfo.environment
        var inputs: Fingerprint = Fingerprint()
        inputs.add(Data("\(options.name) \(options.seeds) \(Profile.chosen.rawValue)".utf8))
        let named: String = environment[Course.variable] ?? ""
        inputs.add(FileManager.default.contents(atPath: named.isEmpty ? Kit.path(Course.fileName) : named) ?? Data())
        for (name, value) in environment.sorted(by: <) where name.hasPrefix("LAB_") && !Self.irrelevant.contains(name) {
            inputs.add(Data("\(name)=\(value)".utf8))
        }
        stem = options.other.hasSuffix(".xctest") ? nil : "\(bundle).\(inputs)"
    }

    /// The kept value of this name, or else a new one.
    /// - Parameter make: also says whether another attempt would give the same. Only then is the value kept.
    func value<Value: Codable>(_ name: String, make: () throws -> (value: Value, repeats: Bool)) rethrows -> Value {
        guard let stem else { return try make().value }
        let file: URL = URL(fileURLWithPath: "\(stem).\(name).json")
        if let kept = try? JSONDecoder().decode(Value.self, from: Data(contentsOf: file)) { return kept }
        let (value, repeats): (Value, Bool) = try make()
        if repeats { try? JSONEncoder().encode(value).write(to: file, options: .atomic) }
        return value
    }
}
