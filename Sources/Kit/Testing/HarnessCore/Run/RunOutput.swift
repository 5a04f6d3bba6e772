import Foundation

/// Keeps what a solution prints, on either stream, from appearing several times without an explanation. Only the tests'
/// thread and the report of a crash redirect and restore the streams.
package enum RunOutput {
    private struct Stream {
        let descriptor: Int32
        /// A copy of the real stream.
        let original: Int32
        /// Receives the output while the stream is redirected.
        let file: Int32

        init?(_ descriptor: Int32) {
            self.descriptor = descriptor
            original = fcntl(descriptor, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)
            guard original >= 0, let temporary = tmpfile() else { return nil }
            file = fileno(temporary)
        }

        func printKept(under label: String) {
            // After a crash, the end of the output is still in its buffer.
            dup2(file, descriptor)
            fflush(nil)
            dup2(original, descriptor)
            guard lseek(file, 0, SEEK_CUR) > 0 else { return }
            lseek(file, 0, SEEK_SET)
            let kept: Data = (try? FileHandle(fileDescriptor: file).readToEnd()) ?? Data()
            let text: Data = Data("--- \(label) ---\n".utf8) + kept
            // Only `print` is paced for SwiftPM.
            if descriptor == STDOUT_FILENO {
                print(String(decoding: text, as: UTF8.self), terminator: "")
            } else {
                try? FileHandle(fileDescriptor: descriptor).write(contentsOf: text)
            }
        }
    }

    private static let output: Stream? = Stream(STDOUT_FILENO)
    private static let errors: Stream? = Stream(STDERR_FILENO)
    nonisolated(unsafe) private static var isRedirected: Bool = false
    /// The label of the run whose output is being kept.
    nonisolated(unsafe) private static var label: String?

    /// The real standard error, for what the kit itself must say during a run. Any thread may use it.
    package static var standardError: Int32 { errors?.original ?? STDERR_FILENO }

    /// For a run that exactly repeats another.
    package static func discarding<Value>(_ run: () -> Value) -> Value { redirecting(label: nil, run) }

    /// For a further run of the only seed. If it prints anything, a label comes first.
    static func labelling<Value>(_ label: @autoclosure () -> String, in context: RunContext, _ run: () -> Value)
        -> Value
    {
        context.labelsOutput ? redirecting(label: label(), run) : run()
    }

    private static func redirecting<Value>(label: String?, _ run: () -> Value) -> Value {
        guard !isRedirected, case .grading = LabEnvironment.current.mode, !LabEnvironment.current.isGradingSubmission,
            let output, let errors
        else { return run() }
        fflush(nil)
        isRedirected = true
        self.label = label
        for stream in [output, errors] { dup2(stream.file, stream.descriptor) }
        defer {
            fflush(nil)
            restore()
            printKept()
            for stream in [output, errors] { try? FileHandle(fileDescriptor: stream.file).truncate(atOffset: 0) }
        }
        return run()
    }

    /// Ends the redirection. A signal handler may call this.
    package static func restore() {
        guard isRedirected, let output, let errors else { return }
        dup2(output.original, output.descriptor)
        dup2(errors.original, errors.descriptor)
        isRedirected = false
    }

    /// Prints the output of a labelled run. Call it after `restore`.
    package static func printKept() {
        guard let label = label.take() else { return }
        output?.printKept(under: label)
        errors?.printKept(under: label + " (standard error)")
    }
}
