import BuildLayout
import Foundation

/// One call of `swift build`, which continues the build that exists.
package struct SwiftBuild {
    /// With `1`, the test program gets another name, so that the student's own stays in place.
    package static let asideVariable: String = "QUORUM_ASIDE"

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
        self.subject = subject
        self.package = package
        self.scratch = scratch
        self.isRelease = isRelease
        self.options = options
        self.environment = environment
    }

    private var layout: BuildLayout { BuildLayout(continuing: scratch) }
    private var program: GradersProgram {
        let name: String = environment[Self.asideVariable] == "1" ? "QuorumAside" : "Quorum"
        return GradersProgram(package: package, layout: layout, isRelease: isRelease, name: name)
    }

    /// The folder of the programs, once they are built.
    package var products: String { layout.products(isRelease: isRelease) }
    /// The test program, once it is built.
    package var graders: String { program.path }

    /// Copies the test program into a folder that holds no other copy.
    package func copyGraders(to path: String) throws { try program.copy(to: path) }

    /// - Throws: `Interruption.Notice` if it was interrupted; `CommandError` if the test program cannot be made.
    package func run(_ note: ProgressNote = ProgressNote()) throws -> BuildOutput {
        defer { note.end() }
        let buildsTests = options.contains("--build-tests")
        // Release builds of tests need the flag to see what @testable imports.
        let release = ["-c", "release"] + (buildsTests ? ["-Xswiftc", "-enable-testing"] : [])
        let command =
            ["swift", "build", "--package-path", package] + layout.options + (isRelease ? release : []) + options
        var built = (status: SIGSEGV, output: "")
        for _ in 0..<layout.system.attempts where built.status == SIGSEGV {
            // SwiftPM gives the compiler other flags on a terminal, and a change of flags starts every compiler again.
            // `swift test` and `swift run` decide by standard error, so this build does too.
            built = try Shell.run(command, environment: environment, isOnTerminal: ProgressNote.isOnTerminal) {
                note.sayBuilding(subject, output: $0)
            }
        }
        if built.status == 0 {
            try linkProducts()
            if buildsTests { try makeGraders() }
        }
        return BuildOutput(isBuilt: built.status == 0, lines: built.output.components(separatedBy: "\n"))
    }

    /// Makes `<scratch>/debug` or `<scratch>/release` lead to the products, as the native build system does.
    private func linkProducts() throws {
        guard layout.system == .swiftbuild else { return }
        let link: String = layout.link(isRelease: isRelease)
        unlink(link)
        try FileManager.default.createSymbolicLink(
            atPath: link, withDestinationPath: String(products.dropFirst(scratch.count + 1)))
    }

    private func makeGraders() throws {
        do {
            try program.make { words in
                let (status, output) = try Shell.run(words, environment: environment)
                guard status != 0 else { return output }
                throw CommandError(
                    "\(subject) cannot be linked: \(words[0]) printed\n\(output.suffix(2000))", status: 3)
            }
        } catch let problem as Problem {
            throw CommandError(problem.description, status: 3)
        }
    }

    package struct BuildOutput {
        package let isBuilt: Bool
        /// The output of SwiftPM.
        package let lines: [String]

        /// The first few distinct errors, each with the line of code that the compiler points at.
        package var diagnostics: [String] {
            var seen: Set<String> = []
            let starts: [Int] = lines.indices.filter {
                lines[$0].hasPrefix("/") && lines[$0].contains(" error: ") && seen.insert(lines[$0]).inserted
            }
            guard !starts.isEmpty else { return errors }
            let shown: [String] = starts.prefix(4).flatMap { start -> [String] in
                let excerpt: ArraySlice<String> = lines[(start + 1)...].prefix {
                    $0.contains("|") && !$0.hasPrefix("/")
                }
                guard let mark = excerpt.dropFirst().firstIndex(where: { $0.contains("- error: ") }) else {
                    return [lines[start]]
                }
                return [
                    lines[start], lines[mark - 1], lines[mark].components(separatedBy: "- error: ")[0].dropLast() + "^",
                ]
            }
            return shown + (starts.count > 4 ? ["... and \(starts.count - 4) more"] : [])
        }

        /// Why it failed: the first errors, or else the end of the output.
        package var errors: [String] {
            let errors = lines.filter { $0.contains("error:") }.prefix(20)
            return Array(errors.isEmpty ? lines.suffix(20) : errors)
        }
    }
}
