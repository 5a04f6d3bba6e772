import Foundation
import Grading

/// Lets one command at a time change a folder of grades.
package enum FolderLock {
    private static let name: String = ".lock"

    package static func hasFile(in folder: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(folder)/\(name)")
    }

    /// Waits for the folder's lock, and holds it until this process exits. Call it before reading the folder.
    /// - Throws: `Problem` if the folder cannot be written.
    package static func acquire(_ folder: String, say: (String) -> Void) throws {
        guard (try? Secrets.createFolder(folder)) != nil, let lock = try? FileLock(name, in: folder, permissions: 0o666)
        else {
            throw Problem("\(folder) cannot be written: check its permissions and the free space.")
        }
        try lock.acquire(waiting: "waiting for another labs command that is changing \(folder)", say: say)
        lock.keepUntilExit()
    }
}
