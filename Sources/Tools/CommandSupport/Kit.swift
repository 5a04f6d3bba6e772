import CourseFile
import Foundation
import GradePolicy

/// The kit that the launcher has found. Paths that a user types are relative to the current folder, not to the kit.
package enum Kit {
    /// Its top folder, as an absolute path.
    package static let root: String = LaunchVariable.kit.value ?? FileManager.default.currentDirectoryPath

    /// The path of a file in the kit. It is kept relative if possible, because messages show it.
    package static func path(_ path: String) -> String {
        root == FileManager.default.currentDirectoryPath ? path : "\(root)/\(path)"
    }

    /// - Parameter hidden: more folders of hidden tests, which may have parts of their own.
    /// - Throws: `CommandError` unless a name is that of a lab or of a part.
    package static func check(lab name: String, hidden: [String] = []) throws {
        let known = TestCatalogue(kit: root).names
        if known.contains(name) { return }
        let own = (try? FileManager.default.contentsOfDirectory(atPath: path("Tests/Hidden"))) ?? []
        let isHidden = (own.map { path("Tests/Hidden/\($0)") } + hidden).contains { folder in
            URL(fileURLWithPath: folder).lastPathComponent.hasPrefix(name)
                || swiftSources(in: folder).contains { $0.contains("class \(name)") }
        }
        if isHidden, known.contains(where: name.hasPrefix) { return }
        throw CommandError(
            "there is no lab '\(name)'.\(known.suggestion(for: name)) The labs are \(known.joined(separator: ", ")).",
            status: 2)
    }

    /// The text of every Swift file below a folder.
    package static func swiftSources(in folder: String) -> [String] {
        (FileManager.default.subpaths(atPath: folder) ?? []).filter { $0.hasSuffix(".swift") }
            .compactMap { try? String(contentsOfFile: "\(folder)/\($0)", encoding: .utf8) }
    }
}

extension LaunchVariable {
    /// Nil if it is not set, or empty.
    package var value: String? { ProcessInfo.processInfo.environment[rawValue].flatMap { $0.isEmpty ? nil : $0 } }
}

/// A path that means the same whatever the current directory is.
package func absolute(_ path: String) -> String {
    URL(fileURLWithPath: path).standardizedFileURL.path
}
