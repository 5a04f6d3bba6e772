import Foundation

/// A unified diff against a solution. It still applies after the solution's comments have changed.
package struct Patch {
    private let file: URL

    package init(file: URL) { self.file = file }

    /// Writes the patched reference into a folder. It tries the lab's own reference first, and then the whole course's.
    /// - Parameter lab: a lab's number, such as `Lab2`.
    /// - Throws: `CommandError` if the patch applies to neither.
    package func applyToReference(of lab: String, in folder: String) throws {
        func attempt(_ labs: [String]?) throws {
            try? FileManager.default.removeItem(atPath: folder)
            try CourseLab.copyReference(to: folder, for: labs)
            try apply(in: folder)
        }
        do { try attempt([lab]) } catch let error as CommandError {
            guard (try? attempt(nil)) != nil else { throw error }
        }
    }

    /// Applies it with git. If that fails, hunks in Swift files are matched ignoring comments and spacing, as in
    /// `.edit` files.
    /// - Throws: `CommandError` if it does not apply. The folder may then be partly changed.
    package func apply(in folder: String) throws {
        guard let complaint = try Self.git(apply: file.path, in: folder) else { return }
        let stale = CommandError("the patch no longer applies: \(complaint)")
        let sections = Section.all(in: (try? String(contentsOf: file, encoding: .utf8)) ?? "")
        guard sections.contains(where: { $0.swiftFile != nil }) else { throw stale }
        var rest: [String] = []
        for section in sections {
            guard let name = section.swiftFile else {
                rest += section.lines
                continue
            }
            guard try section.apply(to: "\(folder)/\(name)") else {
                throw CommandError(
                    "the patch no longer applies: \(name) lacks the code of a hunk, or contains it twice.")
            }
        }
        guard !rest.isEmpty else { return }
        // Git handles new files, links and renames.
        let restFile = absolute("\(folder)/.rest.patch")
        try (rest + [""]).joined(separator: "\n").write(toFile: restFile, atomically: false, encoding: .utf8)
        defer { try? FileManager.default.removeItem(atPath: restFile) }
        if let complaint = try Self.git(apply: restFile, in: folder) {
            throw CommandError("the patch no longer applies: \(complaint)")
        }
    }

    /// - Returns: git's complaint, or nil if the patch applied.
    private static func git(apply patch: String, in folder: String) throws -> Substring? {
        // Inside a repository git would look for the files at its root, and skip a patch that finds none there.
        let ceiling = URL(fileURLWithPath: absolute(folder)).deletingLastPathComponent().path
        let run = try Shell.run(
            ["git", "apply", "-p1", patch], in: folder, environment: ["GIT_CEILING_DIRECTORIES": ceiling])
        return run.status == 0 ? nil : run.output.prefix { $0 != "\n" }
    }
}

/// The part of a patch that concerns one file.
private struct Section {
    private(set) var lines: [String] = []
    /// The paths after `---` and `+++`, without their first component. /dev/null becomes `dev/null`.
    private var paths: [String] = []
    /// The lines of each hunk, with their marks.
    private var hunks: [[String]] = []
    private var isComplete: Bool = true

    private static let nothing: String = "dev/null"

    /// The Swift file that it changes or deletes; nil if it does anything else, or if it is malformed.
    var swiftFile: String? {
        guard isComplete, paths.count == 2, !hunks.isEmpty, [paths[0], Self.nothing].contains(paths[1]),
            paths[0].wholeMatch(of: /(\w[\w+-]*\/)+[\w+-]+\.swift/) != nil
        else { return nil }
        return paths[0]
    }

    static func all(in text: String) -> [Section] {
        var sections: [Section] = []
        var lines = text.components(separatedBy: "\n")[...]
        if lines.last == "" { lines.removeLast() }
        while let line = lines.popFirst() {
            if line.hasPrefix("diff ") || line.hasPrefix("--- ") && sections.last?.paths.isEmpty != true {
                sections.append(Section())
            }
            guard let last = sections.indices.last else { continue }
            sections[last].lines.append(line)
            if line.hasPrefix("--- ") || line.hasPrefix("+++ ") {
                sections[last].paths.append(String(line.drop { $0 != "/" }.dropFirst().prefix { $0 != "\t" }))
            } else if let counts = line.prefixMatch(of: /@@ -\d+(?:,(\d{1,9}))? \+\d+(?:,(\d{1,9}))? @@/) {
                sections[last].readHunk(from: &lines, old: Int(counts.1 ?? "1") ?? 0, new: Int(counts.2 ?? "1") ?? 0)
            } else if !sections[last].hunks.isEmpty, line != "-- ", ["+", "-", "@@"].contains(where: line.hasPrefix) {
                sections[last].isComplete = false
            }
        }
        return sections
    }

    /// Reads as many old and new lines as the hunk's first line announces.
    private mutating func readHunk(from rest: inout ArraySlice<String>, old: Int, new: Int) {
        var old = old
        var new = new
        var hunk: [String] = []
        while old > 0 || new > 0, let line = rest.first, " +-\\".unicodeScalars.contains(Self.mark(of: line)) {
            lines.append(rest.removeFirst())
            // "\ No newline at end of file"
            if line.hasPrefix("\\") { continue }
            hunk.append(line)
            if Self.mark(of: line) != "+" { old -= 1 }
            if Self.mark(of: line) != "-" { new -= 1 }
        }
        hunks.append(hunk)
        if old != 0 || new != 0 { isComplete = false }
    }

    /// - Returns: false unless the file has the old code of each hunk exactly once after the previous hunk.
    func apply(to path: String) throws -> Bool {
        let manager = FileManager.default
        guard let text = try? String(contentsOfFile: path, encoding: .utf8) else { return false }
        let source = SourceFile(lines: text.components(separatedBy: "\n"))
        if paths[1] == Self.nothing {
            guard source.code.flatMap(\.code) == Self.code(of: hunks.flatMap { $0 }, without: "+") else { return false }
            try manager.removeItem(atPath: path)
            // Git removes a folder with its last file, and the patch may put something else there.
            _ = rmdir(URL(fileURLWithPath: path).deletingLastPathComponent().path)
            return true
        }
        var result: [String] = []
        var done = 0
        for hunk in hunks {
            let old = Self.code(of: hunk, without: "+")
            guard old != Self.code(of: hunk, without: "-") else { continue }
            let places = source.matches(of: old, in: source.code.indices).filter { $0.lowerBound >= done }
            guard places.count == 1 else { return false }
            // The file keeps its own comments before and after the matched code.
            let isComment = { (line: String) in Self.mark(of: line) == " " && SourceFile.code(of: line).isEmpty }
            let trimmed = hunk.drop(while: isComment).reversed().drop(while: isComment).reversed()
            result += source.lines[done..<places[0].lowerBound] + Self.text(of: Array(trimmed), without: "-")
            done = places[0].upperBound
        }
        try (result + source.lines[done...]).joined(separator: "\n")
            .write(toFile: path, atomically: false, encoding: .utf8)
        return true
    }

    /// A hunk line's diff marker. An empty line counts as context, because editors strip its single space.
    private static func mark(of line: String) -> Unicode.Scalar { line.unicodeScalars.first ?? " " }

    private static func text(of hunk: [String], without mark: Unicode.Scalar) -> [String] {
        hunk.filter { Self.mark(of: $0) != mark }.map { String($0.unicodeScalars.dropFirst()) }
    }

    private static func code(of hunk: [String], without mark: Unicode.Scalar) -> [UInt8] {
        text(of: hunk, without: mark).flatMap(SourceFile.code)
    }
}
