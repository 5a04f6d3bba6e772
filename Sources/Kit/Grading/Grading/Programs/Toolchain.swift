import CourseFile
import Foundation
import GradePolicy

/// Where this machine has what builds and runs the programs of a form.
struct Toolchain {
    /// The folders that the sandbox must show.
    let folders: [String]
    private let programFolders: [String]

    /// - Throws: `Problem` if it is not installed.
    init(of form: Form) throws {
        func ask(_ words: String...) throws -> [String] {
            guard Subprocess.isInPath(words[0]), case let answer = try Tool.run(words), answer.ending == .status(0)
            else {
                throw Problem(
                    "grading a submission in \(form.title) needs \(words[0]). Install it, or add its folder to PATH.")
            }
            return answer.output.split(separator: "\n").map { Self.resolved(String($0)) }
        }
        switch form {
        case .python:
            let paths: [String] = try ask("python3", "-Ic", "import sys; print(sys.base_prefix); print(sys.executable)")
            folders = Array(paths.prefix(1))
            programFolders = paths.suffix(1).map { URL(fileURLWithPath: $0).deletingLastPathComponent().path }
        case .go, .mitGo, .swift:
            folders = try ask("go", "env", "GOROOT")
            programFolders = folders.map { $0 + "/bin" }
        case .custom(let own):
            if let missing = own.tools.first(where: { !FileManager.default.fileExists(atPath: $0 + "/.") }) {
                throw Problem("the folder \(missing) does not exist. Correct 'tools' below [form \(own.name)].")
            }
            folders = own.tools
            programFolders = own.tools.map { $0 + "/bin" }
        }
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
