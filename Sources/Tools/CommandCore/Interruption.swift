import Foundation
import Synchronization

/// Records Ctrl-C or a termination request, so that partial results can still be reported. Child processes
/// have their own process groups, so Ctrl-C does not reach them; the code that waits for one must end it.
package enum Interruption {
    /// Thrown where work was given up.
    package struct Notice: Error {
        package init() {}
    }

    private static let isRequested = Atomic(false)

    /// From now on such a request doesn't end this process.
    package static func watch() {
        for number in [SIGINT, SIGTERM] {
            signal(number) { _ in Interruption.isRequested.store(true, ordering: .sequentiallyConsistent) }
        }
    }

    /// Whether there was such a request.
    package static var isAsked: Bool { isRequested.load(ordering: .sequentiallyConsistent) }

    /// Stops watching, so that the next request ends the process.
    /// - Returns: whether there was a request.
    package static func takeRequest() -> Bool {
        for number in [SIGINT, SIGTERM] { signal(number, SIG_DFL) }
        return isRequested.exchange(false, ordering: .sequentiallyConsistent)
    }

    /// - Throws: `Notice` if there was such a request.
    package static func check() throws {
        if isAsked { throw Notice() }
    }

    /// Waits until a program that was started has ended.
    /// - Parameter meanwhile: is called every 20 ms.
    /// - Throws: `Notice` if there was a request to end; then the program is ended.
    package static func wait(for process: Process, meanwhile: () -> Void = {}) throws {
        while process.isRunning {
            do { try check() } catch {
                process.interrupt()
                process.waitUntilExit()
                throw error
            }
            meanwhile()
            usleep(20_000)
        }
        try check()
    }
}
