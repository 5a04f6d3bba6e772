import Foundation

/// Lets one process at a time work in a folder. Once acquired, the lock is held while this object exists.
package final class FileLock: Sendable {
    private let folder: String
    private let descriptor: Int32

    /// Creates the folder and the file if necessary.
    /// - Parameter name: the file to lock; nil for the folder itself, which NFS cannot lock.
    package init(_ name: String?, in folder: String, permissions: mode_t = 0o600) throws(Problem) {
        try? FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let flags: Int32 = name == nil ? O_RDONLY : O_RDWR | O_CREAT
        let descriptor: Int32 = open("\(folder)/\(name ?? "")", flags | O_CLOEXEC, permissions)
        guard descriptor >= 0 else { throw Problem(errno: errno, "\(folder) can't be written") }
        self.folder = folder
        self.descriptor = descriptor
    }

    deinit { close(descriptor) }

    /// Tries once. Returns 0, or the error number, which is `EWOULDBLOCK` if another process holds the lock.
    package func attempt() -> Int32 { flock(descriptor, LOCK_EX | LOCK_NB) == 0 ? 0 : errno }

    /// Waits for the lock. Some cluster file systems have no locks, and then this only warns.
    /// - Parameter waiting: what to say if another process holds it.
    package func acquire(
        waiting: String, say: (String) -> Void, isCancelled: () -> Bool = { false },
        attempt: (FileLock) -> Int32 = { $0.attempt() }
    ) throws(Problem) {
        var error: Int32 = attempt(self)
        if error == EWOULDBLOCK { say(waiting) }
        while error == EWOULDBLOCK || error == EINTR {
            if isCancelled() { throw Problem("interrupted.") }
            usleep(200_000)
            error = attempt(self)
        }
        if error != 0 {
            say("warning: the file system cannot lock \(folder), so run only one command in it at a time.")
        }
    }

    package func keepUntilExit() { _ = Unmanaged.passRetained(self) }

    /// Excludes even the processes that have inherited the same open file. Returns nil if it cannot be locked.
    package static func holding<Value>(_ file: FileHandle, _ body: () -> Value?) -> Value? {
        guard lockf(file.fileDescriptor, F_LOCK, 0) == 0 else { return nil }
        let value: Value? = body()
        return lockf(file.fileDescriptor, F_ULOCK, 0) == 0 ? value : nil
    }
}
