import Foundation

/// Recognises labs that are still as they were handed out.
enum Skeleton {
    /// The lists of blob IDs and paths that a release and a clone have.
    private static let lists: [String] = [".release", "Tests/Project/published.txt"]

    /// The source files in the kit's own `Labs` that have changed. Empty if git cannot tell.
    static var editedInKit: Set<String> {
        Set(edited(among: files(in: Kit.path("Labs"), endingIn: ".swift", ".py", ".go"), in: Kit.path("Labs")) ?? [])
    }

    /// Whether each Swift file of a lab's folder is the skeleton's. False if git cannot tell.
    static func isUntouched(_ lab: String, in solution: String) -> Bool {
        edited(among: files(in: "\(solution)/\(lab)", endingIn: ".swift").map { "\(lab)/\($0)" }, in: solution) == []
    }

    /// Only regular files, because git gives up at an editor's lock, which is a dangling link.
    private static func files(in folder: String, endingIn suffixes: String...) -> [String] {
        (FileManager.default.subpaths(atPath: folder) ?? []).filter { file in
            let url: URL = URL(fileURLWithPath: "\(folder)/\(file)").resolvingSymlinksInPath()
            return suffixes.contains(where: file.hasSuffix)
                && (try? url.resourceValues(forKeys: [.isRegularFileKey]))?.isRegularFile == true
        }
    }

    private static func edited(among files: [String], in folder: String) -> [String]? {
        guard !files.isEmpty,
            let list = lists.lazy.compactMap({ try? String(contentsOfFile: Kit.path($0), encoding: .utf8) }).first,
            let hashed = try? Shell.run(["git", "hash-object", "--no-filters", "--"] + files, in: folder),
            hashed.status == 0
        else { return nil }
        return zip(hashed.output.split(separator: "\n"), files).filter { !list.contains("\($0) Labs/\($1)\n") }.map(\.1)
    }
}
