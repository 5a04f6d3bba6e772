import Bookkeeping
import Foundation
import GradePolicy
import Grading

/// The stored assignment that a command grades again, or that an appeal or a shard repeats. It keeps its seeds and its
/// safety cap, even if a new assignment could not have them.
struct EarlierGrading {
    /// Its latest sheet.
    let sheet: ScoreSheet
    /// Its seeds file, if `--seeds-file` names its folder or that folder's own file. The folder may have migrated the
    /// contents.
    private(set) var seeds: (path: String, data: Data?)?

    /// - Parameters:
    ///   - folder: the folder into which the command grades.
    ///   - file: the value of `--seeds-file`.
    /// - Returns: nil for a new assignment.
    /// - Throws: `CommandError` if `file` is a folder, and the command is no appeal of one of its assignments.
    static func find(_ assignment: Assignment, for request: GradeRequest, in folder: GradesFolder, seeds file: String?)
        throws -> EarlierGrading?
    {
        if let file, isFolder(file) {
            guard request.isOfOneSolution else {
                throw CommandError(
                    "--seeds-file \(file) is a folder: name a file. Only an appeal, with --solution, takes its seeds "
                        + "from a folder of grades.", status: 2)
            }
            guard let (named, stored) = try appealed(assignment, by: request), let sheet = named.latestSheet(of: stored)
            else {
                throw CommandError(
                    "--seeds-file \(file) is a folder that has no grades of \(assignment.title). Name the folder into "
                        + "which the class was graded, or a seeds file.", status: 2)
            }
            let path: String = try seedsFile(of: stored, in: named, at: file)
            return EarlierGrading(sheet: sheet, seeds: (path, named.contents(of: path)))
        }
        if let sheet = folder.latestSheet(of: assignment) {
            let shared: String? = file.flatMap { isFileOfAFolder($0) ? $0 : nil }
            return EarlierGrading(sheet: sheet, seeds: shared.map { ($0, folder.contents(of: $0)) })
        }
        guard let file, FileManager.default.fileExists(atPath: file) else { return nil }
        // A seeds file lies in its folder of grades, or usually beside it.
        let parent: String = Self.parent(of: file)
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: parent)) ?? []
        for place in [parent] + names.sorted().map({ "\(parent)/\($0)" }) where isFolder("\(place)/records") {
            guard let other = try? GradesFolder(place) else { continue }
            for stored in matches(assignment, in: other, for: request) {
                guard let path = try? seedsFile(of: stored, in: other, at: place), resolved(path) == resolved(file),
                    let sheet = other.latestSheet(of: stored)
                else { continue }
                return EarlierGrading(sheet: sheet, seeds: place == parent ? (file, other.contents(of: file)) : nil)
            }
        }
        return nil
    }

    /// The assignment that an appeal repeats, if its `--seeds-file` names the folder of grades.
    static func appealed(_ assignment: Assignment, by request: GradeRequest) throws
        -> (folder: GradesFolder, assignment: Assignment)?
    {
        guard request.isOfOneSolution, let path = request.testOptions.values["--seeds-file"]?.first, isFolder(path)
        else { return nil }
        let folder = try GradesFolder(path)
        return matches(assignment, in: folder, for: request).first.map { (folder, $0) }
    }

    /// An appeal may be about one part of an assignment.
    private static func matches(_ assignment: Assignment, in folder: GradesFolder, for request: GradeRequest)
        -> [Assignment]
    {
        let all: [Assignment] = folder.assignments
        return all.filter { $0.key == assignment.key }
            + all.filter { request.isOfOneSolution && assignment.parts.allSatisfy($0.parts.contains) }
    }

    private static func seedsFile(of assignment: Assignment, in folder: GradesFolder, at path: String) throws -> String
    {
        try folder.testOptions(of: assignment, besides: ["--hidden"])["--seeds-file"]?.first ?? "\(path)/seeds"
    }

    private static func isFileOfAFolder(_ file: String) -> Bool {
        isFolder("\(parent(of: file))/records") && resolved(file) == resolved("\(parent(of: file))/seeds")
            && FileManager.default.fileExists(atPath: file)
    }

    private static func parent(of file: String) -> String {
        URL(fileURLWithPath: absolute(file)).deletingLastPathComponent().path
    }

    private static func isFolder(_ path: String) -> Bool {
        var isFolder: ObjCBool = false
        return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) && isFolder.boolValue
    }

    private static func resolved(_ path: String) -> String {
        URL(fileURLWithPath: absolute(path)).resolvingSymlinksInPath().path
    }
}

extension GradeRequest {
    fileprivate var isOfOneSolution: Bool { if case .solution = subject { true } else { false } }
}
