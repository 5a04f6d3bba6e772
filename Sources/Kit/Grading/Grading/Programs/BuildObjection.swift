import Foundation

/// Why the tests cannot use code that has no compiler errors.
package struct BuildObjection {
    /// Whether the code is at fault. Otherwise the cause is a limit of the kit.
    package let isRefusal: Bool
    package let lines: [String]

    init(isRefusal: Bool, output: String) {
        self.isRefusal = isRefusal
        let printed: [Substring] = output.replacing("\t", with: "    ").split(separator: "\n")
        lines =
            printed.isEmpty
            ? ["the build has died without a message. Check this machine's memory, and try again."]
            : printed.prefix(40).map { String($0).capped }
    }
}
