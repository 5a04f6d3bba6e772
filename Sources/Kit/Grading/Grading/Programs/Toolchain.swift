import CourseFile
import Foundation

/// Where this machine has what builds and runs the programs of a form.
struct Toolchain {
    /// The folders that the sandbox must show.
    let folders: [String]
    let programFolders: [String]
    /// Where else to look for programs, after the system's folders.
    var otherPath: String?
    /// Such as 22 for Go 1.22; nil for another language.
    var goRelease: Int?

    /// The lines that a toolchain prints about itself.
    /// - Throws: `Problem` if it is not installed.
    static func answer(to command: [String], for form: Form) throws -> [String] {
        guard Subprocess.isInPath(command[0]), case let answer = try Tool.run(command), answer.ending == .status(0)
        else {
            throw Problem(
                "grading a submission in \(form.title) needs \(command[0]). Install it, or add its folder to PATH.")
        }
        return answer.output.split(separator: "\n").map(String.init)
    }

    /// - Throws: `Problem` if Go is not installed.
    static func go(for form: Form) throws -> Toolchain {
        let answer: [String] = try answer(to: ["go", "env", "GOROOT", "GOVERSION"], for: form)
        let folders: [String] = answer.prefix(1).map(resolved)
        return Toolchain(
            folders: folders, programFolders: folders.map { $0 + "/bin" },
            goRelease: answer.dropFirst().first?.firstMatch(of: /go1\.(\d+)/).flatMap { Int($0.1) })
    }

    /// Both releases, if a program's `go.mod` asks for a newer Go than this one.
    func shortfall(for files: [String: Data]) -> (asked: String, own: String)? {
        guard let goRelease, let asked = GoModule.release(askedBy: files), asked > goRelease else { return nil }
        return ("Go 1.\(asked)", "Go 1.\(goRelease)")
    }

    /// The value of `PATH` in the sandbox.
    var path: String {
        (programFolders + ["/usr/local/bin", "/usr/bin", "/bin"] + [otherPath].compactMap(\.self))
            .joined(separator: ":")
    }

    /// Where a command's program is; nil if it is not on `path`.
    func location(of name: String) -> String? {
        let places: [String] = name.contains("/") ? [name] : path.split(separator: ":").map { "\($0)/\(name)" }
        return places.first { $0.hasPrefix("/") && FileManager.default.isExecutableFile(atPath: $0) }.map(Self.resolved)
    }

    static func resolved(_ path: String) -> String { URL(fileURLWithPath: path).resolvingSymlinksInPath().path }
}
