import CSpawn
import Foundation
import KitSupport

/// A child process. It has its own session, so that all of its descendants can be killed, and it inherits only the
/// descriptors that it is given. The sandbox and real servers need that; all other code uses `Subprocess`.
package final class ChildProcess {
    package enum Ending: Equatable, Sendable {
        case status(Int32)
        case signal(Int32)
    }

    package let pid: pid_t
    /// Nil until `hasEnded()` or `kill()` has seen the process end.
    package private(set) var ending: Ending?

    /// - Parameters:
    ///   - command: the program, which is searched for in PATH, and its arguments.
    ///   - environment: its whole environment; nothing is inherited.
    ///   - descriptors: these become its descriptors 0, 1, 2 and so on.
    ///   - confinement: set for a submitted program, which stays in this session, or for its build. The command must
    ///     then begin with a path.
    /// - Throws: `Problem` if the program is missing or cannot be started.
    package init(
        _ command: [String], environment: [String: String], in directory: String = "/", descriptors: [Int32],
        confinement: Confinement? = nil
    ) throws {
        pid =
            try confinement.flatMap { Self.startWithoutShell(command, environment, descriptors, $0) }
            ?? Self.spawn(
                command, environment: environment, in: directory, descriptors: descriptors, confinement: confinement)
    }

    /// Grading starts a program thousands of times, so the usual commands have a quicker way than `sh -c "exec …"`.
    /// - Returns: nil for any other command, or after a failure, which the shell then explains.
    private static func startWithoutShell(
        _ command: [String], _ environment: [String: String], _ descriptors: [Int32], _ confinement: Confinement
    ) -> pid_t? {
        guard !confinement.isBuild, let words = plainWords(of: command) else { return nil }
        // Python also runs folders, archives and compiled files, but the launcher reads only source.
        if words.count == 3, words.starts(with: ["python3", "-S"]), !words[2].contains("/"), words[2].first != "-",
            words[2].hasSuffix(".py") || words[2].hasSuffix(".pyw")
        {
            return PythonLauncher.start(
                words[2], descriptors: descriptors, environment: environment, confinement: confinement)
        }
        guard words[0].contains("/") else { return nil }
        return try? spawn(words, environment: environment, descriptors: descriptors, confinement: confinement)
    }

    /// The words that `sh -c "exec …"` would run; nil if the shell has more to do than to split them.
    static func plainWords(of command: [String]) -> [String]? {
        guard command.count == 3, command.starts(with: ["/bin/sh", "-c"]),
            command[2].allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || " _./-".contains($0)) })
        else { return nil }
        let words: [String] = command[2].split(separator: " ").map(String.init)
        return words.count > 1 && words[0] == "exec" ? Array(words.dropFirst()) : nil
    }

    /// - Parameter isLauncher: leaves out the filter of system calls; see `PythonLauncher`.
    static func spawn(
        _ command: [String], environment: [String: String], in directory: String = "/", descriptors: [Int32],
        confinement: Confinement?, isLauncher: Bool = false
    ) throws -> pid_t {
        // Copy them to higher numbers first, so that installing one in the child cannot overwrite another.
        let sources = descriptors.map { fcntl($0, F_DUPFD_CLOEXEC, Int32(descriptors.count)) }
        defer { for source in sources { close(source) } }
        var pid: pid_t = 0
        let problem: Int32 = withStrings(command) { arguments in
            withStrings(environment.map { "\($0.key)=\($0.value)" }) { variables in
                guard let confinement else {
                    return quorum_spawn(&pid, sources, Int32(sources.count), directory, arguments, variables)
                }
                return with(confinement, isLauncher: isLauncher) {
                    quorum_spawn_confined(&pid, sources, $0, arguments, variables)
                }
            }
        }
        guard problem == 0 else { throw Problem(errno: problem, "\(command[0]) can't be started") }
        return pid
    }

    private static func with(
        _ confinement: Confinement, isLauncher: Bool, _ body: (UnsafePointer<quorum_confinement>) -> Int32
    ) -> Int32 {
        confinement.root.withCString { root in
            confinement.folder.withCString { folder in
                withStrings(confinement.readable) { paths in
                    paths.withUnsafeBufferPointer { readable in
                        let converted = quorum_confinement(
                            root: root, directory: folder, user: confinement.user,
                            landlock_version: confinement.landlockVersion, readable: readable.baseAddress!,
                            is_build: confinement.isBuild, is_launcher: isLauncher)
                        return withUnsafePointer(to: converted, body)
                    }
                }
            }
        }
    }

    private static func withStrings<Result>(
        _ strings: [String], _ body: ([UnsafeMutablePointer<CChar>?]) -> Result
    ) -> Result {
        let copies = strings.map { strdup($0) }
        defer { for copy in copies { free(copy) } }
        return body(copies + [nil])
    }

    /// Does not block.
    package func hasEnded() -> Bool { ending != nil || wait(options: WNOHANG) }

    /// Sends SIGKILL to the process and its process group, and waits for the process to end.
    package func kill() {
        guard ending == nil else { return }
        Foundation.kill(-pid, SIGKILL)
        Foundation.kill(pid, SIGKILL)
        while !wait(options: 0) {}
    }

    /// Its resident memory and its page tables, without the pages of files, which are shared.
    package var megabytes: Int {
        let values: [String] = ProcessFiles.status(of: pid, ["State", "RssAnon", "VmPTE"])
        // Once the main thread has ended, the figures are missing, but other threads could go on.
        if values[0] == "Z" { Foundation.kill(pid, SIGKILL) }
        return values.compactMap { Int($0) }.reduce(0, +) >> 10
    }

    /// The process and its descendants, except those that have started a session of their own.
    package var session: [pid_t] {
        ProcessFiles.numbers(in: "/proc").filter { getsid($0) == pid }
    }

    /// Kills the processes that remain in its session.
    package func killSession() {
        Foundation.kill(-pid, SIGKILL)
        // SwiftPM starts each compiler in a group of its own.
        for process in session { Foundation.kill(process, SIGKILL) }
    }

    private func wait(options: Int32) -> Bool {
        var status = Int32(0)
        guard waitpid(pid, &status, options) == pid else { return false }
        // WIFEXITED, WEXITSTATUS and WTERMSIG are macros, which Swift does not import.
        ending = status & 0x7f == 0 ? .status((status >> 8) & 0xff) : .signal(status & 0x7f)
        return true
    }
}
