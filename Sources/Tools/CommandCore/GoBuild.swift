import Foundation

/// Makes a program of a solution of MIT's labs, with the builder in Sources/GoBridge.
package struct GoBuild {
    /// The first release with generics.
    private static let oldestRelease: Int = 18
    private static let environment: [String: String] = GoSolution.buildEnvironment
    private static var cache: String { "\(userCache)/quorum/go" }

    private let solution: GoSolution
    private let builder: String

    /// - Throws: `CommandError` if the solution's folder, or the user's Go, cannot be used.
    package init(_ solution: GoSolution, kit: String) throws {
        // Decoding replaces what is not UTF-8. The path goes into Go's sources, which allow no other encoding.
        let here: String = solution.folder.hasPrefix("/") ? "" : FileManager.default.currentDirectoryPath + "/"
        guard !(here + solution.folder).contains("\u{FFFD}") else {
            throw CommandError(
                "the path \(here + solution.folder) is not in UTF-8, which Go needs. Rename the folder, or "
                    + "move your code.", status: 2)
        }
        guard access(solution.folder + "/.", F_OK) == 0 else {
            throw CommandError(
                "--go \(solution.folder) is not a folder. Name the top of your repository, such as ~/6.5840.",
                status: 2)
        }
        self.solution = solution
        builder = try Self.builder(kit: kit)
    }

    /// - Returns: the command that starts the program, which is in the user's cache.
    /// - Throws: `CommandError` with the builder's message and status.
    package func run(for parts: [String]) throws -> String {
        let (status, output): (Int32, String) = try Self.run(
            [builder] + arguments(for: parts), saying: "building your code, and trying it out")
        var lines: [String] = output.components(separatedBy: "\n").dropLast().map {
            // A compiler's message can quote any bytes of the solution.
            $0.replacing("\t", with: "    ").replacing(/\p{Cc}/, with: "?")
        }
        guard !lines.isEmpty else {
            throw CommandError(
                "\(builder) has ended with status \(status), and without a message. The system may have run out of "
                    + "memory. Try again.", status: 2)
        }
        guard status == 0, let program = output.split(separator: "\n").last else {
            throw CommandError(lines.joined(separator: "\n"), status: status == 3 ? 3 : 2)
        }
        lines.removeLast()
        FileHandle.standardError.write(Data(lines.map { $0 + "\n" }.joined().utf8))
        return "exec " + String(program).shellQuoted
    }

    /// Finds the edition of MIT's labs, and those that have been begun.
    /// - Throws: `CommandError` with the builder's message.
    package func survey() throws -> MITCourse {
        let (status, output): (Int32, String) = try Shell.run([builder, "--survey", solution.folder])
        guard status == 0, let course = MITCourse(output) else {
            throw CommandError(String(output.dropLast()).replacing(/[^\n\P{Cc}]/, with: "?"), status: 2)
        }
        return course
    }

    /// The shell command that builds the same program with Go's race detector, and prints its path.
    package func commandForRaces(for parts: [String]) -> String {
        "exec " + ([builder, "--race"] + arguments(for: parts)).map(\.shellQuoted).joined(separator: " ")
    }

    private func arguments(for parts: [String]) -> [String] {
        [Self.cache, GoSolution.argument(for: parts), solution.folder] + [solution.view].compactMap(\.self)
    }

    /// Compiles the builder, unless it is up to date.
    /// - Returns: its path.
    package static func builder(kit: String) throws -> String {
        let bridge: String = "\(kit)/Sources/GoBridge"
        guard FileManager.default.fileExists(atPath: "\(bridge)/go.mod") else {
            throw CommandError("the kit in \(kit) has no support for --go. Name another with --kit DIR.", status: 2)
        }
        // Each kit and each release of Go has its own builder, so that two commands never replace each other's.
        var fingerprint = Fingerprint()
        fingerprint.add(Data(kit.utf8))
        let builder: String = "\(cache)/builder-\(try release())-\(fingerprint)"
        if try !isIntact(builder) {
            // The go command reads only the start of a program, and would keep one that has lost its end.
            unlink(builder)
            note("compiling what --go needs. That can take a minute, and happens only once.")
        }
        let (status, output): (Int32, String) = try run(
            ["go", "build", "-o", builder, "."], in: bridge, saying: "compiling what --go needs")
        guard status != 0 else { return builder }
        let advice: String =
            output.contains(/no space left on device|quota exceeded/)
            ? "a disk is full. Make room in the folder that is named below, or choose another with XDG_CACHE_HOME, "
                + "TMPDIR or GOCACHE."
            : "if the folder is the cause, set XDG_CACHE_HOME to one that you can write to. Otherwise, install a "
                + "current Go from go.dev."
        throw CommandError("Go cannot build \(builder): \(advice)\n\(output.prefix(2000))", status: 2)
    }

    /// Whether the builder starts, and refuses a solution that is no folder.
    private static func isIntact(_ builder: String) throws -> Bool {
        guard access(builder, X_OK) == 0 else { return false }
        let (status, output): (Int32, String) = try Shell.run([builder, "--survey", "/dev/null"])
        return status == 2 && output.contains("/dev/null")
    }

    private static func run(_ words: [String], in folder: String? = nil, saying activity: String) throws -> (
        Int32, String
    ) {
        let progress = ProgressNote()
        defer { progress.end() }
        progress.sayAndLog(activity)
        return try Shell.run(words, in: folder, environment: environment)
    }

    private static func release() throws -> String {
        guard Subprocess.isInPath("go") else {
            throw CommandError("--go needs Go. Install it from go.dev, or add its folder bin to PATH.", status: 2)
        }
        // An old Go would refuse the usual flags, instead of telling its version.
        let variables: [String: String] = environment.merging(["GOFLAGS": "-mod=mod"]) { $1 }
        let output: String = try Shell.run(["go", "version"], in: "/", environment: variables).output
        guard let match = output.firstMatch(of: /go1\.(\d+)[\w.]*/), Int(match.1) ?? 0 >= oldestRelease else {
            throw CommandError(
                "--go needs Go 1.\(oldestRelease) or later, but go version says: "
                    + "\(output.prefix { $0 != "\n" }). Install a current Go from go.dev.", status: 2)
        }
        return String(match.0)
    }
}
