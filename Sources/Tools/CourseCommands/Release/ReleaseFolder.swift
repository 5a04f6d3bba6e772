import CourseFile
import Foundation
import GradePolicy

/// The students' repository.
struct ReleaseFolder {
    let path: String
    let git: Git

    /// A marker file that exists until the release passes its checks. While it exists, the folder may be overwritten.
    private var unproven: String { "\(path)/.build/unproven" }

    /// - Parameter path: an empty folder, or a repository in which everything is committed.
    /// - Throws: `CommandError` if something would be lost.
    init(_ path: String) throws {
        self.path = path
        git = Git(folder: path)
        let names = ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []).filter { $0 != ".build" }
        if names.isEmpty || FileManager.default.fileExists(atPath: unproven) { return }
        guard git.isRepository, try git.run("status", "--porcelain").isEmpty,
            !released.contains(where: AllowList.isSolution)
        else {
            throw CommandError(
                "\(path) holds files that would be lost. Name a new folder, or an earlier release in which "
                    + "everything is committed.", status: 2)
        }
    }

    /// The files of the previous release.
    private var released: [String] { git.isRepository ? git.files(of: "HEAD") : [] }

    /// Every version of every file that was ever committed here, oldest first.
    func history() throws -> [Git.Version] { git.isRepository ? try git.versions(in: "--all") : [] }

    /// The folders of `Labs` that were released before, such as `Labs/Lab2Raft/`.
    var releasedLabs: Set<String> {
        Set(released.filter { $0.hasPrefix("Labs/") }.compactMap { ReleaseSource.folders(above: $0).dropFirst().first })
    }

    /// The files that the folder holds now.
    var files: [String] {
        let manager = FileManager.default
        let names = ((try? manager.contentsOfDirectory(atPath: path)) ?? []).filter {
            ![".git", ".build"].contains($0)
        }
        return names.flatMap { name in
            [name] + (manager.subpaths(atPath: "\(path)/\(name)") ?? []).map { "\(name)/\($0)" }
        }
        .filter {
            (try? manager.attributesOfItem(atPath: "\(path)/\($0)")[.type]) as? FileAttributeType != .typeDirectory
        }
        .sorted()
    }

    /// - Throws: `CommandError` if the release would take a part of the course away from the students.
    func checkNothingIsWithdrawn(by scope: ReleaseScope) throws {
        let released = released
        // A release without Swift has no graders, but its course file lists its parts.
        let listed: [String] = (try? Course(ofKit: Kit.root, override: "\(path)/\(Course.fileName)"))?.labs ?? []
        let part = scope.laterParts.last { part in
            listed.contains(part) || released.contains { $0.hasPrefix(scope.graders(of: part) + "/") }
        }
        guard let part else { return }
        throw CommandError(
            "\(path) already holds \(part), which this release would remove. Write --through \(part), or name a new "
                + "folder.", status: 2)
    }

    /// Replaces the folder's contents. Files that stay the same keep their dates, so that less is compiled.
    /// - Parameter keepsSkeleton: whether the folders of `Labs` that were released before stay as they are. Students
    ///   work there, so any change could conflict with theirs.
    /// - Returns: the folders of `Labs` that were kept although the kit's differ.
    func write(_ source: ReleaseSource, keepsSkeleton: Bool) throws -> [String] {
        let manager = FileManager.default
        try manager.createDirectory(atPath: "\(path)/.build", withIntermediateDirectories: true)
        try Data().write(to: URL(fileURLWithPath: unproven))
        let kept = Set(keepsSkeleton ? released.filter(AllowList.isSkeleton) : [])
        let keptLabs = keepsSkeleton ? releasedLabs : []
        if !kept.isEmpty { try git.run("checkout", "--quiet", "HEAD", "--", "Labs") }
        let wanted = kept.union(source.files.filter { file in !keptLabs.contains(where: file.hasPrefix) })
        for file in files where !wanted.contains(file) { try remove(file) }
        func differs(_ file: String) -> Bool {
            !manager.contentsEqual(atPath: "\(source.folder)/\(file)", andPath: "\(path)/\(file)")
        }
        for file in wanted.subtracting(kept) where differs(file) {
            let target = URL(fileURLWithPath: "\(path)/\(file)")
            try manager.createDirectory(at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
            try? manager.removeItem(at: target)
            try manager.copyItem(atPath: "\(source.folder)/\(file)", toPath: target.path)
            // Touch the file so that SwiftPM rebuilds it. `git archive` gave it the commit's date.
            guard utimes(target.path, nil) == 0 else { throw Problem(errno: errno, "\(target.path) can't be written") }
        }
        return keptLabs.filter { lab in
            source.files.contains { $0.hasPrefix(lab) && !AllowList.isReadmeOfLab($0) && differs($0) }
        }.sorted()
    }

    func write(_ text: String, to file: String) throws {
        try text.write(toFile: "\(path)/\(file)", atomically: true, encoding: .utf8)
    }

    /// Removes a file, and the folders that it leaves empty.
    func remove(_ file: String) throws {
        try FileManager.default.removeItem(atPath: "\(path)/\(file)")
        for folder in ReleaseSource.folders(above: file).reversed() { rmdir("\(path)/\(folder)") }
    }

    /// Adds one commit, unless nothing has changed.
    func commit(_ message: String) throws {
        if !git.isRepository { try git.run("init", "--quiet", "--initial-branch=main") }
        // Update the file with the kit's commit ID only if something else has changed, so that it alone causes no
        // release.
        if released.contains(KitVersion.commitFile) { try git.run("checkout", "HEAD", "--", KitVersion.commitFile) }
        if try !git.run("status", "--porcelain").isEmpty {
            try write("\(KitVersion.current.commit ?? "")\n", to: KitVersion.commitFile)
        }
        try git.run("add", "--all")
        if try !git.run("status", "--porcelain").isEmpty {
            try git.runAsAuthor("commit", "--quiet", "--message", message)
        }
        try FileManager.default.removeItem(atPath: unproven)
    }
}
