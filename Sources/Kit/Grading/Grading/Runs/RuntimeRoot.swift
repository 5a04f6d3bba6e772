import Foundation

/// The root directory of a sandboxed run. It has only the graders' libraries, and empty files and folders on which the
/// sandbox mounts the programs, three devices and /proc.
package struct RuntimeRoot: Sendable {
    package let path: String

    /// Adds what is missing from the folder.
    /// - Parameter bundle: graders that were built without a submission, because `ldd` is not safe on untrusted
    ///   programs.
    package init(_ path: String, for bundle: String) throws {
        self.path = path
        let files = FileManager.default
        for folder in ["dev", "proc"] {
            try files.createDirectory(atPath: "\(path)/\(folder)", withIntermediateDirectories: true)
        }
        let mountPoints = ["bundle", "guest", "dev/null", "dev/zero", "dev/urandom"]
        for file in mountPoints where !files.fileExists(atPath: "\(path)/\(file)") {
            _ = files.createFile(atPath: "\(path)/\(file)", contents: nil, attributes: [.posixPermissions: 0o755])
        }
        for library in try Self.libraries(of: bundle) where !files.fileExists(atPath: path + library) {
            let folder = URL(fileURLWithPath: path + library).deletingLastPathComponent().path
            try files.createDirectory(atPath: folder, withIntermediateDirectories: true)
            try files.copyItem(
                atPath: URL(fileURLWithPath: library).resolvingSymlinksInPath().path, toPath: path + library)
        }
    }

    private static func libraries(of bundle: String) throws -> [String] {
        let listed = try Tool.run(["ldd", bundle])
        return listed.output.split(separator: "\n").compactMap { line in
            line.split(separator: " ").first { $0.hasPrefix("/") || $0.hasPrefix("\t/") }
                .map { $0.trimmingCharacters(in: .whitespaces) }
        }
    }
}
