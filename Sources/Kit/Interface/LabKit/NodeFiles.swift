/// A node's files, in one flat directory. A power loss can take whatever has not been synced.
///
/// They are for protocols of your own, in a test that allows them. The labs use ``Disk``.
///
/// ```swift
/// node.files.append(record, to: "log")
/// try await node.files.sync("log")
/// try await node.files.syncDirectory()   // if the file is new
/// ```
public struct NodeFiles: Sendable {
    /// A sync has failed, and no later sync makes its bytes durable. If `run()` throws it, the server stops.
    public struct SyncError: Error {
        package init() {}
    }

    let platform: any Platform

    /// Returns the names of all files, sorted.
    public func list() -> [String] { platform.fileSystem()?.list() ?? [] }

    /// Returns a file's bytes, synced or not. The file must exist.
    public func read(_ name: String) -> [UInt8] { platform.fileSystem()?.read(name) ?? [] }

    /// Adds bytes to the end of a file, which is created if necessary.
    public func append(_ bytes: [UInt8], to name: String) { platform.fileSystem()?.append(bytes, to: name) }

    /// Cuts a file to this size, or extends it with zeros. The file is created if necessary.
    public func truncate(_ name: String, to size: Int) { platform.fileSystem()?.truncate(name, to: size) }

    /// Renames a file atomically, replacing any file that has the new name.
    public func rename(_ name: String, to newName: String) { platform.fileSystem()?.rename(name, to: newName) }

    /// Removes a file, which must exist.
    public func remove(_ name: String) { platform.fileSystem()?.remove(name) }

    /// Makes the earlier changes to a file's bytes durable, but not its name.
    /// - Throws: `SyncError` if the test lets syncs fail, and `CancellationError` after a crash.
    public func sync(_ name: String, isolation: isolated (any Actor)? = #isolation) async throws {
        guard let system = platform.fileSystem() else { throw CancellationError() }
        try await system.sync(name, isolation: isolation)
    }

    /// Makes all earlier creations, renames and removals durable.
    /// - Throws: `CancellationError` after a crash.
    public func syncDirectory(isolation: isolated (any Actor)? = #isolation) async throws {
        guard let system = platform.fileSystem() else { throw CancellationError() }
        try await system.syncDirectory(isolation: isolation)
    }
}

/// What stands behind `NodeFiles`.
package protocol NodeFileSystem {
    func list() -> [String]
    func read(_ name: String) -> [UInt8]
    func append(_ bytes: [UInt8], to name: String)
    func truncate(_ name: String, to size: Int)
    func rename(_ name: String, to newName: String)
    func remove(_ name: String)
    func sync(_ name: String, isolation: isolated (any Actor)?) async throws
    func syncDirectory(isolation: isolated (any Actor)?) async throws
}
