import CourseFile
import Foundation

/// A file or folder on the disk that belongs to a submission.
package struct Upload: Equatable, Sendable {
    /// The name that the student gave it; empty for a folder that is the whole submission.
    let name: String
    /// Bytes, because a file's name need not be UTF-8.
    let path: [UInt8]

    package init(name: String, path: [UInt8]) {
        self.name = name
        self.path = path
    }
}

/// The files of a submission, in folders or in archives. Nothing is unpacked to a path that a student chose, and a
/// file is read only when it is needed.
final class Listing {
    struct File {
        enum Kind { case regular, link, special }

        let path: [String]
        let kind: Kind
        let size: Int
        /// The caller checks `size` first.
        let contents: () throws -> Data
        /// Nil for a file in an archive.
        var pathOnDisk: [UInt8]?

        var name: String { path[path.count - 1] }
        var shown: String { path.joined(separator: "/") }
        var isSwift: Bool { name.lowercased().hasSuffix(".swift") }
    }

    let limits: IntakeLimits
    /// Whether a name is that of a source file of some program.
    let isOfProgram: (String) -> Bool
    private let ignored: Set<[UInt8]>
    private(set) var files: [File] = []
    private(set) var hasUnreadableArchive: Bool = false
    private var lastCheck: ContinuousClock.Instant = .now
    private var spent: Duration = .zero
    private var entries: Int = 0
    private var bytesOfNames: Int = 0

    /// - Throws: `Refusal`, or `Problem` if a program that is needed is missing.
    init(_ uploads: [Upload], without ignored: [String], limits: IntakeLimits, isOfProgram: @escaping (String) -> Bool)
        throws
    {
        self.isOfProgram = isOfProgram
        self.limits = limits
        self.ignored = Set(ignored.map { Disk.resolved(Array($0.utf8)) })
        for upload in uploads {
            // Follow a symbolic link here, because the instructor chose this path. Links inside the submission are
            // never followed.
            guard let status = Disk.status(of: upload.path, followingLinks: true) else {
                throw Refusal(nil, "there is no submission \(Disk.name(upload.path).debugDescription).")
            }
            try add(onDisk: Disk.resolved(upload.path), status, as: Self.components(of: upload.name))
        }
    }

    /// A small file's text; nil if it cannot be read. Reading the submission will then say why.
    func text(of file: File) -> String? {
        guard file.kind == .regular, file.size <= limits.bytesOfFile else { return nil }
        return try? UserText.text(of: file.contents(), repairing: true)
    }

    // MARK: - Paths

    /// Splits at backslashes too. PowerShell uses them as separators in archives, and some tools unpack them literally.
    private static func components(of name: String) -> [String] {
        name.unicodeScalars.split { $0 == "/" || $0 == "\\" }.map { String($0) }.filter { $0 != "." }
    }

    /// SwiftPM ignores names that begin with a dot. That covers `.git`, `.build` and the `._` files of macOS.
    private static func isIgnored(_ name: String) -> Bool {
        name.utf8.first == UInt8(ascii: ".") || name == "__MACOSX" || name.hasPrefix("PaxHeader")
    }

    /// The path of an archive's entry in the submission; nil if it is ignored.
    func path(of name: String, in archive: [String]) throws -> [String]? {
        try checkTime()
        let components = Self.components(of: name)
        guard !components.contains(".."), !name.hasPrefix("/"), !name.hasPrefix("\\") else {
            throw Refusal(
                archive.joined(separator: "/"),
                "holds the path \(name.debugDescription), which leads out of the archive: \(Archive.remedy)")
        }
        return components.isEmpty || components.contains(where: Self.isIgnored) ? nil : archive + components
    }

    // MARK: - Limits

    func add(_ file: File) throws {
        try count(file.path)
        files.append(file)
    }

    private func count(_ path: [String]) throws {
        try checkTime()
        entries += 1
        // A component takes 16 bytes of memory even if it is short.
        bytesOfNames += path.reduce(0) { $0 + 16 + $1.utf8.count }
        guard entries <= limits.entries, bytesOfNames <= limits.bytesOfNames, path.count <= 64 else {
            throw Refusal(
                nil,
                "the submission exceeds the limit of \(limits.entries) files, \(limits.bytesOfNames >> 20) MB of "
                    + "names or 64 nested folders: \(Archive.remedy)")
        }
    }

    func checkTime() throws {
        let now: ContinuousClock.Instant = .now
        // A longer gap means that this process was suspended.
        spent += min(now - lastCheck, .seconds(1))
        lastCheck = now
        guard spent > .seconds(limits.seconds) else { return }
        throw Refusal(nil, "the submission could not be read within \(limits.seconds) seconds: \(Archive.remedy)")
    }

    // MARK: - Folders and archives

    private func add(onDisk diskPath: [UInt8], _ status: stat, as path: [String]) throws {
        let shown = path.isEmpty ? Disk.name(diskPath) : path.joined(separator: "/")
        let type = status.st_mode & S_IFMT
        guard type == S_IFDIR else {
            let size = Int(status.st_size)
            return try add(
                File(
                    path: path.isEmpty ? [Disk.lastName(diskPath)] : path,
                    kind: type == S_IFREG ? .regular : type == S_IFLNK ? .link : .special, size: size,
                    contents: { Data(try OpenFile(diskPath, shownAs: shown).bytes(at: 0, count: size)) },
                    pathOnDisk: diskPath))
        }
        try count(path)
        guard let names = Disk.names(in: diskPath) else { throw Refusal(shown, OpenFile.unreadable) }
        for name in names {
            let components = Self.components(of: Disk.name(name))
            let child = diskPath + [UInt8(ascii: "/")] + name
            if components.isEmpty || components.contains(where: Self.isIgnored) || ignored.contains(child) { continue }
            guard let status = Disk.status(of: child) else { throw Refusal(shown, OpenFile.unreadable) }
            try add(onDisk: child, status, as: path + components)
        }
    }

    /// Replaces an archive with its files, as if it were a folder.
    func open(_ archive: File) throws {
        files.removeAll { $0.path == archive.path }
        let before = files.count
        do {
            guard archive.kind == .regular else {
                throw Refusal(archive.shown, "is a link or a special file: submit the archive itself.")
            }
            guard archive.pathOnDisk != nil || archive.size <= limits.bytesOfInnerArchive else {
                throw Refusal(
                    archive.shown,
                    "is larger than \(limits.bytesOfInnerArchive >> 20) MB, the limit for an archive inside an "
                        + "archive: \(Archive.remedy)")
            }
            let file =
                try archive.pathOnDisk.map { try OpenFile($0, shownAs: archive.shown) }
                ?? OpenFile(holding: archive.contents(), shownAs: archive.shown)
            try Archive.list(file, as: archive.path, in: self)
        } catch {
            // Half of a damaged archive must not be graded.
            files.removeLast(files.count - before)
            hasUnreadableArchive = true
            throw error
        }
    }
}
