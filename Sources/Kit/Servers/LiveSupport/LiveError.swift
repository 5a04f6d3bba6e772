import Glibc

/// An error of a real server or client, described in a sentence for the user.
package struct LiveError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) {
        self.description = description
    }

    /// Describes the system call that has just failed.
    /// - Parameters:
    ///   - action: what could not be done, such as "sync journal".
    ///   - remedy: what the user can do about it.
    package static func system(_ action: @autoclosure () -> String, remedy: String = "") -> LiveError {
        let reason = String(cString: strerror(errno))
        return LiveError("cannot \(action()): \(reason)." + (remedy.isEmpty ? "" : " \(remedy)"))
    }
}
