import Foundation

/// Makes a program of a solution of MIT's labs, with the builder in Sources/GoBridge.
package enum GoBuild {
    /// The first release with generics.
    private static let oldestRelease: Int = 18
    private static let environment: [String: String] = GoSolution.buildEnvironment
    private static var cache: String { "\(userCache)/quorum/go" }

    /// - Returns: the command that starts the program, which is in the user's cache.
    /// - Throws: `CommandError` with the builder's message and status.
    package static func command(for solution: GoSolution, store: GoSolution.Store, kit: String) throws -> String {
        let builder: String = try Self.builder(kit: kit)
        let (status, output): (Int32, String) = try Shell.run(
            [builder, cache, "\(store)", solution.folder] + [solution.view].compactMap(\.self), environment: environment
        )
        var lines: [String] = output.components(separatedBy: "\n").dropLast().map {
            // A compiler's message can quote any bytes of the solution.
            $0.replacing("\t", with: "    ").replacing(/\p{Cc}/, with: "?")
        }
        guard status == 0, let program = output.split(separator: "\n").last else {
            throw CommandError(lines.joined(separator: "\n"), status: status == 3 ? 3 : 2)
        }
        lines.removeLast()
        FileHandle.standardError.write(Data(lines.map { $0 + "\n" }.joined().utf8))
        return "exec " + String(program).shellQuoted
    }

    /// Compiles the builder, unless it is up to date.
    /// - Returns: its path.
    package static func builder(kit: String) throws -> String {
        let bridge: String = "\(kit)/Sources/GoBridge"
        guard FileManager.default.fileExists(atPath: "\(bridge)/go.mod") else {
            throw CommandError("the kit in \(kit) has no support for --go. Name another with --kit DIR.", status: 2)
        }
        // Each kit and each release of Go has its own builder, so that two commands never replace each other's.
        var fingerprint: Fingerprint = Fingerprint()
        fingerprint.add(Data(kit.utf8))
        let builder: String = "\(cache)/builder-\(try release())-\(fingerprint)"
        if !FileManager.default.fileExists(atPath: builder) {
            note("compiling what --go needs. That can take a minute, and happens only once.")
        }
        let preparation = try Shell.run(["go", "build", "-o", builder, "."], in: bridge, environment: environment)
        guard preparation.status == 0 else {
            throw CommandError(
                "Go cannot build \(builder). If the folder is the cause, set XDG_CACHE_HOME to one that you can write "
                    + "to. Otherwise, install a current Go from go.dev.\n\(preparation.output)", status: 2)
        }
        return builder
    }

    private static func release() throws -> String {
        guard Subprocess.isInPath("go") else {
            throw CommandError("--go needs Go. Install it from go.dev, or add its folder bin to PATH.", status: 2)
        }
        let output: String = try Shell.run(["go", "version"], in: "/", environment: environment).output
        guard let match = output.firstMatch(of: /go1\.(\d+)[\w.]*/), Int(match.1) ?? 0 >= oldestRelease else {
            throw CommandError(
                "--go needs Go 1.\(oldestRelease) or later, but go version says: "
                    + "\(output.prefix { $0 != "\n" }). Install a current Go from go.dev.", status: 2)
        }
        return String(match.0)
    }
}
