import CSpawn
import CourseFile
import Foundation

/// The kernel's way to limit a process's files without namespaces or privileges.
package enum Landlock {
    /// 0 if this machine has no Landlock.
    package static let version: Int32 = quorum_landlock_version()

    /// Call it only on a machine without namespaces.
    /// - Throws: `Problem` if this version of Landlock cannot confine the form's programs.
    package static func require(for form: Form, version: Int32 = version) throws {
        let remedy: String = "Grade in a privileged container, with user namespaces, or on"
        guard version > 0 else {
            throw Problem(
                "this machine has neither namespaces nor Landlock, so a program in \(form.title) could read the seeds, "
                    + "the hidden tests and the results. \(remedy) Linux 5.13 or later with Landlock enabled.")
        }
        // The builds of the kit's own forms need no such move.
        if version == 1, form.custom?.build != nil {
            throw Problem(
                "this machine has no namespaces, and its Landlock lets no build move a file to another folder, so "
                    + "correct work in \(form.title) may not build. \(remedy) Linux 5.19 or later.")
        }
    }

    /// The paths that cover some folders, but none of the secrets within them. Landlock can only allow, so a folder
    /// that holds a secret is replaced by its other entries.
    static func paths(covering folders: [String], without secrets: [String]) -> [String] {
        let secrets: [String] = secrets.map(Toolchain.resolved)
        func cover(_ path: String) -> [String] {
            guard !secrets.contains(path), !path.utf8.contains(UInt8(ascii: "\n")) else { return [] }
            let prefix: String = path == "/" ? path : path + "/"
            guard secrets.contains(where: { $0.utf8.starts(with: prefix.utf8) }) else { return [path] }
            let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
            return names.sorted().flatMap { cover(prefix + $0) }
        }
        return Set(folders.map(Toolchain.resolved)).sorted().flatMap(cover)
    }
}
