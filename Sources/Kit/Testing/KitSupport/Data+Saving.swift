import Foundation

extension Data {
    /// Replaces a user's file whole, or not at all. The file keeps its mode and its owner, and a link stays a link. A
    /// device, a pipe or the file of a standard stream is written in place.
    /// - Throws: `Problem`, whose text begins with the path.
    package func save(to path: String) throws(Problem) {
        var old = stat()
        let exists: Bool = stat(path, &old) == 0
        let stream: Int32? = [STDOUT_FILENO, STDERR_FILENO].first { descriptor in
            var own = stat()
            return exists && fstat(descriptor, &own) == 0 && own.st_dev == old.st_dev && own.st_ino == old.st_ino
        }
        do {
            if let stream {
                fflush(nil)
                try FileHandle(fileDescriptor: stream).write(contentsOf: self)
            } else if exists, old.st_mode & S_IFMT != S_IFREG {
                try write(to: URL(fileURLWithPath: path))
            } else {
                try replace(Self.target(ofLink: path), like: exists ? old : nil)
            }
        } catch {
            let remedy: String =
                switch (error as? CocoaError)?.code {
                case .fileWriteOutOfSpace?: "the disk is full. Free some space, or name another file."
                case .fileWriteNoPermission?, .fileWriteVolumeReadOnly?: "name a file that you may write to."
                default: "name a file in a folder that exists."
                }
            throw Problem("\(path) can't be written: \(remedy)")
        }
    }

    private func replace(_ path: String, like old: stat?) throws {
        guard old == nil || access(path, W_OK) == 0 else { throw CocoaError(.fileWriteNoPermission) }
        let partial: String = "\(path).\(getpid()).partial"
        try Data().write(to: URL(fileURLWithPath: partial), options: .withoutOverwriting)
        defer { unlink(partial) }
        if let old {
            // Only root may give a file away, but others can still keep its group.
            if chown(partial, old.st_uid, old.st_gid) != 0 { _ = chown(partial, geteuid(), old.st_gid) }
            chmod(partial, old.st_mode & 0o777)
        }
        try write(to: URL(fileURLWithPath: partial))
        guard rename(partial, path) == 0 else { throw CocoaError(.fileWriteNoPermission) }
    }

    /// The path at the end of a chain of links, even if no file is there yet.
    private static func target(ofLink path: String) -> String {
        var path: String = path
        // The system gives up on a loop after as many links.
        for _ in 0..<40 {
            guard let next = try? FileManager.default.destinationOfSymbolicLink(atPath: path) else { break }
            path = next.hasPrefix("/") ? next : URL(fileURLWithPath: path).deletingLastPathComponent().path + "/" + next
        }
        return path
    }
}
