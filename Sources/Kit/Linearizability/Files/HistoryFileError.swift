/// What is wrong with a file.
public struct HistoryFileError: Error, Equatable, CustomStringConvertible {
    /// The number of the line, from 1.
    public let line: Int
    /// What is wrong with it.
    public let reason: String

    /// One sentence with both.
    public var description: String { "line \(line): \(reason)" }
}

/// A piece of the user's file as it may appear in a message: short, quoted, and without control characters.
func quoted(_ text: String) -> String {
    let scalars = text.unicodeScalars.prefix(60)
    return "'" + printable(String(scalars)) + (scalars.endIndex < text.endIndex ? "…'" : "'")
}
