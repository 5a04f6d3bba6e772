import Foundation

/// Why the builder in Sources/Lab2Raft/GoBridge has made no program of code that has no compiler errors.
package struct GoObjection {
    /// Whether MIT's tester could not run the code either. Otherwise the cause is a limit of the kit.
    package let isRefusal: Bool
    package let lines: [String]

    /// Nil for any other exit status of the builder.
    package init?(_ status: Int32, _ output: String) {
        guard [2, 5].contains(status) else { return nil }
        isRefusal = status == 5
        lines = output.replacing("\t", with: "    ").split(separator: "\n").prefix(40).map { String($0).capped }
    }
}
