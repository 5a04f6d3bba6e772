import Foundation

/// Why the builder in Sources/GoBridge has made no program of code that has no compiler errors.
package struct GoObjection {
    /// Whether MIT's tester could not run the code either. Otherwise the cause is a limit of the kit.
    package let isRefusal: Bool
    package let lines: [String]

    /// Nil if the builder has succeeded, has found a compiler's error, or was stopped.
    package init?(_ ending: ChildProcess.Ending?, _ output: String) {
        guard let ending, ending != .status(0), ending != .status(3) else { return nil }
        isRefusal = ending == .status(5)
        let printed: [Substring] = output.replacing("\t", with: "    ").split(separator: "\n")
        lines =
            printed.isEmpty
            ? ["the build has died without a message. Check this machine's memory, and try again."]
            : printed.prefix(40).map { String($0).capped }
    }
}
