import Glibc
import LiveSupport

/// A real directory, locked for the lifetime of this object or its process.
final class DataDirectory: FileLayer {
    private static let remedy: String = "Check the disk and its free space, and start the server again."

    let path: String
    private let directory: Int32
    private var file: (descriptor: Int32, name: String) = (-1, "")

    /// - Parameters:
    ///   - path: an absolute path.
    ///   - isFirstStart: whether a missing directory is created. Otherwise it must hold a server's files.
    init(_ path: String, isFirstStart: Bool = false) throws {
        self.path = path
        if !isFirstStart, DataFiles.areMissing(in: path) {
            throw LiveError(
                "\(path) is missing or empty, and a server that forgets its votes and entries can lose acknowledged "
                    + "writes. If it was moved, move it back, but never restore an older copy. Otherwise leave this "
                    + "server stopped, or start a new cluster with another --data.")
        }
        try Self.create(path)
        directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard directory >= 0 else { throw LiveError.system("open \(path)", remedy: "Choose another with --data.") }
        guard flock(directory, LOCK_EX | LOCK_NB) == 0 else {
            guard errno == EWOULDBLOCK else { throw LiveError.system("lock \(path)") }
            throw LiveError("\(path) is in use by another server. Stop that one, or choose another with --data.")
        }
    }

    deinit {
        close(file.descriptor)
        close(directory)
    }

    /// Syncs every ancestor too, even existing ones: otherwise a power failure could lose the whole directory.
    private static func create(_ path: String) throws {
        var parent = "/"
        for name in path.split(separator: "/") {
            guard access(parent + name, F_OK) == 0 || mkdir(parent + name, 0o700) == 0 || errno == EEXIST else {
                throw LiveError.system("create \(path)", remedy: "Choose another directory with --data.")
            }
            let descriptor = open(parent, O_RDONLY | O_DIRECTORY)
            defer { close(descriptor) }
            // Skip an ancestor that is unreadable or does not support syncing: this user has not changed it.
            guard descriptor < 0 || retrying({ fsync(descriptor) }) == 0 || errno == EINVAL || errno == EROFS else {
                throw LiveError.system("sync \(parent)", remedy: remedy)
            }
            parent += name + "/"
        }
    }

    func read(_ name: String) throws -> [UInt8]? {
        let descriptor = openat(directory, name, O_RDONLY | O_CLOEXEC)
        if descriptor < 0, errno == ENOENT { return nil }
        try require(descriptor >= 0, "open", name)
        defer { close(descriptor) }
        var bytes = [UInt8]()
        var buffer = [UInt8](repeating: 0, count: 1 << 20)
        var status = stat()
        if fstat(descriptor, &status) == 0 { bytes.reserveCapacity(Int(status.st_size)) }
        while true {
            let count = retrying { Glibc.read(descriptor, &buffer, buffer.count) }
            try require(count >= 0, "read", name)
            if count == 0 { return bytes }
            bytes += buffer[..<count]
        }
    }

    func create(_ name: String) throws {
        close(file.descriptor)
        file = (openat(directory, name, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600), name)
        try require(file.descriptor >= 0, "create", name)
    }

    func append(_ bytes: ArraySlice<UInt8>) throws {
        var rest = bytes
        while !rest.isEmpty {
            let count = retrying { rest.withUnsafeBytes { write(file.descriptor, $0.baseAddress, $0.count) } }
            try require(count > 0, "write", file.name)
            rest = rest.dropFirst(count)
        }
    }

    func pad(with count: Int) throws {
        try append(ArraySlice(repeating: 0, count: count))
        try require(lseek(file.descriptor, -count, SEEK_CUR) >= 0, "seek in", file.name)
    }

    func sync() throws { try require(retrying { fdatasync(file.descriptor) } == 0, "sync", file.name) }

    func rename(_ name: String, to newName: String) throws {
        try require(renameat(directory, name, directory, newName) == 0, "rename", name)
        if file.name == name { file.name = newName }
    }

    func syncDirectory() throws { try require(retrying { fsync(directory) } == 0, "sync", "") }

    private func require(_ succeeded: Bool, _ action: String, _ name: String) throws {
        guard !succeeded else { return }
        let deleted = "Its data was deleted. Leave this server stopped, or start a new cluster with another --data."
        throw LiveError.system("\(action) \(path)/\(name)", remedy: errno == ENOENT ? deleted : Self.remedy)
    }
}

/// Repeats a system call that a signal has interrupted. Other failures are final: after a failed sync, a second one can
/// succeed although the data is lost.
private func retrying<Result: SignedInteger>(_ call: () -> Result) -> Result {
    while true {
        let result = call()
        if result >= 0 || errno != EINTR { return result }
    }
}
