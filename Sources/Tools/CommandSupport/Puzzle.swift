import CourseFile
import Foundation
import GradePolicy

/// A small change to a lab's reference, and the safety violation that a player must cause with it.
/// Sources/Docs/puzzles.md has the format of its file.
package struct Puzzle {
    package let number: Int
    /// Relative to the kit.
    package let file: String
    package let name: String
    package let topic: String
    /// The part whose cluster is played, such as `Lab2C`.
    package let part: String
    package let servers: Int
    /// What the changed code is for.
    package let about: String
    package let goal: String
    /// The kind of failure that the stored solution causes.
    package let harm: String
    /// The number of moves in the stored solution.
    package let shortest: Int
    package let hints: [String]
    /// The explanation, which a player sees afterwards.
    package let rule: String
    package let source: String
    /// The edits, from the first `@@` line on.
    package let change: String

    /// Where a release keeps the code that its puzzles change, because it has no references.
    package static let releasedCode: String = "\(TestCatalogue.puzzleFolder)/Code"
    /// The stored solutions, as a progress file.
    package static let solutions: String = "Tests/Puzzles/puzzles.json"

    /// The puzzles of a kit, in order.
    /// - Throws: `CommandError` if a file is malformed.
    package static func all(in kit: String = Kit.root) throws -> [Puzzle] {
        try TestCatalogue(kit: kit).puzzleFiles.sorted { $0.key < $1.key }.map { try Puzzle($0, file: $1, in: kit) }
    }

    private init(_ number: Int, file: String, in kit: String) throws {
        let text: String
        do { text = try UserText.text(of: FileManager.default.contents(atPath: "\(kit)/\(file)") ?? Data()) } catch {
            throw CommandError("\(file) \(error)", status: 2)
        }
        let hintNames = (1...9).map { "Hint \($0)" }
        let fields = PatchHeader.fields(
            ["Name", "Topic", "Part", "Servers", "About", "Goal", "Harm", "Shortest", "Rule", "Source"] + hintNames,
            in: text)
        func field<Value>(_ name: String, _ form: String = "…", _ read: (String) -> Value?) throws -> Value {
            if let value = fields[name].flatMap({ read($0.trimmingCharacters(in: .whitespaces)) }) { return value }
            throw CommandError("\(file) needs a line '\(name): \(form)' above its edits.", status: 2)
        }
        func words(_ name: String) throws -> String { try field(name) { $0 } }
        self.number = number
        self.file = file
        hints = hintNames.compactMap { fields[$0] }
        name = try words("Name")
        topic = try words("Topic")
        about = try words("About")
        goal = try words("Goal")
        harm = try words("Harm")
        rule = try words("Rule")
        source = try words("Source")
        part = try field("Part", "Lab2C") { LabName($0)?.description }
        servers = try field("Servers", "3") { Int($0).flatMap { (1...9).contains($0) ? $0 : nil } }
        shortest = try field("Shortest", "5") { Int($0) }
        guard let edits = text.range(of: "\n@@") else {
            throw CommandError("\(file) changes nothing. Add an edit, which begins with '@@'.", status: 2)
        }
        change = String(text[edits.lowerBound...].dropFirst())
    }

    /// The labs whose code these puzzles run.
    package static func labs(of puzzles: [Puzzle], in kit: String = Kit.root) throws -> [CourseLab] {
        let all = try CourseLab.all(in: kit)
        let needed = all.filter { lab in
            puzzles.contains { LabName.part($0.part, isIn: lab.number) }
                && FileManager.default.fileExists(atPath: "\(kit)/Sources/\(lab.name)/Play")
        }
        return CourseLab.closure(of: needed, in: all).filter(\.hasCode).sorted { $0.name < $1.name }
    }

    /// The folder with the correct code of each of those labs, by the lab's name.
    /// - Parameter edition: one of `PuzzleEditions`; nil for the kit's own code.
    package static func code(of puzzles: [Puzzle], in edition: String? = nil) throws -> [String: String] {
        let labs = try labs(of: puzzles)
        guard edition == nil, try CourseLab.hasReference() else {
            let folder: String = edition.map { "\($0)/\(releasedCode)" } ?? Kit.path(releasedCode)
            return Dictionary(uniqueKeysWithValues: labs.map { ($0.name, "\(folder)/\($0.name)") })
        }
        return try CourseLab.references(for: labs.map(\.number)).filter { labs.map(\.name).contains($0.key) }
    }

    /// Those of `parts` whose solution the puzzle's code reveals. An extended version of a lab reveals every lab
    /// that contributes to it.
    package func solved(of parts: [String], in catalogue: TestCatalogue) throws -> [String] {
        let shown: [CourseLab] = try Self.labs(of: [self])
        let extended: [String] = shown.flatMap(\.replacements.values)
        let solved: [CourseLab] = try CourseLab.all().filter { lab in
            shown.contains { lab.codeFolders.contains($0.name) }
                || lab.replacements.values.contains(where: extended.contains)
        }
        return parts.filter { part in
            solved.contains { $0.name == catalogue.folders[part] || $0.alsoSolves.contains(part) }
        }
    }
}
