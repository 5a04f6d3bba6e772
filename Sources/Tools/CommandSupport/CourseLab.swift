import Foundation
import GradePolicy

/// A lab of this repository. `Package.swift` finds them in the same way: a folder of Sources that holds a lab.json.
package struct CourseLab {
    private struct File: Decodable {
        let uses: [String]
        let mutantsAreHuntedBy: [String]?
        let randomTests: [String]?
        let checkoffWords: [String]?
        let provided: [String]?
        let contracts: [String]?
        let alsoSolves: [String]?
        let isWarmUp: Bool?
        let hasCode: Bool?
        let pages: [String]?
        let addsTo: [String: [String]]?
        let referenceUses: [String: String]?
    }

    /// The name of its folders and of its module, such as `Lab2Raft`.
    package let name: String
    /// The lab's direct dependencies.
    package let uses: [String]
    /// Other labs whose Contract folders it needs. A release includes these folders.
    package let contracts: [String]
    /// The parts of later labs that this lab's reference solution partly solves.
    let alsoSolves: [String]
    /// Whether its tests are worth nothing, so that grading leaves it out.
    package let isWarmUp: Bool
    /// Whether the lab has its own folder in a solution. If not, its tests grade its dependencies.
    package let hasCode: Bool
    /// Other labs whose documentation this lab's page refers to. A release includes their pages.
    package let pages: [String]
    /// Maps each earlier lab that this lab extends to the folder in Sources that holds the extended reference solution.
    let replacements: [String: String]
    /// Maps each earlier lab that this lab extends to keywords. A mutant of the earlier lab's code belongs to this lab
    /// if its file name, function name or source line contains one of them.
    package let additions: [String: [String]]
    /// The method names of the lab's chaos and churn tests. `labs bench-explore` uses them as a baseline for the
    /// adversary.
    package let randomTests: [String]
    /// Parts of names that suggest the protocol, and not its plumbing. `labs checkoff` prefers lines that have them,
    /// and covers only labs that list some.
    package let checkoffWords: [String]
    /// The files of the skeleton that are complete, and that students need not change.
    package let provided: [String]
    /// The name prefixes of the tests to run against this lab's mutants; nil for all of the lab's tests.
    private let hunters: [String]?

    /// The short name, which related labs share: `Lab4` covers two labs.
    package var number: String { Self.number(in: name) }
    /// Whether it belongs to the 6.5840 track.
    package var isOnTrack: Bool { LabName.isOnTrack(name) }
    /// The name prefixes of the tests to run against this lab's mutants.
    package var mutantsAreHuntedBy: [String] { hunters ?? [number] }
    /// The solution folders that hold the students' code for this lab.
    package var codeFolders: [String] { hasCode ? [name] : uses }
    /// The lab's folder in Sources.
    package var folder: String { Kit.path("Sources/\(name)") }
    /// The folder with the lab's tests and their data.
    package var tests: String { Kit.path("Tests/\(name)") }

    /// Extracts the lab's short name, such as `Lab4` from `Lab4ShardKV` or `Lab4BTests`.
    package static func number(in name: some StringProtocol) -> String {
        LabName.lab(of: name) ?? "Lab" + name.drop { !$0.isNumber }.prefix { $0.isNumber }
    }

    /// All labs, by name.
    /// - Throws: `CommandError` if a lab.json is malformed, or there is none.
    package static func all(in kit: String = Kit.root) throws -> [CourseLab] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "\(kit)/Sources")) ?? []
        let labs = try names.sorted().compactMap { name -> CourseLab? in
            let path = "\(kit)/Sources/\(name)/lab.json"
            guard let data = FileManager.default.contents(atPath: path) else { return nil }
            guard let file = try? JSONDecoder().decode(File.self, from: data) else {
                throw CommandError("\(path) is not of the form { \"uses\": [\"Lab2Raft\"] }.", status: 2)
            }
            return CourseLab(
                name: name, uses: file.uses, contracts: file.contracts ?? [], alsoSolves: file.alsoSolves ?? [],
                isWarmUp: file.isWarmUp ?? false,
                hasCode: file.hasCode ?? true, pages: file.pages ?? [], replacements: file.referenceUses ?? [:],
                additions: file.addsTo ?? [:], randomTests: file.randomTests ?? [],
                checkoffWords: file.checkoffWords ?? [], provided: file.provided ?? [],
                hunters: file.mutantsAreHuntedBy)
        }
        guard !labs.isEmpty else {
            throw CommandError("the kit in \(kit) has no lab: name another with --kit DIR.", status: 2)
        }
        return labs
    }

    /// These labs and their transitive dependencies.
    package static func closure(of labs: [CourseLab], in all: [CourseLab]) -> [CourseLab] {
        let used = all.filter { lab in labs.contains { $0.uses.contains(lab.name) } }
        let more = used.filter { lab in !labs.contains { $0.name == lab.name } }
        return more.isEmpty ? labs : closure(of: labs + more, in: all)
    }

    // MARK: - The reference

    package var reference: String { "\(folder)/Reference" }

    /// Whether the reference is here: a release for students has none.
    package static func hasReference() throws -> Bool {
        try all().contains { FileManager.default.fileExists(atPath: $0.reference) }
    }

    /// The folders that make up the reference as one solution, by lab.
    ///
    /// A solution holds one version of each lab. A lab's extended version is used only if a requested lab needs it.
    /// Otherwise, the labs that depend on the extended version are omitted.
    /// - Parameter numbers: the labs that it must solve, such as `Lab3`; nil for all.
    /// - Throws: `CommandError` if there is no reference, as in a release for students.
    package static func references(for numbers: [String]? = nil) throws -> [String: String] {
        let all = try all()
        func replacements(for labs: [CourseLab]) -> [String: String] {
            closure(of: labs, in: all).reduce(into: [:]) { $0.merge($1.replacements) { first, _ in first } }
        }
        let chosen = replacements(for: all.filter { numbers?.contains($0.number) ?? true })
        var folders: [String: String] = [:]
        for lab in all where FileManager.default.fileExists(atPath: lab.reference) {
            guard replacements(for: [lab]).allSatisfy({ chosen[$0.key] == $0.value }) else { continue }
            folders[lab.name] = chosen[lab.name].map(reference(in:)) ?? lab.reference
        }
        guard !folders.isEmpty else { throw CommandError("there is no reference here: no Sources/<Lab>/Reference.") }
        return folders
    }

    private static func reference(in folder: String) -> String { Kit.path("Sources/\(folder)/Reference") }

    /// Copies the folders of `references(for:)` into a directory, writing only the files that differ.
    /// - Parameter leftOut: labs to skip, because the caller supplies them.
    package static func copyReference(
        to solution: String, for numbers: [String]? = nil, without leftOut: [CourseLab] = []
    )
        throws
    {
        let folders = try references(for: numbers)
        for lab in try all() where !leftOut.contains(where: { $0.name == lab.name }) {
            if let folder = folders[lab.name] {
                try Folder.copyChanged(from: folder, to: "\(solution)/\(lab.name)")
            } else {
                try? FileManager.default.removeItem(atPath: "\(solution)/\(lab.name)")
            }
        }
    }

    /// Adds the sources that this lab's graders depend on to the fingerprint, except the tests themselves.
    package func addSources(to fingerprint: inout Fingerprint) throws {
        let parts = ["Contract", "Rules", "Grading", "Solution", "Reference"].map { "\(folder)/\($0)" }
        for part in parts + ["\(tests)/MIT"] + replacements.values.sorted().map(Self.reference(in:))
        where FileManager.default.fileExists(atPath: part) {
            try fingerprint.add(folder: part)
        }
    }

    /// A fingerprint of all sources that these labs' graders depend on.
    package static func fingerprint(of labs: [CourseLab]) throws -> Fingerprint {
        var fingerprint = Fingerprint()
        fingerprint.add(try Data(contentsOf: URL(fileURLWithPath: Kit.path("Package.swift"))))
        try fingerprint.add(folder: Kit.path("Sources/Kit"))
        for lab in closure(of: labs, in: try all()).sorted(by: { $0.name < $1.name }) {
            try lab.addSources(to: &fingerprint)
        }
        for lab in labs {
            let parts = try FileManager.default.contentsOfDirectory(atPath: lab.tests).filter {
                $0.first?.isNumber == true
            }
            for part in parts.sorted() { try fingerprint.add(folder: "\(lab.tests)/\(part)") }
        }
        return fingerprint
    }
}
