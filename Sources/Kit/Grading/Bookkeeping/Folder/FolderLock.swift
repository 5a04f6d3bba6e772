import Foundation

/// Lets one command at a time change a folder of grades.
package enum FolderLock {
    /// Waits for the folder's lock, and holds it until this process exits. Call it before reading the folder.
    /// - Throws: `ClassProblem` if the folder cannot be written.
    package static func acquire(_ folder: String, say: (String) -> Void) throws {
        try? FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        // NFS locks only files that are open for writing.
        let file: Int32 = open("\(folder)/.lock", O_CREAT | O_RDWR | O_CLOEXEC, 0o666)
        guard file >= 0 else {
            throw ClassProblem(sentence: "\(folder) cannot be written: check its permissions and the free space.")
        }
        if flock(file, LOCK_EX | LOCK_NB) == 0 { return }
        if errno == EWOULDBLOCK { say("waiting for another labs command that is changing \(folder)") }
        while flock(file, LOCK_EX) != 0 {
            guard errno == EINTR else {
                return say("warning: the file system cannot lock \(folder), so run only one command on it at a time.")
            }
        }
    }
}
