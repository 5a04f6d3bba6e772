import Foundation

/// The Swift compiler that builds and screens submissions.
package struct Compiler: Sendable {
    /// The versions with which grading was tested. The static check reads output of the compiler whose format is not
    /// stable, so with another version it could miss a cheat without noticing.
    package static let testedVersions: [String] = ["6.3.1"]

    /// Such as `6.3.1`; nil if the compiler does not report it.
    package let version: String?

    package var isTested: Bool { version.map(Self.testedVersions.contains) ?? false }
    package var name: String { version.map { "Swift \($0)" } ?? "a Swift compiler of unknown version" }

    /// - Parameter banner: the output of `swift --version`.
    init(banner: String) {
        version = banner.firstMatch(of: /Swift version (\S+)/).map { String($0.output.1) }
    }

    /// The compiler in PATH.
    /// - Throws: `ChildProcess.Problem` if there is none.
    package static func installed() throws -> Compiler {
        Compiler(banner: try Tool.run(["swift", "--version"]).output)
    }
}
