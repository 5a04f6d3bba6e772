import Foundation

/// An error that stops a command: a message for the user, and the exit status.
package struct CommandError: Error {
    package let message: String
    /// The exit status: 1 for a failure, and 2 for wrong usage.
    package let status: Int32

    package init(_ message: String, status: Int32 = 1) {
        self.message = message
        self.status = status
    }
}

/// Runs a command and ends the process with its status. An error becomes one line on the standard error stream.
package func exit(after command: () throws -> Int32) -> Never {
    reserveStandardDescriptors()
    do {
        let status: Int32 = try command()
        try finishStandardOutput()
        exit(status)
    } catch is Interruption.Notice {
        exit(130)
    } catch let error as CommandError {
        note("error: \(error.message)")
        exit(error.status)
    } catch {
        note("error: \(error.localizedDescription)")
        exit(1)
    }
}

/// Prints something that is not a result, on the standard error stream.
package func note(_ text: String) {
    writeToStandardError(text + "\n")
}
