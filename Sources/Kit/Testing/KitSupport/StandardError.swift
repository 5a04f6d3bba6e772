import Foundation

/// Writes to the standard error stream. If that stream is closed or full, there is nowhere to report the failure.
package func writeToStandardError(_ text: String) {
    try? FileHandle.standardError.write(contentsOf: Data(text.utf8))
}
