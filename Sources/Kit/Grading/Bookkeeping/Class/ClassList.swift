import CourseFile
import Foundation
import GradePolicy
import Grading

/// The submissions in a class folder. Every entry of the folder belongs to a submission, or is listed as skipped.
package struct ClassList {
    package struct Entry: Equatable, Sendable {
        /// The submission's name in the score table, also used for its record and its report.
        package fileprivate(set) var name: String
        package let author: Author
        let uploads: [Upload]

        /// Its source files, or why it has none.
        /// - Throws: only errors that are not the submission's fault, such as a missing program.
        package func read(_ labs: LabFolders) throws -> Submission.Intake { try Submission.read(uploads, labs: labs) }
    }

    private struct Item {
        let name: String
        let path: [UInt8]
        var parsed: UploadName
        let isFolder: Bool
    }

    /// Sorted by name.
    package private(set) var entries: [Entry] = []
    /// A sentence for each entry of the folder that is not a student's work.
    package private(set) var skipped: [String] = []

    /// The suffixes of the tables and lists that course systems add to a download.
    private static let listSuffixes: [String] = [".csv", ".tsv", ".xlsx", ".html", ".json", ".txt", ".yml", ".log"]
    /// In bytes. It leaves room for a report's suffix within the file system's limit of 255.
    private static let longestName: Int = 200

    /// - Parameters:
    ///   - directory: the class folder.
    ///   - own: the instructor's files, such as the roster, which may be in that folder too.
    ///   - roster: used to confirm which files have a common author.
    /// - Throws: `Refusal` if there is no submission, or the folder cannot be used.
    package init(_ directory: String, besides own: [String] = [], roster: Roster? = nil) throws {
        let root = Array(directory.utf8)
        if Disk.status(of: root) != nil, !Disk.isFolder(root) {
            throw Refusal(directory, "is not a folder: unpack it, and name the folder that holds the submissions.")
        }
        let own = own.map { Disk.resolved(Array($0.utf8)) }
        var items: [Item] = []
        var authors: [String: Author] = [:]
        for bytes in Disk.names(in: root) ?? [] {
            let name = Disk.name(bytes)
            let path = root + [UInt8(ascii: "/")] + bytes
            if name == GradescopeMetadata.fileName {
                authors = try Self.authors(in: "\(directory)/\(name)")
                skipped.append("\(name.debugDescription) is Gradescope's list of authors.")
            } else if name.hasPrefix(".") || ["__MACOSX", "Thumbs.db", "desktop.ini"].contains(name) {
                skipped.append("\(name.debugDescription) is hidden, or was made by a file manager.")
            } else if own.contains(Disk.resolved(path)) {
                skipped.append("\(name.debugDescription) is named by an option of this command.")
            } else if name == ClassroomExport.fileName, try Roster(classroomIn: directory) != nil {
                skipped.append("\(name.debugDescription) is Classroom 50's list, which gives the times and the groups.")
            } else if Disk.status(of: path + "/\(GradescopeMetadata.fileName)".utf8) != nil, name.hasSuffix("_export") {
                throw Refusal("\(directory)/\(name)", "is a whole Gradescope export: name that folder with --class.")
            } else if Disk.isFolder(path), Self.isBlank(path) {
                skipped.append("\(name.debugDescription) holds no work, so it counts as no submission.")
            } else {
                items.append(Item(name: name, path: path, parsed: UploadName(name), isFolder: Disk.isFolder(path)))
            }
        }
        lazy var mentions: Mentions? = roster.map(Mentions.init)
        items.removeAll { item in
            guard !item.isFolder, item.parsed.prefix == nil,
                Self.listSuffixes.contains(where: item.name.lowercased().hasSuffix),
                mentions?.all(in: item.name).isEmpty ?? true
            else { return false }
            skipped.append("\(item.name.debugDescription) is a list or a table, and names no student.")
            return true
        }
        guard !items.isEmpty else {
            throw Refusal(directory, "holds no submission: name the folder with the students' folders or archives.")
        }
        skipped += items.filter(\.parsed.isReceipt).map { "\($0.name.debugDescription) is a receipt of Blackboard." }
        let groups = Dictionary(grouping: items) { $0.parsed.prefix ?? "/" + $0.name }.sorted { $0.key < $1.key }
        try add(Self.confirmed(groups.map(\.value), by: roster, mentions: { mentions }), authors: authors)
    }

    /// Whether a folder holds nothing but empty placeholder files. Course systems create such folders for students who
    /// submitted nothing.
    private static func isBlank(_ path: [UInt8]) -> Bool {
        guard let status = Disk.status(of: path) else { return false }
        if status.st_mode & S_IFMT == S_IFDIR {
            return Disk.names(in: path)?.allSatisfy { isBlank(path + [UInt8(ascii: "/")] + $0) } ?? false
        }
        let name: String = Disk.name(path).lowercased()
        // An empty placeholder file may have a byte order mark or a line ending.
        return name.hasSuffix("/.ds_store") || status.st_size <= 3 && listSuffixes.contains(where: name.hasSuffix)
    }

    /// Splits the groups of files whose common author is in doubt. Names such as `lab_2_4711_alice.zip` and
    /// `lab_2_4712_bob.zip` only look like two files of Canvas's user 2.
    private static func confirmed(_ groups: [[Item]], by roster: Roster?, mentions: () -> Mentions?) -> [[Item]] {
        let matcher = roster.map { Matcher($0, authors: [], title: "") }
        return groups.flatMap { group -> [[Item]] in
            let author = group[0].parsed.author
            guard group.count > 1, author.system == .canvas, author.identity != nil,
                matcher?.matches(for: author, named: "").first?.students.isEmpty ?? true
            else { return [group] }
            // If the roster does not confirm the author, group the files only if they look like parts of one solution.
            let wholes = group.count { $0.isFolder || Archive.stem(of: $0.name) != nil }
            if wholes < 2, Set(group.map(\.parsed.own)).count == group.count,
                group.allSatisfy({ mentions()?.all(in: $0.name).isEmpty ?? true })
            {
                return [group]
            }
            return group.map { item in
                var item = item
                item.parsed = UploadName(plain: item.name)
                return [item]
            }
        }
    }

    private static func authors(in path: String) throws -> [String: Author] {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw Refusal(path, "cannot be read: check its permissions.")
        }
        do { return GradescopeMetadata.authors(in: try UserText.lines(of: data)) } catch {
            throw Refusal(path, error.description)
        }
    }

    private mutating func add(_ groups: [[Item]], authors: [String: Author]) throws {
        let names = groups.map(Self.name)
        let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
        for (group, short) in zip(groups, names) {
            // Use the full name if short names collide, as they do for `ann` and `ann.zip`.
            let name = counts[short] == 1 ? short : group[0].name
            guard name.utf8.count <= Self.longestName else {
                throw Refusal(name, "has a name of more than \(Self.longestName) bytes: shorten it.")
            }
            let uploads = group.filter { !$0.parsed.isReceipt }.map { item in
                Upload(name: item.isFolder && group.count == 1 ? "" : item.parsed.own, path: item.path)
            }
            entries.append(
                Entry(name: name, author: authors[group[0].name] ?? Self.author(of: group), uploads: uploads))
        }
        entries.sort { $0.name < $1.name }
        if let (twice, _) = zip(entries, entries.dropFirst()).first(where: { $0.name == $1.name }) {
            throw Refusal(nil, "two submissions are called \(twice.name.debugDescription): rename one of them.")
        }
    }

    private static func author(of group: [Item]) -> Author {
        var author = group[0].parsed.author
        author.commit = GitHead.commit(of: group[0].path)
        author.upload = group.compactMap(\.parsed.author.upload).min()
        guard let receipt = group.first(where: \.parsed.isReceipt), let stem = author.students.first?.first?.text,
            Disk.status(of: receipt.path).map({ $0.st_mode & S_IFMT == S_IFREG }) == true,
            let data = try? FileHandle(forReadingAtPath: Disk.name(receipt.path))?.read(upToCount: 1000)
        else { return author }
        // Read only the first two lines, "Name: Jo Doe (j_doe)" and "Assignment: Lab 2". The student controls the rest.
        for line in String(decoding: data, as: UTF8.self).split(whereSeparator: \.isNewline).prefix(2) {
            let value = line.drop { $0 != ":" }.dropFirst().trimmed
            if value.hasSuffix(")"), let user = value.dropLast().split(separator: "(").last, stem.hasSuffix("_\(user)")
            {
                author.assignment = String(stem.dropLast(user.count + 1))
            } else if author.assignment == nil, stem.hasPrefix("\(value)_") {
                author.assignment = value
            }
        }
        return author
    }

    /// The name of the only folder or archive, or else the common prefix of the file names.
    private static func name(of group: [Item]) -> String {
        let names = group.compactMap { $0.isFolder ? $0.name : Archive.stem(of: $0.name) }
        return names.count == 1 ? names[0] : group[0].parsed.prefix ?? group[0].name
    }
}

extension Array {
    /// Every `count`th element, beginning with the one at `number`, counted from 1.
    package func shard(_ number: Int, of count: Int) -> [Element] {
        enumerated().filter { $0.offset % count == number - 1 }.map(\.element)
    }
}
