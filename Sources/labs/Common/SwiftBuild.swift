import Foundation

/// One call of `swift build`. It always asks for the native build system, whose products the commands know how to find.
struct SwiftBuild {
    /// What is built, for the progress line.
    let subject: String
    let package: String
    /// The value of `--scratch-path`.
    let scratch: String
    var isRelease: Bool = false
    var options: [String] = ["--build-tests"]
    /// Variables to add.
    var environment: [String: String] = [:]

    /// The folder in which the programs are afterwards.
    var products: String { "\(scratch)/\(isRelease ? "release" : "debug")" }
    /// The test program.
    var graders: String { "\(products)/QuorumPackageTests.xctest" }

    /// - Throws: `Interruption.Notice` if it was given up.
    func run(_ note: ProgressNote = ProgressNote()) throws -> Outcome {
        defer { note.end() }
        // Release builds of tests need the flag to see what @testable imports.
        let testing = options.contains("--build-tests") ? ["-Xswiftc", "-enable-testing"] : []
        let command =
            ["swift", "build", "--build-system", "native", "--package-path", package, "--scratch-path", scratch]
            + (isRelease ? ["-c", "release"] + testing : []) + options
        let built = try Shell.run(command, environment: environment) { note.sayBuilding(subject, output: $0) }
        return Outcome(isBuilt: built.status == 0, lines: built.output.components(separatedBy: "\n"))
    }

    struct Outcome {
        let isBuilt: Bool
        /// What SwiftPM printed.
        let lines: [String]

        /// Why it failed: the first errors, or else the end of the output.
        var errors: [String] {
            let errors = lines.filter { $0.contains("error:") }.prefix(20)
            return Array(errors.isEmpty ? lines.suffix(20) : errors)
        }
    }
}
