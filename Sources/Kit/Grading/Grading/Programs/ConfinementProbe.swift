import Foundation

/// A shell command for the self-test, which fails unless Landlock confines it.
struct ConfinementProbe {
    let command: String

    /// - Parameter bait: where to leave a file that the permissions let everybody read and write.
    init(bait: String) throws {
        try Data("bait\n".utf8).write(to: URL(fileURLWithPath: bait))
        chmod(bait, 0o666)
        let attempts: [String] = ["<" + bait.shellQuoted, ">>" + bait.shellQuoted, "</proc/\(getpid())/cmdline"]
        command = """
            if { \(attempts.map { "true " + $0 }.joined(separator: " || ")); } 2>&-; then
                echo 'error: Landlock does not keep a program from the files of grading' >&2; exit 1
            fi
            """
    }
}
