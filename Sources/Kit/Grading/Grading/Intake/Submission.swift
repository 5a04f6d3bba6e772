import CourseFile
import Foundation
import GradePolicy

/// The source files of a submission, read once. These bytes are built later, whatever happens to the original.
package struct Submission: Sendable {
    /// The contents of each file in UTF-8, by a path such as `Lab2Raft/Raft.swift`.
    package private(set) var files: [String: Data] = [:]
    /// Notes on the decisions made while reading the submission, including each file that was skipped or renamed.
    package private(set) var notes: [String] = []

    package private(set) var form: Form = .swift

    /// Reads a folder, an archive or a single source file.
    /// - Throws: `Refusal`, or `Problem` if a program that is needed is missing.
    package init(at path: String, labs: LabFolders, limits: IntakeLimits = IntakeLimits()) throws {
        try self.init([Upload(name: "", path: Array(path.utf8))], labs: labs, limits: limits)
    }

    /// Reads the files and folders that one student uploaded.
    /// - Throws: `Refusal`, or `Problem` if a program that is needed is missing.
    package init(_ uploads: [Upload], labs: LabFolders, limits: IntakeLimits = IntakeLimits()) throws {
        let listing = try Listing(uploads, without: labs.ignored, limits: limits) {
            labs.programs?.isSource($0) == true
        }
        if let name = labs.dataFile {
            self.init()
            add(moves: try listing.contents(ofOnly: name), named: name)
            return
        }
        let swift: Intake
        do { swift = .success(try Submission(inSwift: listing, labs: labs)) } catch let refusal as Refusal {
            swift = .failure(refusal)
        }
        self =
            try labs.programs.map { try ProgramSearch(listing: listing, programs: $0).choose(besides: swift) }
            ?? swift.get()
    }

    private init(inSwift listing: Listing, labs: LabFolders) throws {
        let limits: IntakeLimits = listing.limits
        var search = LabSearch(listing, for: labs)
        let folders = try search.folders { first, second in
            let both = [first, second].map { try? Submission(["": $0], limits: limits).files }
            return both[0] != nil && both[0] == both[1]
        }
        try self.init(folders, limits: limits)
        notes = (search.notes + notes + suspectedCopies).prefix(20).map(\.capped)
    }

    /// A submission without files.
    package init() {}

    /// - Parameter files: a program's files, by their paths in its folder.
    init(of form: Form, files: [String: Data]) {
        self.form = form
        self.files = Dictionary(uniqueKeysWithValues: files.map { ("\(form.folder)/\($0)", $1) })
    }

    /// A program's files, by their paths in its folder.
    package var programFiles: [String: Data] {
        Dictionary(
            uniqueKeysWithValues: files.map {
                (String(decoding: $0.utf8.dropFirst(form.folder.utf8.count + 1), as: UTF8.self), $1)
            })
    }

    mutating func note(_ text: String) { if notes.count < 20 { notes.append(text.capped) } }

    /// The same submission, with other contents in one file.
    package func replacing(_ path: String, with contents: Data) -> Submission {
        var changed: Submission = self
        changed.files[path] = contents
        return changed
    }

    package mutating func remove(labs: Set<String>) {
        files = files.filter { !labs.contains(String($0.key.prefix { $0 != "/" })) }
    }

    /// Adds the solutions of puzzles.
    package mutating func add(moves: Data, named name: String) { files["\(TestName.puzzlePart)/\(name)"] = moves }

    private init(_ folders: [String: LabSearch.Candidate], limits: IntakeLimits) throws {
        var refusals: [Refusal] = []
        var count = 0
        var bytes = 0
        for (lab, folder) in folders.sorted(by: { $0.key < $1.key }) {
            for file in folder.files {
                do {
                    let inside = Array(file.path.dropFirst(folder.path.count))
                    guard let path = try path(of: file, inside: inside, limits: limits) else { continue }
                    count = count + 1
                    bytes = bytes + file.size
                    if count <= limits.files, bytes <= limits.bytes { try add(file, as: "\(lab)/\(path)") }
                } catch let refusal as Refusal {
                    if refusals.count < 20, !refusals.contains(refusal) { refusals.append(refusal) }
                }
            }
        }
        if count > limits.files {
            refusals.append(Refusal(nil, "the labs have \(count) Swift files, and the limit is \(limits.files)."))
        } else if bytes > limits.bytes {
            refusals.append(Refusal(nil, "the Swift files have \(bytes) bytes, and the limit is \(limits.bytes)."))
        } else if count == 0, refusals.isEmpty {
            refusals.append(Refusal(nil, "the labs' folders hold no Swift file that is built: \(Archive.remedy)"))
        }
        if let refusal = Refusal(all: refusals) { throw refusal }
    }

    /// The labs for which it has files. For a program, it is the name of its folder.
    package var labs: Set<String> {
        form == .swift ? Set(files.keys.map { String($0.prefix { $0 != "/" }) }) : [form.folder]
    }

    /// A hint for each apparent copy, such as `Raft copy.swift`, because compiler errors often name only the original.
    var suspectedCopies: [String] {
        files.keys.sorted().compactMap { path in
            let suffix = /(?:(?: - | |_|-|\.)(?:copy|old|backup|orig)(?: ?[0-9]+)?|[ -][0-9]+| ?_[0-9]+_)\.swift$/
            let original = path.replacing(suffix.ignoresCase(), with: ".swift")
            guard original != path, files[original] != nil else { return nil }
            return "\(path.debugDescription) seems to be a copy of \(original.debugDescription): delete one of them."
        }
    }

    private mutating func add(_ file: Listing.File, as path: String) throws {
        let data: Data
        let contents = try file.contents()
        do { data = Data(try UserText.text(of: contents, repairing: true).utf8) } catch {
            throw Refusal(file.shown, error.description)
        }
        guard files[path, default: data] == data else {
            throw Refusal(file.shown, "is there twice, with different contents: keep only one.")
        }
        files[path] = data
    }

    // MARK: - Names

    private static let plainCharacters: Set<Unicode.Scalar> = Set(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-+. /".unicodeScalars)
    private static let otherLanguages: Set<String> = ["c", "cc", "cpp", "cxx", "m", "mm", "s", "modulemap"]

    /// The path in the lab's folder under which a file is built; nil if it is left out.
    private mutating func path(of file: Listing.File, inside: [String], limits: IntakeLimits) throws -> String? {
        func refuse(_ reason: String) -> Refusal { Refusal(file.shown, reason) }
        func note(_ text: String) { if notes.count < 20 { notes.append("\(file.shown.debugDescription) \(text)") } }
        guard file.kind != .link else { throw refuse("is a link: submit the file itself.") }
        let name = file.name.lowercased()
        guard file.isSwift else {
            if name.contains("."), Self.otherLanguages.contains(String(name.split(separator: ".").last ?? "")) {
                note("is not Swift, so it is not built.")
            }
            if name.hasSuffix(".swift.txt") { note("does not end in .swift, so it is not built.") }
            return nil
        }
        // SwiftPM treats a folder with an extension, such as a playground, as a resource.
        if inside.dropLast().contains(where: { $0.contains(".") }) {
            note("is in a folder whose name has an extension, so it is not built.")
            return nil
        }
        guard file.kind == .regular else { throw refuse("is not a regular file: submit the source itself.") }
        guard name != "main.swift" else { throw refuse("would make the lab a program: rename or delete it.") }
        guard name != "package.swift", !name.hasPrefix("package@") else {
            throw refuse("is a manifest, and the kit has its own: delete it.")
        }
        guard inside.count <= limits.depth else {
            throw refuse("is nested deeper than the limit of \(limits.depth) folders: move it up.")
        }
        guard file.size <= limits.bytesOfFile else {
            throw refuse("has \(file.size) bytes, and the limit is \(limits.bytesOfFile): split it.")
        }
        let given = inside.joined(separator: "/")
        guard given.utf8.count <= 200, !given.unicodeScalars.contains(where: { $0 == "\"" || $0.value < 32 }) else {
            throw refuse("has a name that the build cannot use: use up to 200 letters, digits, '_', '-' and '+'.")
        }
        let plain = given.unicodeScalars.map { Self.plainCharacters.contains($0) ? String($0) : "_" }.joined()
        let path = plain.dropLast(".swift".count).replacing(/(^|\/)-/) { $0.output.1 + "_" } + ".swift"
        if path != given { note("is built under the name \(String(path).debugDescription).") }
        return String(path)
    }
}
