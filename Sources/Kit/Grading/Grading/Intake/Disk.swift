import Foundation

/// File system calls that take paths as bytes. Foundation cannot open a file whose name is not UTF-8.
package enum Disk {
    static func withPath<Result>(_ path: [UInt8], _ body: (UnsafePointer<CChar>) -> Result) -> Result {
        body(path.map { CChar(truncatingIfNeeded: $0) } + [0])
    }

    package static func status(of path: [UInt8], followingLinks: Bool = false) -> stat? {
        var status = stat()
        return withPath(path) { followingLinks ? stat($0, &status) : lstat($0, &status) } == 0 ? status : nil
    }

    package static func isFolder(_ path: [UInt8]) -> Bool {
        status(of: path, followingLinks: true).map { $0.st_mode & S_IFMT == S_IFDIR } ?? false
    }

    /// The absolute path, without links.
    package static func resolved(_ path: [UInt8]) -> [UInt8] {
        guard let real = withPath(path, { realpath($0, nil) }) else { return path }
        defer { free(real) }
        return Array(UnsafeRawBufferPointer(start: real, count: strlen(real)))
    }

    /// The names in a folder, sorted; nil if it cannot be read.
    package static func names(in folder: [UInt8]) -> [[UInt8]]? {
        guard let stream = withPath(folder, { opendir($0) }) else { return nil }
        defer { closedir(stream) }
        var names: [[UInt8]] = []
        while let entry = readdir(stream), let offset = MemoryLayout<dirent>.offset(of: \.d_name) {
            let start = (UnsafeRawPointer(entry) + offset).assumingMemoryBound(to: CChar.self)
            names.append(Array(UnsafeRawBufferPointer(start: start, count: strlen(start))))
        }
        return names.filter { $0 != [0x2e] && $0 != [0x2e, 0x2e] }.sorted { $0.lexicographicallyPrecedes($1) }
    }

    static func swiftFiles(in folder: String) -> [String] { files(in: folder, withSuffix: ".swift") }

    /// The sorted paths of the matching files at any depth.
    static func files(in folder: String, withSuffix suffix: String) -> [String] {
        let names = (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
        return names.filter { $0.hasSuffix(suffix) }.sorted().map { "\(folder)/\($0)" }
    }

    /// A name as text: UTF-8 if it is valid, and Latin-1 otherwise.
    package static func name(_ bytes: some Collection<UInt8>) -> String {
        String(validating: bytes, as: UTF8.self) ?? String(String.UnicodeScalarView(bytes.map { Unicode.Scalar($0) }))
    }

    static func lastName(_ path: [UInt8]) -> String { name(path.split(separator: UInt8(ascii: "/")).last ?? []) }
}

/// A regular file of a submission, open for reading.
struct OpenFile {
    static let unreadable: String = "cannot be read: check its permissions."

    let descriptor: Descriptor
    let size: Int
    let shown: String

    /// - Throws: `Refusal` if it is not a regular file. It may have become a link or a pipe since it was listed.
    init(_ path: [UInt8], shownAs shown: String) throws {
        let number = Disk.withPath(path) { open($0, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC) }
        guard number >= 0 else { throw Refusal(shown, Self.unreadable) }
        descriptor = Descriptor(number)
        var status = stat()
        guard fstat(number, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            throw Refusal(shown, Self.unreadable)
        }
        size = Int(status.st_size)
        self.shown = shown
    }

    /// A temporary file without a name, which is gone when it is closed.
    /// - Throws: `Problem` if it cannot be written.
    init(holding data: Data, shownAs shown: String) throws {
        let file: FileHandle = try TemporaryFolder.unnamedFile(holding: data)
        descriptor = Descriptor(dup(file.fileDescriptor))
        try file.seek(toOffset: 0)
        size = data.count
        self.shown = shown
    }

    var damaged: Refusal { Refusal(shown, "is damaged or was cut off: submit it again.") }

    /// - Throws: `Refusal` if the file does not have these bytes.
    func bytes(at offset: Int, count: Int) throws -> [UInt8] {
        guard offset >= 0, count >= 0, offset <= size, count <= size - offset else { throw damaged }
        var bytes = [UInt8](repeating: 0, count: count)
        guard pread(descriptor.number, &bytes, count, off_t(offset)) == count else { throw damaged }
        return bytes
    }
}
