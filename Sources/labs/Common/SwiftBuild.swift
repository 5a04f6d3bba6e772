import Foundation

/// One call of `swift build`. It always asks for the native build system, whose products the commands know how to find.
package struct SwiftBuild {
    /// The name of the build in the progress line.
    package let subject: String
    package let package: String
    /// The value of `--scratch-path`.
    package let scratch: String
    package var isRelease: Bool
    package var options: [String]
    /// Variables to add.
    package var environment: [String: String]

    package init(
        subject: String, package: String, scratch: String, isRelease: Bool = false,
        options: [String] = ["--build-tests"], environment: [String: String] = [:]
    ) {
        (self.subject, self.package, self.scratch) = (subject, package, scratch)
        (self.isRelease, self.options, self.environment) = (isRelease, options, environment)
    }

    /// The folder in which the programs are afterwards.
    package var products: String { "\(scratch)/\(isRelease ? "release" : "debug")" }
    /// The test program.
    package var graders: String { "\(products)/QuorumPackageTests.xctest" }

    /// - Throws: `Interruption.Notice` if it was given up.
    package func run(_ note: ProgressNote = ProgressNote()) throws -> Outcome {
        defer { note.end() }
        // Release builds of tests need the flag to see what @testable imports.
        let testing = options.contains("--build-tests") ? ["-Xswiftc", "-enable-testing"] : []
        let command =
            ["swift", "build", "--build-system", "native", "--package-path", package, "--scratch-path", scratch]
            + (isRelease ? ["-c", "release"] + testing : []) + options
        let built = try Shell.run(command, environment: environment) { note.sayBuilding(subject, output: $0) }
        return Outcome(isBuilt: built.status == 0, lines: built.output.components(separatedBy: "\n"))
    }

    package struct Outcome {
        package let isBuilt: Bool
        /// The output of SwiftPM.
        package let lines: [String]

        /// Why it failed: the first errors, or else the end of the output.
        package var errors: [String] {
            let errors = lines.filter { $0.contains("error:") }.prefix(20)
            return Array(errors.isEmpty ? lines.suffix(20) : errors)
        }
    }
}
