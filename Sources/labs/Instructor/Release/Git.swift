import Foundation

/// Runs git in a folder.
struct Git {
    let folder: String

    var isRepository: Bool { FileManager.default.fileExists(atPath: "\(folder)/.git") }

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

    /// Runs a command that makes a commit, also where git does not know the user.
    @discardableResult
    func runAsAuthor(_ words: String...) throws -> String {
        let isKnown = (try? run("config", "user.email"))?.isEmpty == false
        return try run((isKnown ? [] : ["-c", "user.name=The course", "-c", "user.email=course@localhost"]) + words)
    }

    /// The paths of a commit's files; none if there is no such commit.
    func files(of commit: String) -> [String] {
        ((try? run("ls-tree", "-r", "--name-only", "-z", commit)) ?? "").split(separator: "\0").map(String.init)
    }
}
