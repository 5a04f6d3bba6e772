import Foundation

/// The data of a local cluster: a directory for each server, and a file `cluster` with its size and its random name.
enum ClusterDirectory {
    /// Checks the directory, or creates it.
    /// - Returns: the cluster's name.
    static func open(_ path: String, servers: Int) throws -> String {
        let files = FileManager.default
        let directories = (0..<servers).map { "\(path)/S\($0)" }
        let file = "\(path)/cluster"
        guard files.fileExists(atPath: file) else {
            let entries = (try? files.contentsOfDirectory(atPath: path)) ?? []
            guard entries.allSatisfy({ $0 == "lost+found" }) else {
                throw CommandError("\(path) holds other files and no cluster; choose another with --data.", status: 2)
            }
            return try create(directories, file: file, in: path)
        }
        let words = ((try? String(contentsOfFile: file, encoding: .utf8)) ?? "").split(whereSeparator: \.isWhitespace)
        guard words.count == 2, let size = Int(words[0]) else {
            throw CommandError("\(file) cannot be read; restore it, or start a new cluster with another --data.")
        }
        guard size == servers else {
            throw CommandError(
                "\(path) holds a cluster of \(size): use --servers \(size), or another --data.", status: 2)
        }
        let empty = directories.filter { (try? files.contentsOfDirectory(atPath: $0))?.isEmpty ?? true }
        if let missing = empty.first, empty.count < servers {
            throw CommandError(
                "\(missing) is missing or empty, and a server that forgets its votes and entries can lose "
                    + "acknowledged writes. Put it back, or start a new cluster with another --data.")
        }
        return String(words[1])
    }

    private static func create(_ directories: [String], file: String, in path: String) throws -> String {
        let name = UUID().uuidString.lowercased()
        do {
            for directory in [path] + directories {
                try FileManager.default.createDirectory(
                    atPath: directory, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
            }
            try Data("\(directories.count) \(name)\n".utf8).write(to: URL(fileURLWithPath: file))
            try FileHandle(forWritingTo: URL(fileURLWithPath: file)).synchronize()
        } catch {
            throw CommandError("\(path) cannot be written; choose another directory with --data.", status: 2)
        }
        return name
    }

    /// Runs something with a new directory on the kit's disk, and removes that afterwards.
    static func temporary<Result>(_ body: (String) throws -> Result) rethrows -> Result {
        let path = "\(ServerProgram.scratch)/data-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: path) }
        return try body(path)
    }
}
