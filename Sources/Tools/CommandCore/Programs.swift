/// The outside programs that commands run.
package enum Programs {
    /// The Debian or Ubuntu package of each program, where it has another name.
    private static let packages: [String: String] = [
        "prlimit": "util-linux", "setpriv": "util-linux", "unshare": "util-linux", "ldd": "libc-bin",
        "du": "coreutils", "chroot": "coreutils", "etcd": "etcd-server", "ip": "iproute2",
    ]

    /// - Throws: `CommandError` that names each program that is missing, and where to get it.
    package static func require(_ names: [String]) throws {
        let missing = names.filter { !Subprocess.isInPath($0) }.map { "\($0) (\(source(of: $0)))" }
        guard !missing.isEmpty else { return }
        throw CommandError(
            "this command needs \(missing.joined(separator: ", ")). Install what is missing, or add it to PATH.",
            status: 2)
    }

    package static func source(of name: String) -> String {
        name.hasPrefix("swift") || name.hasPrefix("llvm-")
            ? "part of the Swift toolchain" : "package \(packages[name] ?? name)"
    }
}
