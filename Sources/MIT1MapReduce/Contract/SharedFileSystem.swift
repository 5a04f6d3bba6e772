/// One machine's access to the files that all machines share. There are no directories.
///
/// Every operation takes a few milliseconds, and throws `CancellationError` when the task is cancelled or the node
/// crashes. Whatever it has changed until then stays changed.
public struct SharedFileSystem: Sendable, CustomReflectable {
    /// The error for reading or renaming a file that does not exist.
    public struct MissingFile: Error {
        /// The name of the file.
        public let name: String

        package init(name: String) { self.name = name }
    }

    private let operations: any SharedFileOperations

    package init(_ operations: any SharedFileOperations) { self.operations = operations }

    /// Returns what a file contains at one instant.
    /// - Throws: `MissingFile` if there is no such file.
    public func read(_ name: String) async throws -> [UInt8] { try await operations.read(name) }

    /// Like `read`, for a file of UTF-8 text.
    public func readText(_ name: String) async throws -> String {
        String(decoding: try await read(name), as: UTF8.self)
    }

    /// Creates or empties a file, and then appends to it. To write text, pass `text.utf8`.
    ///
    /// This is not atomic. Others can read the partial file, a crash leaves it behind, and two writes to one file at
    /// the same time mix their bytes. If the file is renamed meanwhile, the write continues under the new name.
    public func write(_ bytes: some Sequence<UInt8>, to name: String) async throws {
        try await operations.write(Array(bytes), to: name, truncating: true)
    }

    /// Like `write`, but keeps what the file already contains.
    public func append(_ bytes: some Sequence<UInt8>, to name: String) async throws {
        try await operations.write(Array(bytes), to: name, truncating: false)
    }

    /// Atomically gives a file a new name, replacing any file that has that name.
    /// - Throws: `MissingFile` if there is no such file.
    public func rename(_ name: String, to newName: String) async throws {
        try await operations.rename(name, to: newName)
    }

    /// Removes a file, if it exists.
    public func remove(_ name: String) async throws { try await operations.remove(name) }

    /// Returns the names of all files, sorted.
    public func list() async throws -> [String] { try await operations.list() }

    /// An empty mirror, so that lab code cannot reach the simulator through reflection.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

/// The implementation of a `SharedFileSystem`, which the graders provide.
package protocol SharedFileOperations: Sendable {
    func read(_ name: String) async throws -> [UInt8]
    func write(_ bytes: [UInt8], to name: String, truncating: Bool) async throws
    func rename(_ name: String, to newName: String) async throws
    func remove(_ name: String) async throws
    func list() async throws -> [String]
}
