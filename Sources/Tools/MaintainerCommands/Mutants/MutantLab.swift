import Foundation

/// The code to mutate, and the tests to run against it.
struct MutantLab {
    /// Where the reference is put together before it is mutated.
    static let reference = MutantMaker.home + "/reference"

    let name: String
    /// The labs with that number, such as both halves of Lab 4. Empty if `name` is a folder.
    let labs: [CourseLab]
    /// `labs`, and the earlier labs whose reference they extend.
    let mutated: [CourseLab]
    /// The name prefixes of the tests that run against its mutants.
    var graders: [String]
    private let course: [CourseLab]

    /// The folders to mutate.
    var folders: [String] { labs.isEmpty ? [name] : mutated.map { "\(Self.reference)/\($0.name)" } }

    /// The labs that are built, such as `Lab2`: this one, and those whose tests run against its mutants.
    var builtLabs: [String] {
        let numbers = course.map(\.number).filter { number in
            number == name || graders.contains { $0.hasPrefix(number) || number.hasPrefix($0) }
        }
        return Set(numbers).sorted()
    }

    /// - Parameter name: a lab, or any folder of Swift files. The mutants of a folder can only be listed.
    init(_ name: String) throws {
        self.name = name
        course = try CourseLab.all()
        labs = course.filter { $0.number == name }
        let names = labs.flatMap { [$0.name] + $0.additions.keys }
        mutated = course.filter { names.contains($0.name) }
        graders = labs.flatMap(\.mutantsAreHuntedBy).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
        if let lab = labs.first(where: { !$0.hasCode }) {
            let used = lab.uses.map(CourseLab.number).joined(separator: " or ")
            throw CommandError("\(name) has no code of its own to mutate. Name \(used) instead.", status: 2)
        }
        if labs.isEmpty, !FileManager.default.fileExists(atPath: name) {
            throw CommandError("\(name) is neither a lab, such as Lab2, nor a folder.", status: 2)
        }
    }

    /// Whether a mutant belongs to this lab. A lab owns all mutants in its own folder. If it extends an earlier lab's
    /// code, it also owns the mutants there that match its `additions` keywords, unless a later lab's match too.
    func owns(_ mutant: Mutant) -> Bool {
        let folder = String(mutant.file.prefix { $0 != "/" })
        if labs.isEmpty || labs.contains(where: { $0.name == folder }) { return true }
        let words = "\(mutant.file) \(mutant.function) \(mutant.original)".lowercased()
        let claimant = course.last { $0.additions[folder, default: []].contains { words.contains($0.lowercased()) } }
        return claimant?.number == name
    }
}
