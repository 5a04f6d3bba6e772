import Foundation
import GradePolicy

/// The files of the solution, which the user edits.
package struct WatchedFiles {
    private let paths: () -> [String]

    init(paths: @escaping () -> [String]) { self.paths = paths }

    /// Those of the solution in Swift.
    /// - Throws: `CommandError` if the solution isn't there.
    package init() throws {
        let name = ProcessInfo.processInfo.environment["LAB_SOLUTION"] ?? ""
        let folders: [String] =
            name == "reference"
            ? try Set(CourseLab.all().map(\.reference) + CourseLab.references().values).sorted()
            : [Kit.path(name.isEmpty ? "Labs" : name)]
        guard folders.contains(where: { FileManager.default.fileExists(atPath: $0) }) else {
            throw CommandError("there is no \(folders[0]) here: check LAB_SOLUTION.", status: 2)
        }
        paths = { folders.flatMap { Self.files(below: $0, ofTypes: ["swift"]) } }
    }

    /// Leaves out hidden folders, and those that builds fill.
    static func files(below folder: String, ofTypes types: Set<String>, depth: Int = 8) -> [String] {
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.filter { !$0.hasPrefix(".") && !["target", "node_modules"].contains($0) }.flatMap { name in
            let path: String = "\(folder)/\(name)"
            if types.contains(NSString(string: name).pathExtension) { return [path] }
            return depth > 0 ? files(below: path, ofTypes: types, depth: depth - 1) : []
        }
    }

    /// Changes whenever a file is saved, added, removed or replaced.
    package var version: [String: Date] {
        paths().reduce(into: [:]) { version, path in
            var status: stat = stat()
            guard stat(path, &status) == 0 else { return }
            // Unlike the time of modification, this one is new in a copy or in a file from an archive.
            #if canImport(Darwin)
                let time: timespec = status.st_ctimespec
            #else
                let time: timespec = status.st_ctim
            #endif
            version[path] = Date(timeIntervalSince1970: Double(time.tv_sec) + Double(time.tv_nsec) / 1e9)
        }
    }
}
