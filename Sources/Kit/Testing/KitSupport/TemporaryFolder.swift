import Foundation

/// A new, empty folder that only this user can read.
package struct TemporaryFolder: Sendable {
    package let path: String

    package init(in parent: String = FileManager.default.temporaryDirectory.path) throws(Problem) {
        path = "\(parent)/quorum-\(UUID().uuidString)"
        guard mkdir(path, 0o700) == 0 else { throw Problem(errno: errno, "cannot write to \(parent)") }
    }

    package func url(of name: String) -> URL { URL(fileURLWithPath: "\(path)/\(name)") }
    package func remove() { try? FileManager.default.removeItem(atPath: path) }

    /// Creates a file, and opens it for reading and writing. It stays usable after the folder is removed.
    package func createFile(_ name: String, flags: Int32 = 0) throws(Problem) -> FileHandle {
        let descriptor: Int32 = open("\(path)/\(name)", O_RDWR | O_CREAT | flags, 0o600)
        guard descriptor >= 0 else { throw Problem(errno: errno, "cannot write to \(path)") }
        return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    }

    /// A file that is gone when it is closed. It is positioned at its end.
    package static func unnamedFile(holding data: Data) throws(Problem) -> FileHandle {
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        let file: FileHandle = try folder.createFile("data")
        if (try? file.write(contentsOf: data)) != nil { return file }
        throw Problem("cannot write to \(NSTemporaryDirectory()): free some space there.")
    }
}
