import Bookkeeping
import Foundation
import GradePolicy
import Grading

extension GradeRecord.Basis {
    /// Computes the digests that a whole class shares, and leaves `submission` empty.
    init(_ options: GradeOptions, builder: SubmissionBuilder, compiler: String) throws {
        // This copy has neither the course file nor the solutions.
        let kit: String = builder.package
        let rules =
            [options.profile.label, options.scoring.rawValue] + (options.isolatedLab == nil ? [] : ["isolated"])
        let code =
            try Self.code(in: kit, ["Sources", "Labs"]) + [
                Data(contentsOf: URL(fileURLWithPath: "\(kit)/Package.swift"))
            ]
        self.init(
            submission: "", tests: Self.digest(try Self.code(in: kit, ["Tests"], besides: builder.unusedTests)),
            kit: Self.digest(code + [Data(compiler.utf8)]),
            seeds: Self.digest(options.seeds.map { Data("\($0)".utf8) }),
            limits: "\(options.buildSeconds) seconds, \(options.minutes) minutes",
            rules: (rules + options.allowed.sorted().map { "allow \($0)" }).joined(separator: ", "))
    }

    static func digest(of intake: Submission.Intake) -> String {
        ((try? intake.get()) == nil ? GradeRecord.unread : "") + digest(intake.contents)
    }

    /// The names and contents of the source files in some folders. Documentation and editor backups are skipped,
    /// because they cannot affect results.
    static func code(in kit: String, _ folders: [String], besides unused: Set<String> = []) throws -> [Data] {
        try folders.flatMap { folder in
            try Fingerprint.paths(in: "\(kit)/\(folder)").flatMap { name -> [Data] in
                guard [".swift", ".c", ".h", ".json"].contains(where: name.hasSuffix),
                    !unused.contains("\(kit)/\(folder)/\(name)"),
                    let data = FileManager.default.contents(atPath: "\(kit)/\(folder)/\(name)")
                else { return [] }
                return [Data(name.utf8), data]
            }
        }
    }

    private static func digest(_ pieces: [Data]) -> String {
        var fingerprint = Fingerprint()
        for piece in pieces { fingerprint.add(piece) }
        return fingerprint.description
    }
}
