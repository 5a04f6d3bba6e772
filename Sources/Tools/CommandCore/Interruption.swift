import Foundation
import Synchronization

/// Records Ctrl-C or a termination request, so that partial results can still be reported. Child processes
/// have their own process groups, so Ctrl-C does not reach them; the code that waits for one must end it.
package enum Interruption {
    /// Thrown when work is abandoned because of an interruption.
    package struct Notice: Error {
        package init() {}
    }

    private static let isRequested = Atomic(false)

    /// Installs handlers that record SIGINT and SIGTERM instead of ending the process.
    package static func watch() {
        for number in [SIGINT, SIGTERM] {
            signal(number) { _ in Interruption.isRequested.store(true, ordering: .sequentiallyConsistent) }
        }
    }

    /// Whether an interruption has been requested.
    package static var isAsked: Bool { isRequested.load(ordering: .sequentiallyConsistent) }

    /// Stops watching, so that the next request ends the process.
    /// - Returns: whether there was a request.
    package static func takeRequest() -> Bool {
        for number in [SIGINT, SIGTERM] { signal(number, SIG_DFL) }
        return isRequested.exchange(false, ordering: .sequentiallyConsistent)
    }

    /// - Throws: `Notice` if an interruption has been requested.
    package static func check() throws {
        if isAsked { throw Notice() }
    }

    /// Waits until a program that was started has ended.
    /// - Parameter meanwhile: is called every 20 ms.
    /// - Throws: `Notice` on an interruption, after stopping the program.
    package static func wait(for process: Subprocess, meanwhile: () -> Void = {}) throws {
        var isStopping: Bool = false
        // An interrupted program may have more to write before it ends.
        while process.isRunning {
            if isAsked, !isStopping {
                process.interrupt()
                isStopping = true
            }
            meanwhile()
            usleep(20_000)
        }
        try check()
    }
}
