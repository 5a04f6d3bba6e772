import Bookkeeping
import Foundation
import GradePolicy
import Grading

extension GradeRecord.Basis {
    /// Computes the digests that a whole class shares, and leaves `submission` empty.
    /// - Parameter parts: the parts whose tests run.
    init(_ options: GradeOptions, parts: Set<String>, builder: KitBuilder, compiler: String) throws {
        // This copy has neither the course file nor the solutions.
        let kit: String = builder.package
        let unused: Set<String> = builder.unusedTests
        // A lab's public tests lie directly in the folder of their part.
        let hidden: [Data] = Self.code(in: kit, ["Tests"]) { name in
            (name.hasPrefix("Hidden/") || name.split(separator: "/").count > 3)
                && !unused.contains("\(kit)/Tests/\(name)")
        }
        let withHidden = try Graders(
            of: parts, isolating: options.isolatedLab, and: String(decoding: hidden.joined(), as: UTF8.self), in: kit)
        // What only hidden tests import must not count for the kit, or a new hidden test would look like a new kit.
        let graders = try Graders(of: parts, isolating: options.isolatedLab, and: "", in: kit)
        let others: [String] =
            try ["Sources/Kit/Grading/Grading"] + Graders.labs(of: parts, and: "", in: kit).map { "Labs/\($0.name)" }
            + (options.forms == [.swift] ? [] : Self.foldersOfPrograms)
        let manifest: Data = try Data(contentsOf: URL(fileURLWithPath: "\(kit)/Package.swift"))
        let rules =
            [options.profile.rawValue, options.scoring.rawValue] + (options.isolatedLab == nil ? [] : ["isolated"])
        self.init(
            submission: "", tests: Self.digest(hidden), graders: withHidden,
            kit: Self.digest(
                try [JSONSheet.encode(graders), manifest, Data(compiler.utf8)] + Self.code(in: kit, others)),
            seeds: Self.digest(options.seeds.map { Data("\($0)".utf8) }),
            limits: "\(options.buildSeconds) seconds, \(options.minutes.map(String.init) ?? "the usual") minutes",
            rules: (rules + options.allowed.sorted().map { "allow \($0)" }).joined(separator: ", "))
    }

    private static let foldersOfPrograms: [String] = [
        "Sources/Kit/Testing/ProgramHost", "Sources/Kit/Grading/CSpawn", "Sources/Kit/Grading/Spawning",
        "Sources/GoBridge", "Sources/Lab2Raft/Program", "Sources/Lab3KVRaft/Program", "Sources/Lab4ShardMaster/Program",
        "Sources/Lab4ShardKV/Program", "Sources/MIT2KVServer/Program", "Sources/MIT4KVRaft/Program",
        "Sources/MIT5ShardKV/Program",
    ]

    static func digest(of intake: Submission.Intake) -> String {
        ((try? intake.get()) == nil ? GradeRecord.unread : "") + digest(intake.contents)
    }

    /// The names and contents of the source files in some folders. Documentation and editor backups are skipped,
    /// because they cannot affect results.
    /// - Parameter isWanted: takes a path relative to its folder.
    static func code(in kit: String, _ folders: [String], where isWanted: (String) -> Bool = { _ in true })
        -> [Data]
    {
        folders.flatMap { folder in
            ((try? Fingerprint.paths(in: "\(kit)/\(folder)")) ?? []).flatMap { name -> [Data] in
                guard [".swift", ".c", ".h", ".json", ".go"].contains(where: name.hasSuffix), isWanted(name),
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
