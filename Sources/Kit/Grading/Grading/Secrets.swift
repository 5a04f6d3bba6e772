import CSpawn
import Foundation

/// Closes hidden tests, seeds, submissions and grades to other users.
///
/// A user's default group may hold a whole university, so a group keeps its access only if somebody has chosen it.
package enum Secrets {
    /// Closes a file, or a folder and all that it holds. It follows no link, and skips a missing path.
    /// - Parameter isDeep: false to close only the folder, which also hides its contents.
    /// - Returns: false if something stays open, because it belongs to another user.
    @discardableResult
    package static func close(_ path: String, isDeep: Bool = true) -> Bool {
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT != S_IFLNK else { return true }
        let keepsGroup: Bool = hasChosenGroup(path, status) || sharing(of: parent(of: path))?.st_gid == status.st_gid
        let open: mode_t = status.st_mode & (keepsGroup ? 0o007 : 0o077)
        let isClosed: Bool = open == 0 || chmod(path, status.st_mode & 0o7777 & ~open) == 0
        guard isDeep, status.st_mode & S_IFMT == S_IFDIR else { return isClosed }
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        return names.map { close("\(path)/\($0)") }.allSatisfy(\.self) && isClosed
    }

    /// Creates a folder and its missing parents. An existing folder keeps its mode.
    package static func createFolder(_ path: String) throws {
        guard !FileManager.default.fileExists(atPath: path) else { return }
        // Each prefix is created as written, because `..` needs the folder before it.
        if let slash = path.dropLast().lastIndex(of: "/"), slash > path.startIndex {
            try createFolder(String(path[..<slash]))
        }
        guard mkdir(path, 0o700) == 0 else {
            if errno == EEXIST { return }
            throw Problem(errno: errno, "\(path) can't be written")
        }
        guard let shared = sharing(of: parent(of: path)) else { return }
        if chown(path, uid_t.max, shared.st_gid) == 0 { chmod(path, 0o700 | shared.st_mode & 0o2070) }
    }

    /// Replaces a file whole or not at all. An existing file keeps its mode, because it may be the instructor's own.
    package static func write(_ data: Data, to path: String) throws {
        try createFolder(parent(of: path))
        var old = stat()
        let exists: Bool = stat(path, &old) == 0
        guard !exists || old.st_uid != geteuid() && old.st_mode & S_IFMT == S_IFREG else {
            return try data.save(to: path)
        }
        let partial: String = "\(parent(of: path))/.\(UUID().uuidString)"
        let descriptor: Int32 = open(partial, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw Problem(errno: errno, "\(path) can't be written") }
        let file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        defer { unlink(partial) }
        // Another user's file keeps its group.
        if let shared = exists ? old : sharing(of: parent(of: path)), fchown(descriptor, uid_t.max, shared.st_gid) == 0
        {
            fchmod(descriptor, 0o600 | shared.st_mode & 0o060)
        }
        guard (try? file.write(contentsOf: data)) != nil, rename(partial, path) == 0 else {
            throw Problem("\(path) can't be written: check its permissions and the free space.")
        }
    }

    /// Closes all that this process and its children create from now on, in a folder that cannot itself be closed.
    package static func closeNewFiles(in folder: String) {
        umask(umask(0o077) | (sharing(of: folder) == nil ? 0o077 : 0o007))
    }

    /// The status of a folder that is shared with a chosen group; otherwise nil.
    private static func sharing(of folder: String) -> stat? {
        var status = stat()
        // The group of a folder for everybody, such as /tmp or /scratch, is not the instructor's choice.
        guard stat(folder, &status) == 0, status.st_mode & 0o1002 == 0,
            status.st_uid != 0 || geteuid() == 0 || status.st_mode & 0o007 == 0
        else {
            return nil
        }
        return hasChosenGroup(folder, status) ? status : nil
    }

    private static func hasChosenGroup(_ path: String, _ status: stat) -> Bool {
        let usual: gid_t = status.st_uid == geteuid() ? getegid() : getpwuid(status.st_uid)?.pointee.pw_gid ?? getegid()
        return status.st_gid != usual || status.st_mode & S_ISGID != 0 || quorum_has_access_list(path) != 0
    }

    private static func parent(of path: String) -> String {
        URL(fileURLWithPath: path).deletingLastPathComponent().path
    }
}
