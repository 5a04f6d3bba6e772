import Foundation

/// Runs git in a folder.
struct Git {
    let folder: String

    var isRepository: Bool { FileManager.default.fileExists(atPath: "\(folder)/.git") }

    /// Whether the folder is a kit whose files are committed, perhaps in a repository above it.
    var hasCommittedKit: Bool { (try? run("rev-parse", "--verify", "HEAD:./Package.swift")) != nil }

    /// - Returns: what git printed, without the last line ending.
    /// - Throws: `CommandError` if git fails.
    @discardableResult
    func run(_ words: String...) throws -> String { try run(words) }

    @discardableResult
    func run(_ words: [String]) throws -> String {
        let result = try Shell.run(["git", "-C", folder, "-c", "core.quotePath=false"] + words)
        guard result.status == 0 else {
            throw CommandError("git \(words.joined(separator: " ")): \(result.output.prefix { $0 != "\n" })")
        }
        return result.output.trimmingCharacters(in: .newlines)
    }

    /// Runs a command that makes a commit, even if git has no user identity configured.
    @discardableResult
    func runAsAuthor(_ words: String...) throws -> String {
        let isKnown = (try? run("config", "user.email"))?.isEmpty == false
        return try run((isKnown ? [] : ["-c", "user.name=The course", "-c", "user.email=course@localhost"]) + words)
    }

    /// The paths of a commit's files; none if there is no such commit.
    func files(of commit: String) -> [String] {
        ((try? run("ls-tree", "-r", "--name-only", "-z", commit)) ?? "").split(separator: "\0").map(String.init)
    }

    /// The blob ID of each file of a commit, by path.
    func blobs(of commit: String) throws -> [String: String] {
        try run("ls-tree", "-r", "-z", commit).utf8.split(separator: 0).reduce(into: [:]) { blobs, line in
            // MODE TYPE ID, a tab, and the path.
            let (fields, path) = Self.fields(of: line)
            if fields.count == 3 { blobs[path] = fields[2] }
        }
    }

    /// One version of a file, and a commit that introduced it.
    struct Version {
        let path, blob, commit: String
    }

    /// Every version of every file in a history, oldest first.
    /// - Parameter revision: a commit, or `--all`.
    func versions(in revision: String) throws -> [Version] {
        let log = try run(
            "log", revision, "--reverse", "--topo-order", "--root", "-m", "--raw", "--no-abbrev", "--no-renames",
            "--diff-filter=d", "--no-show-signature", "--format=%H", "--")
        var commit = ""
        return log.utf8.split(separator: 0x0a).compactMap { line in
            // :MODE MODE ID ID STATUS, a tab, and the path.
            let (fields, path) = Self.fields(of: line)
            if fields.count == 1 { commit = fields[0] }
            return fields.count == 5 ? Version(path: path, blob: fields[3], commit: commit) : nil
        }
    }

    /// The contents of those blobs that the repository has.
    func contents(of blobs: Set<String>) throws -> [String: Data] {
        guard !blobs.isEmpty else { return [:] }
        let temporary: TemporaryFolder = try TemporaryFolder()
        defer { temporary.remove() }
        let file: String = "\(temporary.path)/blobs"
        try blobs.map { $0 + "\n" }.joined().write(toFile: file + ".in", atomically: false, encoding: .utf8)
        let result = try Shell.run(["sh", "-c", #"git -C "$0" cat-file --batch <"$1.in" >"$1.out""#, folder, file])
        guard result.status == 0 else { throw CommandError("git cat-file: \(result.output.prefix { $0 != "\n" })") }
        var rest = try Data(contentsOf: URL(fileURLWithPath: file + ".out"), options: .alwaysMapped)
        var contents: [String: Data] = [:]
        // Each blob follows a line ID TYPE SIZE. The line of a missing one has no size.
        while let end = rest.firstIndex(of: 0x0a) {
            let fields = String(decoding: rest[..<end], as: UTF8.self).split(separator: " ")
            rest = rest[(end + 1)...]
            guard fields.count == 3, let size = Int(fields[2]) else { continue }
            contents[String(fields[0])] = rest.prefix(size)
            rest = rest.dropFirst(size + 1)
        }
        return contents
    }

    private static func fields(of line: Substring.UTF8View) -> (fields: [String], path: String) {
        let head = line.prefix { $0 != 0x09 }
        return (
            head.split(separator: 0x20).map { String(Substring($0)) },
            String(Substring(line[head.endIndex...].dropFirst()))
        )
    }
}
