extension TestName {
    /// The methods whose names ended in `AsExtra` before version 2.0.
    private static let renamed: [String] = [
        "testCommandRates", "testDelayedDeletion", "testOldRequestsAfterRestarts", "testRewrittenKeys",
    ]

    /// Today's name of a test that a stored file names.
    /// - Parameter stored: `Target.Class/method`, `Part/method` or a method alone.
    package static func current(_ stored: String) -> String {
        let name = TestName(stored)
        let method: String? = renamed.first { "\($0)AsExtra".lowercased() == name.method.lowercased() }
        // A hidden test keeps its name, which its instructor chose.
        guard let method, name.part != nil || !stored.contains(".") else { return stored }
        return stored.dropLast(name.method.count) + method
    }
}
