import Foundation

/// The outside programs that commands run.
package enum Programs {
    /// The Debian or Ubuntu package of each program, where it has another name.
    private static let packages: [String: String] = [
        "prlimit": "util-linux", "setpriv": "util-linux", "unshare": "util-linux", "ldd": "libc-bin",
        "du": "coreutils", "etcd": "etcd-server", "ip": "iproute2",
    ]

    /// Whether a program is in PATH.
    package static func has(_ name: String) -> Bool {
        let folders = (ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin").split(separator: ":")
        return folders.contains { FileManager.default.isExecutableFile(atPath: "\($0)/\(name)") }
    }

    /// - Throws: `CommandError` that names each program that is missing, and where to get it.
    package static func require(_ names: [String]) throws {
        let missing = names.filter { !has($0) }.map { "\($0) (\(source(of: $0)))" }
        guard !missing.isEmpty else { return }
        throw CommandError(
            "this command needs \(missing.joined(separator: ", ")). Install what is missing, or add it to PATH.",
            status: 2)
    }

    private static func source(of name: String) -> String {
        name.hasPrefix("swift") || name.hasPrefix("llvm-")
            ? "part of the Swift toolchain" : "package \(packages[name] ?? name)"
    }
}
