import Foundation

/// What Go has compiled already. With an empty cache, each build would compile the standard library.
enum GoCache {
    /// Compiles code of the kit's own. Each build gets a copy of the result, so that none can leave anything to the
    /// next.
    /// - Returns: the cache's path, by its name in the folder of a build.
    static func fill(in folder: String, by command: String, in source: String, with toolchain: Toolchain) throws
        -> [String: String]
    {
        let cache: String = "\(folder)/go-cache"
        let built: Tool.Output = try Tool.run(
            ["sh", "-c", command],
            environment: GoSolution.buildEnvironment.merging(["GOCACHE": cache, "PATH": toolchain.path]) { $1 },
            in: source, timeout: .seconds(1200))
        guard built.ending == .status(0) else {
            throw Problem("Go cannot build \(source). Install a current Go. It printed: \(built.output.capped)")
        }
        return ["cache": cache]
    }

    /// The variable that names the user's own cache; empty if there is none.
    static func ofUser() throws -> [String: String] {
        let own: [String: String] = ProcessInfo.processInfo.environment
        let asked: Tool.Output = try Tool.run(
            ["go", "env", "GOCACHE"], environment: own.filter { ["GOCACHE", "XDG_CACHE_HOME"].contains($0.key) })
        let cache: String = asked.output.trimmingCharacters(in: .newlines)
        return asked.ending == .status(0) && cache.hasPrefix("/") ? ["GOCACHE": cache] : [:]
    }
}
