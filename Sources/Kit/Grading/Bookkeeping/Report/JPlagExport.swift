import Foundation
import Grading

/// A folder in the layout that JPlag reads: `submissions` is its root directory, and `skeleton` its base code.
/// Both hold the sources as `JPlagSource` rewrites them.
package struct JPlagExport {
    private let folder: String
    /// The labs whose files are written, such as `Lab2Raft`.
    private let labs: [String]

    /// Writes the skeleton.
    /// - Parameter skeleton: the kit's `Labs` folder.
    /// - Throws: `Refusal` if the folder is in use, because JPlag would compare what an earlier export left there.
    package init(_ folder: String, labs: [String], skeleton: String) throws {
        self.folder = folder
        self.labs = labs
        let manager = FileManager.default
        guard !manager.fileExists(atPath: folder) || (try? manager.contentsOfDirectory(atPath: folder)) == [] else {
            throw Refusal(folder, "is not an empty folder: delete it, or name a new one.")
        }
        do { try Secrets.createFolder("\(folder)/submissions") } catch {
            throw Refusal(folder, "cannot be created: name a folder that you may write.")
        }
        for lab in labs {
            for file in try manager.subpathsOfDirectory(atPath: "\(skeleton)/\(lab)") where file.hasSuffix(".swift") {
                let data = try Data(contentsOf: URL(fileURLWithPath: "\(skeleton)/\(lab)/\(file)"))
                try write(data, to: "skeleton/\(lab)/\(file)")
            }
        }
    }

    /// Writes a submission's files.
    /// - Returns: false if it has none of these labs.
    package func add(_ submission: Submission, named name: String) throws -> Bool {
        let files = submission.files.filter { file in labs.contains { file.key.hasPrefix($0 + "/") } }
        for (path, data) in files { try write(data, to: "submissions/\(name)/\(path)") }
        return !files.isEmpty
    }

    private func write(_ data: Data, to path: String) throws {
        try Secrets.write(JPlagSource.rewrite(data), to: "\(folder)/\(path)")
    }
}
