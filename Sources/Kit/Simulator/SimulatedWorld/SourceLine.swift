/// A line of a test's source.
package struct SourceLine: Sendable, Equatable {
    package let file: String
    package let line: Int

    package init(file: String, line: Int) {
        self.file = file
        self.line = line
    }
}
