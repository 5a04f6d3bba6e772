import Foundation

/// An error whose text tells the user the cause and, if possible, the remedy.
package struct Problem: LocalizedError, Equatable, CustomStringConvertible {
    package let description: String
    package var errorDescription: String? { description }

    package init(_ description: String) { self.description = description }

    /// Adds the cause of a failed system call.
    package init(errno code: Int32, _ failure: String) { self.init("\(failure): \(String(cString: strerror(code))).") }
}
