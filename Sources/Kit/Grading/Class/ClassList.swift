import Foundation

/// The submissions of a class: the folders and archives of one directory, as Gradescope and Moodle hand them out.
package enum ClassList {
    /// One submission.
    package struct Entry: Equatable, Sendable {
        /// Its folder's or its archive's name, without what ends the name of an archive.
        package let name: String
        package let path: String
        /// Nil for a folder.
        let archive: Archive?
    }

    /// A file's name has 255 bytes at most, and what is written for a submission adds to its name.
    private static let longestName = 200

    /// The submissions of a directory, by name.
    /// - Parameters:
    ///   - directory: where they are.
    ///   - shard: take only each so-many-th of them, beginning with this one, counted from 1.
    /// - Throws: `Refusal` if there are none, if two have one name, or one's is too long for a file's.
    package static func entries(of directory: String, shard: (number: Int, count: Int) = (1, 1)) throws -> [Entry] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        let entries = names.sorted().compactMap { name -> Entry? in
            let path = "\(directory)/\(name)"
            if name.hasPrefix(".") { return nil }
            if let archive = Archive(named: name) {
                return Entry(name: String(name.dropLast(archive.rawValue.count)), path: path, archive: archive)
            }
            var isFolder: ObjCBool = false
            let isThere = FileManager.default.fileExists(atPath: path, isDirectory: &isFolder)
            return isThere && isFolder.boolValue ? Entry(name: name, path: path, archive: nil) : nil
        }
        guard !entries.isEmpty else {
            throw Refusal(nil, "\(directory.debugDescription) holds no submission: no folder, .zip or .tar.gz.")
        }
        try check(names: entries.map(\.name))
        return entries.enumerated().filter { $0.offset % shard.count == shard.number - 1 }.map(\.element)
    }

    /// Each submission's record and report are files of its name.
    private static func check(names: [String]) throws {
        var seen: Set<String> = []
        for name in names {
            guard seen.insert(name).inserted else {
                throw Refusal(nil, "two submissions are called \(name.debugDescription): rename one of them.")
            }
            guard name.utf8.count <= longestName else {
                throw Refusal(nil, "the name \(name.debugDescription) has over \(longestName) bytes: shorten it.")
            }
        }
    }

    /// The outside programs that it takes to unpack these submissions.
    package static func programs(for entries: [Entry], labs: [String]) -> [String] {
        let archives = entries.compactMap { $0.archive ?? (try? archive(in: root(of: $0.path, labs), labs))?.1 }
        return Set(archives.flatMap(\.programs)).sorted()
    }

    /// The folder of a submission.
    /// - Parameters:
    ///   - entry: the submission.
    ///   - place: an archive is unpacked there, in place of whatever was there before.
    ///   - labs: the folders that a submission has; it may lie within one folder more.
    /// - Throws: `Refusal` if the archive can't be unpacked.
    static func folder(of entry: Entry, unpackedTo place: String, labs: [String]) throws -> String {
        if let archive = entry.archive {
            try archive.unpack(entry.path, to: place)
            return root(of: place, labs)
        }
        let folder = root(of: entry.path, labs)
        guard let (name, archive) = try archive(in: folder, labs) else { return folder }
        try archive.unpack("\(folder)/\(name)", to: place)
        return root(of: place, labs)
    }

    /// Moodle and Gradescope make a folder for each student, with the files that were uploaded: often one archive.
    /// - Returns: nil if the folder holds labs, or no archive.
    private static func archive(in folder: String, _ labs: [String]) throws -> (name: String, Archive)? {
        let names = names(in: folder)
        guard !names.contains(where: { $0 == "Labs" || labs.contains($0) }) else { return nil }
        let archives = names.compactMap { name in Archive(named: name).map { (name: name, $0) } }
        guard archives.count <= 1 else {
            throw Refusal(nil, "the submission holds \(archives.count) archives: hand in one.")
        }
        if let name = archives.first?.name, kind(of: "\(folder)/\(name)") != S_IFREG {
            throw Refusal(name, "is no ordinary file: hand in the archive itself.")
        }
        return archives.first
    }

    /// A submission may lie in a folder of its archive's name, as archives of repositories do.
    private static func root(of folder: String, _ labs: [String]) -> String {
        var folder = folder
        for _ in 0..<3 {
            let names = names(in: folder)
            guard let name = names.first, names.count == 1, name != "Labs", !labs.contains(name),
                kind(of: "\(folder)/\(name)") == S_IFDIR
            else { break }
            folder += "/\(name)"
        }
        return folder
    }

    private static func names(in folder: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [])
            .filter { !$0.hasPrefix(".") && $0 != "__MACOSX" }
    }

    /// Of a link, that it is one: it might lead to another's work.
    private static func kind(of path: String) -> mode_t? {
        var status = stat()
        return lstat(path, &status) == 0 ? status.st_mode & S_IFMT : nil
    }
}
