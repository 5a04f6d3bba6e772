import Foundation
import RunRecord

/// What `labs watch` watches for a program, and how it builds one that `--program` names.
struct WatchedProgram {
    private static let sourceTypes: Set<String> = [
        "c", "cc", "clj", "cpp", "cs", "ex", "erl", "go", "h", "hpp", "hs", "java", "kt", "ml", "py", "rs", "scala",
        "ts", "zig",
    ]

    let files: WatchedFiles
    private let buildCommand: String?

    /// - Returns: nil if the solution is in Swift.
    /// - Throws: `CommandError` if there is nothing to watch.
    init?(build: String?) throws {
        buildCommand = build
        guard case .program(let command) = ChosenSolution.current else {
            guard build == nil else {
                throw CommandError("--build needs --program. Swift and --go are built without it.", status: 2)
            }
            guard let go = ChosenSolution.current.go else { return nil }
            files = WatchedFiles { Self.files(of: go) }
            return
        }
        files = WatchedFiles {
            build == nil ? Self.files(namedIn: command) : WatchedFiles.files(below: ".", ofTypes: Self.sourceTypes)
        }
        guard files.version.isEmpty else { return }
        throw CommandError(
            build == nil
                ? "the command names no file here to watch. Add the command that builds the program with --build."
                : "this folder has no source files to watch. Change to the folder of your code.", status: 2)
    }

    private static func files(of go: GoSolution) -> [String] {
        // Raft and the services are packages side by side, or one level further down. The user may have named any.
        let levels: Int = ["/", "/../"].prefix { above in
            ["raft.go", "client.go", "rsm.go", "lock.go", "shardctrler.go"].contains {
                FileManager.default.fileExists(atPath: go.folder + above + $0)
            }
        }.count
        let folder: String = go.folder + String(repeating: "/..", count: levels)
        return WatchedFiles.files(below: folder, ofTypes: ["go", "mod"], depth: levels > 0 ? 3 : 5)
            + [go.view].compactMap(\.self)
    }

    private static func files(namedIn command: String) -> [String] {
        // The program itself writes to the file of a redirection.
        let words: [String] = command.prefix { $0 != ">" }.matches(of: /'([^']*)'|"([^"]*)"|([^\s'"]+)/).map {
            String($0.1 ?? $0.2 ?? $0.3 ?? "")
        }
        return words.filter {
            FileManager.default.fileExists(atPath: $0) && !FileManager.default.fileExists(atPath: $0 + "/.")
        }
        .flatMap { file -> [String] in
            let url: URL = URL(fileURLWithPath: file)
            guard !url.pathExtension.isEmpty else { return [file] }
            return WatchedFiles.files(
                below: url.deletingLastPathComponent().path, ofTypes: [url.pathExtension], depth: 1)
        }
    }

    /// Runs the command of `--build`, if there is one.
    /// - Throws: `CommandError` with status 3 if it fails.
    func build() throws {
        guard let buildCommand, case let built = try Shell.run(["sh", "-c", buildCommand]), built.status != 0 else {
            return
        }
        let lines: [String] = built.output.components(separatedBy: "\n").prefix(40).map(\.plain)
        throw CommandError((["the build has failed:"] + lines).joined(separator: "\n"), status: 3)
    }
}
