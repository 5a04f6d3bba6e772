import Foundation

/// The repository for students: that of the course without the paths in `.releaseignore`, and without those that
/// `.gitattributes` marks `export-ignore`.
struct ReleaseFolder {
    let path: String
    /// Its files, from there.
    let files: [String]
    /// The files of the course that are not for students, from the course's first folder.
    let leftOut: [String]
    /// What git knows of the course as it is now.
    private let tree: String

    /// - Parameter path: a folder that holds nothing yet, or a repository in which all is committed: then the release
    ///   is its next commit. A folder `.build` stays, so that less has to be compiled.
    /// - Throws: `CommandError` if something would be lost, or this is no repository.
    init(_ path: String) throws {
        self.path = path
        let names = ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []).filter { $0 != ".build" }
        if !names.isEmpty, !FileManager.default.fileExists(atPath: "\(path)/\(Self.unproven)") {
            guard names.contains(".git"), try Self.git(in: path, ["status", "--porcelain"]).isEmpty else {
                throw CommandError(
                    "\(path) holds files that would be lost: name a new folder, or a repository in which all is "
                        + "committed.",
                    status: 2)
            }
        }
        guard try Shell.run(["git", "-C", Kit.root, "rev-parse", "--verify", "HEAD:./Package.swift"]).status == 0 else {
            throw CommandError(
                "a release is made from git's files, and the kit in \(Kit.root) is not committed to a repository: use "
                    + "a clone of the course.", status: 2)
        }
        // What was changed and isn't committed counts; what git doesn't know yet doesn't.
        let changed = try Self.git(in: Kit.root, Self.author + ["stash", "create"])
        tree = changed.isEmpty ? "HEAD" : changed
        let all = try Self.git(in: Kit.root, ["ls-tree", "-r", "--name-only", "-z", tree]).split(separator: "\0").map(
            String.init)
        let packed = Set(try Self.archive(tree, tar: ["--list"]).split(separator: "\n").map(String.init))
        files = all.filter(packed.contains)
        leftOut = all.filter { !packed.contains($0) }
        guard !leftOut.isEmpty, !Self.exclusions.isEmpty else {
            throw CommandError(
                "this is a release already, or .releaseignore is missing: nothing would be left out.", status: 2)
        }
    }

    /// The paths that students don't get, as git's pathspecs. A release has no such list.
    private static var exclusions: [String] {
        let text = (try? String(contentsOfFile: Kit.path(".releaseignore"), encoding: .utf8)) ?? ""
        return text.split(whereSeparator: \.isNewline)
            .map { $0.trimmingCharacters(in: .whitespaces.union(CharacterSet(charactersIn: "/\u{FEFF}"))) }
            .filter { !$0.isEmpty && !$0.hasPrefix("#") }
            .flatMap { [":(exclude,glob)\($0)", ":(exclude,glob)\($0)/**"] }
    }

    /// Packs the files for students, and hands the archive to tar.
    /// - Returns: what tar printed.
    private static func archive(_ tree: String, tar options: [String]) throws -> String {
        let file = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString).tar").path
        defer { try? FileManager.default.removeItem(atPath: file) }
        try git(in: Kit.root, ["archive", "--worktree-attributes", "--output", file, tree, "--", "."] + exclusions)
        let tar = try Shell.run(["tar", "--file", file] + options)
        guard tar.status == 0 else { throw CommandError("the release cannot be unpacked: \(tar.output)") }
        return tar.output
    }

    /// Puts the files there, in place of all that was there.
    /// - Throws: `CommandError` if that doesn't go.
    func write() throws {
        let manager = FileManager.default
        try manager.createDirectory(atPath: "\(path)/.build", withIntermediateDirectories: true)
        try Data().write(to: URL(fileURLWithPath: "\(path)/\(Self.unproven)"))
        for name in try manager.contentsOfDirectory(atPath: path) where ![".git", ".build"].contains(name) {
            try manager.removeItem(atPath: "\(path)/\(name)")
        }
        _ = try Self.archive(tree, tar: ["--extract", "--directory", path])
    }

    /// Makes one commit of it, the first if there is no repository yet.
    func commit() throws {
        if !FileManager.default.fileExists(atPath: "\(path)/.git") {
            try git("init", "--quiet", "--initial-branch=main")
        }
        try FileManager.default.removeItem(atPath: "\(path)/\(Self.unproven)")
        try git("add", "--all")
        if try git("status", "--porcelain").isEmpty { return }
        try Self.git(in: path, Self.author + ["commit", "--quiet", "--message", "The labs"])
    }

    /// There while what was written isn't proven: it may be written again.
    private static let unproven = ".build/unproven"

    // MARK: - Git

    /// Whoever calls git, or somebody if git doesn't know them.
    private static var author: [String] {
        let name = try? git(in: Kit.root, ["config", "user.email"])
        return name?.isEmpty == false ? [] : ["-c", "user.name=The course", "-c", "user.email=course@localhost"]
    }

    /// Runs git in the release.
    /// - Returns: what it says, without the last end of line.
    /// - Throws: `CommandError` if it doesn't do it.
    @discardableResult
    func git(_ words: String...) throws -> String { try Self.git(in: path, words) }

    @discardableResult
    private static func git(in folder: String, _ words: [String]) throws -> String {
        let result = try Shell.run(["git", "-C", folder] + words)
        guard result.status == 0 || words.contains("config") else {
            throw CommandError("git \(words.joined(separator: " ")): \(result.output.prefix { $0 != "\n" })")
        }
        return result.output.trimmingCharacters(in: .newlines)
    }
}
