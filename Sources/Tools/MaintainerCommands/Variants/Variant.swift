import Foundation
import GradePolicy

/// A change to the reference. Its header declares it a bug that the graders must catch, a correct alternative that must
/// pass, or unfinished work that must earn little. The file holds edits (`.edit`) or a unified diff (`.patch`).
struct Variant {
    enum Promise {
        /// A bug. The test, `Target.Class/method`, is expected to be among those that catch it.
        case caught(by: String)
        /// A correct alternative, which must pass all tests of the lab.
        case passes(lab: String)
        /// A solution that lacks what a part is about. It may earn this percentage of the part's points.
        case earns(atMost: Int, of: String)
    }

    /// The percentage that unfinished work may earn, unless its header says otherwise.
    private static let usualLimit: Int = 15

    /// The file's name without its extension.
    let name: String
    let file: URL
    let text: String
    /// The name of the alternative solution that this variant is based on, such as `Lab2Raft/pre-vote`; nil for the
    /// reference.
    private let baseName: String?
    /// The lab in the `On:` header, if that header names a lab instead of an alternative solution.
    private let baseLab: String?
    /// What is wrong, or what is different, in plain words.
    let description: String
    let promise: Promise
    /// The requirements that a correct alternative may be warned about.
    let allowedWarnings: [String]
    /// The requirements whose bounds a correct alternative comes close to.
    let limits: [String]

    /// The lab whose tests run against this variant. For a bug, that is the lab of the expected test.
    var lab: String {
        switch promise {
        case .caught(let test): CourseLab.number(in: test)
        case .passes(let lab): lab
        case .earns(_, let part): CourseLab.number(in: part)
        }
    }

    /// The lab or the part whose tests run.
    var selection: String { if case .earns(_, let part) = promise { part } else { lab } }
    /// The test that must catch this bug; nil for other variants.
    var expectedTest: String? { if case .caught(let test) = promise { test } else { nil } }
    /// The percentage that unfinished work may earn; nil for other variants.
    var limit: Int? { if case .earns(let limit, _) = promise { limit } else { nil } }
    var isBug: Bool { expectedTest != nil }
    var isAlternative: Bool { if case .passes = promise { true } else { false } }

    /// The lab whose reference the variant changes: `lab`, unless a header such as `On: Lab6` selects another lab's
    /// Raft.
    var referenceLab: String { CourseLab.number(in: baseLab ?? lab) }

    var isPatch: Bool { file.pathExtension == "patch" }

    /// The directory named after the variant, which holds complete replacements for some labs; nil if there is none.
    var directory: String? {
        let path = file.deletingPathExtension().path
        return FileManager.default.fileExists(atPath: path) ? path : nil
    }

    /// The alternative solution that this variant is based on; nil if it is based on the reference.
    func base() throws -> Variant? {
        guard let baseName else { return nil }
        let path = Kit.path("Tests/\(baseName.replacing("/", with: "/Alternatives/")).edit")
        guard FileManager.default.fileExists(atPath: path) else {
            throw CommandError(
                "there is no alternative \(baseName): write 'On:' with a lab and a name, such as Lab2Raft/pre-vote.")
        }
        return try Variant(file: URL(fileURLWithPath: path))
    }

    /// Reads the first lines of a file: `Bug:`, `Rule:` and `Expect:`; for a correct alternative `Shape:`, `Pass:` and
    /// `Lab:`; or for unfinished work `Lacks:` and `Lab:`.
    /// - Throws: `CommandError` if one of them is missing.
    init(file: URL) throws {
        name = file.deletingPathExtension().lastPathComponent
        self.file = file
        guard let text = try? String(contentsOf: file, encoding: .utf8) else {
            throw CommandError("\(file.path) can't be read as text: save it as UTF-8.", status: 2)
        }
        self.text = text
        let fields = PatchHeader.fields(
            ["Bug", "Rule", "Expect", "Shape", "Pass", "Lab", "On", "Warns", "Limits", "Lacks", "Earns"], in: text)
        func requirements(_ field: String) -> [String] {
            fields[field]?.split { ", ".contains($0) }.map(String.init) ?? []
        }
        allowedWarnings = requirements("Warns")
        limits = requirements("Limits")
        baseLab = fields["On"].flatMap { LabName.lab(of: $0) == $0 ? $0 : nil }
        baseName = baseLab == nil ? fields["On"] : nil
        if let bug = fields["Bug"], fields["Rule"] != nil, let test = fields["Expect"], fields["Pass"] == nil {
            description = bug
            promise = .caught(by: test)
        } else if let shape = fields["Shape"], fields["Pass"] != nil, let lab = fields["Lab"], fields["Expect"] == nil {
            description = shape
            promise = .passes(lab: lab)
        } else if let missing = fields["Lacks"], let part = fields["Lab"], fields["Expect"] ?? fields["Pass"] == nil {
            guard let limit = Int(fields["Earns"] ?? "\(Self.usualLimit)"), (0...100).contains(limit) else {
                throw CommandError("\(file.path): write a percentage after 'Earns:', such as 20.", status: 2)
            }
            description = missing
            promise = .earns(atMost: limit, of: part)
        } else {
            throw CommandError(
                "\(file.path) must begin with the lines 'Bug: …', 'Rule: …' and 'Expect: Target.Class/method', or, if "
                    + "it must pass, with 'Shape: …', 'Pass: why it is right' and 'Lab: Lab2'.", status: 2)
        }
    }

    /// The variants in some folders, sorted by name within each folder.
    /// - Throws: `CommandError` if there are none.
    static func all(in folders: [String]) throws -> [Variant] { try folders.flatMap { try all(in: $0) } }

    private static func all(in folder: String) throws -> [Variant] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        let files = names.filter { $0.hasSuffix(".edit") || $0.hasSuffix(".patch") }.sorted()
        guard !files.isEmpty else { throw CommandError("\(folder) holds no *.patch and no *.edit.", status: 2) }
        return try files.map { try Variant(file: URL(fileURLWithPath: folder).appendingPathComponent($0)) }
    }
}
