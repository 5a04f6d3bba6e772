import CourseFile
import Foundation
import GradePolicy

extension PuzzleEditions {
    /// Copies each version of the puzzles that the students' repository has ever held, unless it is here already.
    /// - Returns: the folders of the new editions.
    static func record(from git: Git, in folder: String = folder) throws -> [String] {
        let puzzles: String = TestCatalogue.puzzleFolder
        let log: String = try git.run("log", "--reverse", "--no-show-signature", "--format=%H %cs", "--", puzzles)
        return try log.split(separator: "\n").map { $0.split(separator: " ") }.compactMap { commit -> String? in
            guard let tree = try? git.run("rev-parse", "--verify", "\(commit[0]):\(puzzles)"),
                !all(in: folder).contains(where: { $0.hasSuffix(tree.prefix(12)) })
            else { return nil }
            let blobs: [String: String] = try git.blobs(of: tree)
            let contents: [String: Data] = try git.contents(of: Set(blobs.values))
            let edition: String = "\(folder)/\(commit[1])-\(tree.prefix(12))"
            // Copy to a temporary name, so that an interrupted copy is not mistaken for a complete one.
            let unfinished: String = "\(folder)/.\(tree)"
            do {
                for (file, blob) in blobs {
                    let target: URL = URL(fileURLWithPath: "\(unfinished)/\(puzzles)/\(file)")
                    try FileManager.default.createDirectory(
                        at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
                    try contents[blob]?.write(to: target)
                }
                try FileManager.default.moveItem(atPath: unfinished, toPath: edition)
            } catch {
                throw CommandError("\(edition) cannot be written. Check permissions and free space, and release again.")
            }
            return edition
        }
    }
}
