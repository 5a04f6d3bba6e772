import CourseFile
import Foundation
import GradePolicy

/// Where this machine has what builds and runs the programs of a form.
struct Toolchain {
    /// The folders that the sandbox must show.
    let folders: [String]
    private let programFolders: [String]
    /// Such as 22 for Go 1.22; nil for another language.
    private var goRelease: Int?

    /// What the `go.mod` of MIT's skeletons asks for since 2025.
    private static let goReleaseOfMIT: Int = 22

    /// - Throws: `Problem` if it is not installed, or is too old.
    init(of form: Form) throws {
        func ask(_ words: String...) throws -> [String] {
            guard Subprocess.isInPath(words[0]), case let answer = try Tool.run(words), answer.ending == .status(0)
            else {
                throw Problem(
                    "grading a submission in \(form.title) needs \(words[0]). Install it, or add its folder to PATH.")
            }
            return answer.output.split(separator: "\n").map(String.init)
        }
        switch form {
        case .python:
            let paths: [String] = try ask("python3", "-Ic", "import sys; print(sys.base_prefix); print(sys.executable)")
                .map(Self.resolved)
            folders = Array(paths.prefix(1))
            programFolders = paths.suffix(1).map { URL(fileURLWithPath: $0).deletingLastPathComponent().path }
        case .go, .mitGo, .swift:
            let answer: [String] = try ask("go", "env", "GOROOT", "GOVERSION")
            folders = answer.prefix(1).map(Self.resolved)
            programFolders = folders.map { $0 + "/bin" }
            goRelease = answer.dropFirst().first?.firstMatch(of: /go1\.(\d+)/).flatMap { Int($0.1) }
            guard form != .mitGo || goRelease ?? 0 >= Self.goReleaseOfMIT else {
                let found: String = goRelease.map { "1.\($0)" } ?? "older"
                throw Problem(
                    "MIT's labs need Go 1.\(Self.goReleaseOfMIT) or later, but the go on PATH is \(found). Install a "
                        + "current Go from go.dev, and grade again.")
            }
        case .custom(let own):
            if let missing = own.tools.first(where: { !FileManager.default.fileExists(atPath: $0 + "/.") }) {
                throw Problem("the folder \(missing) does not exist. Correct 'tools' below [form \(own.name)].")
            }
            folders = own.tools
            programFolders = own.tools.map { $0 + "/bin" }
        }
    }

    /// Both releases, if a program's `go.mod` asks for a newer Go than this one.
    func shortfall(for files: [String: Data]) -> (asked: String, own: String)? {
        let module: String = String(decoding: files["go.mod"] ?? Data(), as: UTF8.self)
        guard let goRelease, let line = module.firstMatch(of: /^\s*go\s+1\.(\d{1,4})/.anchorsMatchLineEndings()),
            let asked = Int(line.1), asked > goRelease
        else { return nil }
        return ("Go 1.\(asked)", "Go 1.\(goRelease)")
    }

    /// The value of `PATH` in the sandbox.
    var path: String { (programFolders + ["/usr/local/bin", "/usr/bin", "/bin"]).joined(separator: ":") }

    /// Where a command's program is; nil if it is not on `path`.
    func location(of name: String) -> String? {
        let places: [String] = name.hasPrefix("/") ? [name] : path.split(separator: ":").map { "\($0)/\(name)" }
        return places.first(where: FileManager.default.isExecutableFile).map(Self.resolved)
    }

    static func resolved(_ path: String) -> String { URL(fileURLWithPath: path).resolvingSymlinksInPath().path }
}
