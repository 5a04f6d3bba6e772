import Foundation
import Grading

/// Identifies the kit's sources in a test program. Hidden tests, the skeleton and documents are not among them.
package struct Graders: Codable, Hashable, Sendable {
    /// By the folder's path in the kit. A record names its own folders, so it can be checked without a build.
    private let digests: [String: String]

    /// - Parameter folders: relative to `kit`. Those without sources are left out.
    package init(folders: [String], in kit: String) {
        digests = folders.reduce(into: [:]) { $0[$1] = Self.digest(of: $1, in: kit) }
    }

    /// Whether the folders that both have are the same. Hidden tests decide which other folders there are.
    func agree(with other: Graders) -> Bool { digests.allSatisfy { other.digests[$0.key] ?? $0.value == $0.value } }

    /// The folders whose sources are different in this kit.
    func changedFolders(in kit: String) -> [String] {
        digests.filter { Self.digest(of: $0.key, in: kit) != $0.value }.keys.sorted()
    }

    private static func digest(of folder: String, in kit: String) -> String? {
        // The subfolders of a part hold tests that students do not get.
        let names: [String] = ((try? Fingerprint.paths(in: "\(kit)/\(folder)")) ?? []).filter { name in
            [".swift", ".c", ".h"].contains(where: name.hasSuffix)
                && !(folder.hasPrefix("Tests/") && name.contains("/"))
        }
        var fingerprint = Fingerprint()
        for name in names {
            fingerprint.add(Data(name.utf8))
            fingerprint.add(FileManager.default.contents(atPath: "\(kit)/\(folder)/\(name)") ?? Data())
        }
        return names.isEmpty ? nil : fingerprint.description
    }
}
