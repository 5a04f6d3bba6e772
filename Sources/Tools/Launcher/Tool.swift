import BuildLayout
import CBuildSettings
import CommandCore
import Foundation

/// Builds and starts the tools.
extension Tool {
    #if DEBUG
        private static let isRelease: Bool = false
    #else
        private static let isRelease: Bool = true
    #endif

    /// Replaces this process with the tool.
    /// - Throws: `CommandError` if it cannot be built or started.
    func run(_ arguments: [String], in kit: String) throws -> Never {
        let program = try self == .bench ? buildBench(in: kit) : prebuilt(for: kit) ?? build(in: kit)
        setenv(LaunchVariable.kit.rawValue, kit, 1)
        setenv(LaunchVariable.scratch.rawValue, Self.scratch(in: kit) ?? "", 1)
        setenv(LaunchVariable.configuration.rawValue, Self.isRelease ? "release" : "debug", 1)
        setenv("SWIFT_DETERMINISTIC_HASHING", "1", 1)
        // Unblock all signals: Foundation may have blocked some, and the signal mask survives `exec`.
        var none = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, nil)
        execv(program, ([program] + arguments).map { strdup($0) } + [nil])
        throw CommandError("\(program) cannot be started: \(String(cString: strerror(errno))).")
    }

    /// The launcher's SwiftPM scratch path; nil unless the launcher was built in `kit` and that build is reusable.
    private static func scratch(in kit: String) -> String? {
        guard KitSearch.prefix == nil, KitSearch.isOwn(kit), let layout = BuildLayout(of: KitSearch.program),
            layout.isReusable
        else { return nil }
        return layout.scratch
    }

    /// This tool's scratch path: the launcher's or else SwiftPM's default, where `swift test` compiles the kit. `check`
    /// and `serve` use a separate one, because they optimise more modules (`hotInCheckers` in Package.swift).
    private func scratchOfTool(in kit: String) -> String {
        [.check, .serve].contains(self) ? "\(kit)/.build/tools" : Self.scratch(in: kit) ?? "\(kit)/.build"
    }

    /// Finds an up-to-date binary of this tool in the given kit, in the launcher's kit or in the installation.
    private func prebuilt(for kit: String) -> String? {
        if let named = ProcessInfo.processInfo.environment[LaunchVariable.tools.rawValue], !named.isEmpty {
            return named
        }
        let sources = Self.sources(of: kit)
        if let prefix = KitSearch.prefix, let own = KitSearch.own, Self.sources(of: own) == sources {
            return "\(prefix)/libexec/quorum/labs-all"
        }
        let layouts = [kit, KitSearch.own].compactMap(\.self).flatMap { folder in
            BuildLayout.System.allCases.map { BuildLayout($0, scratch: scratchOfTool(in: folder)) }
        }
        return layouts.map { "\($0.products())/labs-\(rawValue)" }.first {
            FileManager.default.isExecutableFile(atPath: $0)
                && FileManager.default.contents(atPath: "\($0).sources") == sources
        }
    }

    private func build(in kit: String) throws -> String {
        let sources = Self.sources(of: kit)
        let program = try build(in: kit, solution: "", isRelease: false)
        try sources.write(to: URL(fileURLWithPath: "\(program).sources"), options: .atomic)
        return program
    }

    /// The benchmarks link a solution, so SwiftPM decides each time whether they are up to date.
    private func buildBench(in kit: String) throws -> String {
        let solution = ProcessInfo.processInfo.environment["LAB_SOLUTION"] ?? String(cString: quorum_built_solution())
        return try build(in: kit, solution: solution, isRelease: Self.isRelease)
    }

    private func build(in kit: String, solution: String, isRelease: Bool) throws -> String {
        let build = SwiftBuild(
            subject: "the \(rawValue) tool", package: kit, scratch: scratchOfTool(in: kit), isRelease: isRelease,
            options: ["--product", "labs-\(rawValue)"],
            environment: ["LAB_TOOL": rawValue, "LAB_SOLUTION": solution, "LAB_ONLY": "", "LAB_GUEST": ""])
        Interruption.watch()
        let outcome = try build.run()
        guard outcome.isBuilt else {
            throw CommandError(
                "the \(rawValue) tool does not build:\n\(outcome.errors.joined(separator: "\n"))", status: 2)
        }
        return "\(build.products)/labs-\(rawValue)"
    }

    /// The concatenated sources of the tools. Comparing them takes milliseconds; asking SwiftPM takes seconds.
    private static func sources(of kit: String) -> Data {
        let files = FileManager.default
        let paths = ["Sources/Kit", "Sources/Tools"].flatMap { folder in
            (files.subpaths(atPath: "\(kit)/\(folder)") ?? []).map { "\(folder)/\($0)" }
        }
        // No tool is built from this folder, and some releases omit it.
        .filter { !$0.hasPrefix("Sources/Tools/Mutator/") }
        let suffixes = [".swift", ".c", ".h", ".js", ".css", ".html"]
        return (["Package.swift"] + paths.filter { suffixes.contains(where: $0.hasSuffix) }.sorted())
            .reduce(into: Data()) { $0 += Data("\0\($1)\0".utf8) + (files.contents(atPath: "\(kit)/\($1)") ?? Data()) }
    }
}
