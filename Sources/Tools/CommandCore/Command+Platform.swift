import Foundation

extension Command {
    /// Whether the command needs Linux, because it uses the sandbox, real servers or the kit's measurement tools.
    package var needsLinux: Bool {
        [.serve, .maintainer, .bench].contains(tool) || ["grade", "cheats"].contains(name)
    }

    /// Refuses a command that cannot work here, before its tool fails to build.
    /// - Throws: `CommandError` that says where the command does work.
    package func checkPlatform() throws {
        guard needsLinux else { return }
        #if os(Linux)
            guard ProcessInfo.processInfo.environment["LAB_PORTABLE"] == "1" else { return }
            let remedy = "Unset LAB_PORTABLE, which selects the code for other systems."
        #else
            let remedy = "Run it in the swift:6.3.1 container, as HANDOUT.md describes."
        #endif
        throw CommandError("labs \(name) needs Linux. \(remedy)", status: 2)
    }
}
