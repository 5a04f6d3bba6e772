import Foundation

/// Keeps a solution's `print` from appearing several times without an explanation. Only the tests' thread and the
/// report of a crash use it.
enum RunOutput {
    /// A copy of the real standard output, while that is redirected.
    nonisolated(unsafe) private static var original: Int32 = -1
    /// The label of the run whose output is being kept in `file`.
    nonisolated(unsafe) private static var label: String?
    private static let file: Int32? = tmpfile().map { fileno($0) }

    /// For a run that exactly repeats another.
    static func discarding<Value>(_ run: () -> Value) -> Value { redirecting(label: nil, run) }

    /// For a further run of the only seed. If it prints anything, a label comes first.
    static func labelling<Value>(_ label: @autoclosure () -> String, _ run: () -> Value) -> Value {
        LabEnvironment.current.seeds.count == 1 ? redirecting(label: label(), run) : run()
    }

    private static func redirecting<Value>(label: String?, _ run: () -> Value) -> Value {
        guard original < 0, case .grading = LabEnvironment.current.mode, LabEnvironment.current.order == nil, let file
        else { return run() }
        fflush(nil)
        original = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0)
        guard original >= 0 else { return run() }
        self.label = label
        dup2(file, STDOUT_FILENO)
        defer {
            fflush(nil)
            restore()
            printKept()
            try? FileHandle(fileDescriptor: file).truncate(atOffset: 0)
        }
        return run()
    }

    /// Ends the redirection. A signal handler may call this.
    static func restore() {
        guard original >= 0 else { return }
        dup2(original, STDOUT_FILENO)
        close(original)
        original = -1
    }

    /// Prints the output of a labelled run. Call it after `restore`.
    static func printKept() {
        guard let label = label.take(), let file, lseek(file, 0, SEEK_CUR) > 0 || FatalEnding.world != nil else {
            return
        }
        lseek(file, 0, SEEK_SET)
        let output: Data = (try? FileHandle(fileDescriptor: file).readToEnd()) ?? Data()
        try? FileHandle.standardOutput.write(contentsOf: Data("--- \(label) ---\n".utf8) + output)
    }
}
