import Glibc

/// A server's output. Each line is one write, so that the lines of several servers on one terminal do not mix.
enum Console {
    static func print(_ line: String) { write(line, to: STDOUT_FILENO) }

    static func warn(_ line: String) { write("warning: \(line)", to: STDERR_FILENO) }

    /// Ends the process at once, without sending anything that is still queued.
    static func stop(_ reason: String) -> Never {
        write("error: \(reason)", to: STDERR_FILENO)
        _exit(1)
    }

    private static func write(_ line: String, to descriptor: Int32) {
        var text = line + "\n"
        _ = text.withUTF8 { Glibc.write(descriptor, $0.baseAddress, $0.count) }
    }
}
