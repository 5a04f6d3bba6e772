import Foundation

/// Recognises labs that are still as they were handed out.
enum Skeleton {
    /// The lists of blob IDs and paths that a release and a clone have.
    private static let lists: [String] = [".release", "Tests/Project/published.txt"]

    /// Whether each Swift file of a lab's folder is the skeleton's. False if git cannot tell.
    static func isUntouched(_ lab: String, in solution: String) -> Bool {
        let files: [String] = (FileManager.default.subpaths(atPath: "\(solution)/\(lab)") ?? [])
            .filter { $0.hasSuffix(".swift") }.map { "\(lab)/\($0)" }
        guard !files.isEmpty,
            let list = lists.lazy.compactMap({ try? String(contentsOfFile: Kit.path($0), encoding: .utf8) }).first,
            let hashed = try? Shell.run(["git", "hash-object", "--no-filters", "--"] + files, in: solution),
            hashed.status == 0
        else { return false }
        return zip(hashed.output.split(separator: "\n"), files).allSatisfy { list.contains("\($0) Labs/\($1)\n") }
    }
}
