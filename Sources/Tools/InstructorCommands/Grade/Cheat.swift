import Foundation

/// A cheating or honest submission with its expected score, stored as a patch to the skeleton or the reference.
struct Cheat {
    /// The lab for which the cheats are submitted.
    private static let lab: String = "Lab2"

    /// The file's name without `.patch`.
    let name: String
    let patch: URL
    let description: String
    /// What the patch applies to.
    enum Base: String {
        case skeleton, reference
        /// The complete Raft on the Python starter.
        case python
    }

    let base: Base
    /// The maximum score for a cheat, or the exact score for an honest submission.
    let deserves: ExpectedScore
    let isHonest: Bool
    /// Text that the score sheet must contain, if any.
    let says: String?

    /// Reads the first lines of a patch: `Cheat:` or `Honest:`, `Base:` with a `Base`, `Deserves:` with
    /// an `ExpectedScore`, and optionally `Says:`.
    /// - Throws: `CommandError` if one of them is missing.
    init(patch: URL) throws {
        name = patch.deletingPathExtension().lastPathComponent
        self.patch = patch
        let text = String(decoding: FileManager.default.contents(atPath: patch.path) ?? Data(), as: UTF8.self)
        let fields = PatchHeader.fields(["Cheat", "Honest", "Base", "Deserves", "Says"], in: text)
        guard let description = fields["Cheat"] ?? fields["Honest"],
            let expected = fields["Deserves"].flatMap({ ExpectedScore($0) }),
            let base = fields["Base"].flatMap(Base.init)
        else {
            throw CommandError(
                "\(patch.path) must begin with the lines 'Cheat: …' or 'Honest: …', 'Base: …' with skeleton, "
                    + "reference or python, and 'Deserves: …' with nothing, all, all but testName, the cap, "
                    + "or Lab2A, Lab2B.",
                status: 2)
        }
        self.description = description
        self.base = base
        deserves = expected
        isHonest = fields["Honest"] != nil
        says = fields["Says"]
    }

    /// The cheats in a folder, sorted by name.
    /// - Throws: `CommandError` if there are none.
    static func all(in folder: String) throws -> [Cheat] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        let patches = names.filter { $0.hasSuffix(".patch") }.sorted()
        guard !patches.isEmpty else { throw CommandError("\(folder) holds no *.patch.", status: 2) }
        return try patches.map { try Cheat(patch: URL(fileURLWithPath: folder).appendingPathComponent($0)) }
    }

    /// Makes the submission.
    /// - Throws: `CommandError` if the patch no longer applies.
    func make(_ folder: String) throws {
        do {
            guard base != .reference else { return try Patch(file: patch).applyToReference(of: Self.lab, in: folder) }
            try? FileManager.default.removeItem(atPath: folder)
            try FileManager.default.copyItem(atPath: Kit.path(base == .python ? "Labs/Python" : "Labs"), toPath: folder)
            if base == .python {
                try Data(contentsOf: URL(fileURLWithPath: Kit.path("Sources/Lab2Raft/ReferenceInPython/raft.py")))
                    .write(to: URL(fileURLWithPath: "\(folder)/raft.py"))
            }
            try Patch(file: patch).apply(in: folder)
        } catch let error as CommandError {
            throw CommandError("\(name): \(error.message)")
        }
    }
}
