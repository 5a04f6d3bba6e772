import Foundation

/// The Swift compiler that builds and screens submissions.
package struct Compiler: Sendable {
    /// The version with which all cheats were tried. The static check reads output of the compiler whose format is not
    /// stable, so any other version has to pass a `CompilerTrial`.
    package static let testedVersion: String = "6.3.1"
    /// Grading accepts the releases of this series.
    package static let series: String = "6.3"

    /// Such as `6.3.1`; nil if the compiler does not report it.
    package let version: String?

    package var name: String { version.map { "Swift \($0)" } ?? "a Swift compiler of unknown version" }
    /// False for a development snapshot, such as `6.3-dev`.
    package var isOfSeries: Bool {
        version?.wholeMatch(of: /([0-9]+\.[0-9]+)(?:\.[0-9]+)?/).map { $0.output.1 == Self.series } ?? false
    }

    /// - Parameter banner: the output of `swift --version`.
    init(banner: String) {
        version = banner.firstMatch(of: /Swift version (\S+)/).map { String($0.output.1) }
    }

    /// The compiler in PATH.
    /// - Throws: `Problem` if there is none.
    package static func installed() throws -> Compiler {
        Compiler(banner: try Tool.run(["swift", "--version"]).output)
    }

    /// Why the static check cannot be trusted with this compiler; nil if it can.
    package func flaw() throws -> String? {
        version == Self.testedVersion ? nil : try CompilerTrial.flaw().map { "with \(name), the static check \($0)" }
    }
}
