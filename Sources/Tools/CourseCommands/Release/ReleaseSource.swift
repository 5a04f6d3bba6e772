import CourseFile
import Foundation
import GradePolicy

/// The course's tracked files as they are now, sorted into those that students get and those that they don't.
struct ReleaseSource {
    let scope: ReleaseScope
    /// The forms whose starters and pages ship.
    let forms: [Form]
    /// The course's clone.
    let git: Git
    /// Relative to the kit.
    private(set) var files: [String]
    let leftOut: [String]
    /// The blob ID of each tracked file.
    let blobs: [String: String]
    let uncommitted: Set<String>
    let allowList: AllowList
    /// A temporary folder that holds the files.
    let folder: String

    /// Whether the course's clone has solutions. If not, it is itself a release.
    var hasSolutions: Bool { leftOut.contains(where: AllowList.isSolution) }

    /// - Parameters:
    ///   - earlier: the files of earlier releases, which `release-also` may name too.
    ///   - isInstalled: whether the files are for `make install`.
    /// - Throws: `CommandError` if the kit is not in a repository.
    init(
        kit: String, scope: ReleaseScope, course: Course, earlier: [String], isInstalled: Bool = false,
        unpackingInto folder: String
    ) throws {
        self.scope = scope
        forms = isInstalled ? Form.builtIn : scope.forms
        self.folder = folder
        let git = Git(folder: kit)
        self.git = git
        guard git.hasCommittedKit else {
            throw CommandError(
                "a release is made from git's files, but the kit in \(kit) is not committed to a repository. Use "
                    + "a clone of the course.", status: 2)
        }
        // Uncommitted changes count, but untracked files don't.
        let changed = try git.runAsAuthor("stash", "create")
        let tree = changed.isEmpty ? "HEAD" : changed
        let blobs = try git.blobs(of: tree)
        let committed = try git.blobs(of: "HEAD")
        let tracked = blobs.keys.sorted()
        self.blobs = blobs
        uncommitted = Set(tracked.filter { blobs[$0] != committed[$0] })
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let archive = "\(folder)/.archive.tar"
        try git.run(
            ["archive", "--worktree-attributes", "--output", archive, tree, "--", "."] + Self.exclusions(of: kit))
        let tar = try Shell.run(["tar", "--extract", "--file", archive, "--directory", folder])
        guard tar.status == 0 else { throw CommandError("the course's files cannot be unpacked: \(tar.output)") }

        let modules = tracked.compactMap { file -> String? in
            // The kit's modules are one level deeper, grouped into folders by purpose.
            let depth = file.hasPrefix("Sources/Kit/") ? 3 : file.hasPrefix("Sources/Tools/") ? 2 : nil
            return depth.flatMap { Self.folders(above: file).dropFirst($0).first }.map { String($0.dropLast()) }
        }
        let list = AllowList(
            scope: scope, manifest: try String(contentsOfFile: "\(folder)/Package.swift", encoding: .utf8),
            folders: Set(modules).sorted(), extraFiles: course.extraFiles, isInstalled: isInstalled)
        // An installation has no history, so it cannot know whether a missing file was released earlier.
        try list.checkExtraFiles(among: tracked + earlier + (isInstalled ? list.extraFiles : []))
        allowList = list
        let shipped = Set(
            tracked.filter { file in
                // Ship only regular files, because a symbolic link could point to a solution.
                let type = try? FileManager.default.attributesOfItem(atPath: "\(folder)/\(file)")[.type]
                return type as? FileAttributeType == .typeRegular && list.allows(file)
            })
        files = tracked.filter(shipped.contains)
        leftOut = tracked.filter { !shipped.contains($0) }
    }

    /// Puts the skeleton in the place of a student's work.
    mutating func restore(_ skeleton: ReleasedSkeleton) throws {
        let restored: [String: Data] = skeleton.files.filter { allowList.allows($0.key) }
        for (file, data) in restored {
            let target = URL(fileURLWithPath: "\(folder)/\(file)")
            try? FileManager.default.removeItem(at: target)
            try FileManager.default.createDirectory(
                at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
            try data.write(to: target)
        }
        files = (files.filter { !AllowList.isSkeleton($0) } + restored.keys).sorted()
    }

    /// The paths in `.releaseignore`, as git's pathspecs. They are left out even if the allow-list has them.
    private static func exclusions(of kit: String) throws -> [String] {
        let data = FileManager.default.contents(atPath: "\(kit)/.releaseignore") ?? Data()
        let lines: [String]
        do { lines = try UserText.lines(of: data) } catch {
            throw CommandError(".releaseignore \(error)", status: 2)
        }
        return lines.map { $0.trimmingCharacters(in: .whitespaces.union(["/"])) }
            .filter { !$0.isEmpty && !$0.hasPrefix("#") }
            .flatMap { [":(exclude,glob)\($0)", ":(exclude,glob)\($0)/**"] }
    }

    /// A file as it is in the course's clone; empty if it cannot be read.
    func contents(of file: String) -> Data { FileManager.default.contents(atPath: "\(git.folder)/\(file)") ?? Data() }

    /// What is left out, in as few paths as possible: a folder stands for its files if none of them ships.
    var leftOutSummary: [String] {
        let shipped = Set(files.flatMap(Self.folders(above:)))
        return Set(leftOut.map { file in Self.folders(above: file).first { !shipped.contains($0) } ?? file }).sorted()
    }

    /// `a/` and `a/b/` for `a/b/c`.
    static func folders(above file: String) -> [String] {
        file.indices.filter { file[$0] == "/" }.map { String(file[...$0]) }
    }
}
