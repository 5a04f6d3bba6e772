import Foundation
import LiveSupport

/// The data of a local cluster: a directory for each server, and a file `cluster` with its size and its random name.
/// It is locked for the lifetime of this object.
final class ClusterDirectory {
    let name: String
    /// Whether no server had stored anything here.
    let isNew: Bool
    private let lock: FileLock

    /// Opens the directory, or creates it.
    init(_ path: String, servers: Int) throws {
        var isDirectory: ObjCBool = false
        if FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory), !isDirectory.boolValue {
            throw CommandError("\(path) is a file; name a directory with --data.", status: 2)
        }
        guard (try? Self.makeDirectory(path)) != nil, let lock = try? FileLock(nil, in: path) else {
            throw Self.unwritable(path)
        }
        self.lock = lock
        guard lock.attempt() != EWOULDBLOCK else {
            throw CommandError("\(path) is in use by another server. Stop that one, or choose another with --data.")
        }
        isNew = Self.isUnused(path)
        name = try isNew ? Self.create(path, servers: servers) : Self.readName(path, servers: servers)
    }

    /// Runs `body` with a temporary directory in the kit's build folder.
    static func temporary<Result>(_ body: (String) throws -> Result) throws -> Result {
        try FileManager.default.createDirectory(atPath: ServerProgram.scratch, withIntermediateDirectories: true)
        let folder: TemporaryFolder = try TemporaryFolder(in: ServerProgram.scratch)
        defer { folder.remove() }
        return try body("\(folder.path)/data")
    }

    /// Whether the directory is empty, except for leftovers of a start that failed before any journal was created.
    private static func isUnused(_ path: String) -> Bool {
        func entries(_ path: String) -> [String]? { try? FileManager.default.contentsOfDirectory(atPath: path) }
        return entries(path)?.allSatisfy { entry in
            guard entry.hasPrefix("S"), Int(entry.dropFirst()) != nil else {
                return entry == "lost+found" || (entry == "cluster" && isClusterFileOrEmpty("\(path)/cluster"))
            }
            return entries("\(path)/\(entry)")?.allSatisfy { $0 == DataFiles.unfinishedJournal } ?? false
        } ?? false
    }

    private static func isClusterFileOrEmpty(_ file: String) -> Bool {
        parse(file) != nil || FileManager.default.contents(atPath: file)?.isEmpty == true
    }

    private static func parse(_ file: String) -> (size: Int, name: String)? {
        let words = ((try? String(contentsOfFile: file, encoding: .utf8)) ?? "").split(whereSeparator: \.isWhitespace)
        return words.count == 2 ? Int(words[0]).map { ($0, String(words[1])) } : nil
    }

    private static func readName(_ path: String, servers: Int) throws -> String {
        let file = "\(path)/cluster"
        guard FileManager.default.fileExists(atPath: file) else {
            let hasServers = FileManager.default.fileExists(atPath: "\(path)/S0")
            throw CommandError(
                hasServers
                    ? "\(file) is missing; restore it, or start a new cluster with another --data."
                    : "\(path) holds other files and no cluster; choose another with --data.", status: 2)
        }
        guard let (size, name) = parse(file) else {
            throw CommandError("\(file) cannot be read; restore it, or start a new cluster with another --data.")
        }
        guard size == servers else {
            throw CommandError(
                "\(path) holds a cluster of \(size): use --servers \(size), or another --data.", status: 2)
        }
        return name
    }

    private static func create(_ path: String, servers: Int) throws -> String {
        let name = UUID().uuidString.lowercased()
        do {
            for id in 0..<servers {
                try makeDirectory("\(path)/S\(id)")
                // This file distinguishes a server that has yet to start from one whose data was deleted.
                try Data().write(to: URL(fileURLWithPath: "\(path)/S\(id)/\(DataFiles.unfinishedJournal)"))
            }
            let file = URL(fileURLWithPath: "\(path)/cluster")
            try Data("\(servers) \(name)\n".utf8).write(to: file, options: .atomic)
            try FileHandle(forWritingTo: file).synchronize()
        } catch {
            throw unwritable(path)
        }
        return name
    }

    private static func makeDirectory(_ path: String) throws {
        try FileManager.default.createDirectory(
            atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    }

    private static func unwritable(_ path: String) -> CommandError {
        CommandError(
            "\(path) cannot be written; check the free space, or choose another directory with --data.", status: 2)
    }
}
