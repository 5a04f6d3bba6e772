/// Size limits for history files. Each is far above real histories; beyond it, reading stops with an error.
package struct HistoryLimits: Sendable {
    /// The size of a file, in bytes.
    package var fileBytes: Int = 1 << 30
    /// The size of one operation in a file, in bytes.
    package var operationBytes: Int = 64 << 20
    /// The number of operations.
    package var operations: Int = 10_000_000
    /// How deeply collections and tags may nest. The parsers are recursive, so this one is fixed.
    package static let depth: Int = 128
    /// The length of a number, in characters.
    package static let numberLength: Int = 1_000

    /// The standard limits.
    package init() {}

    /// Returns the reason why a file of this size is rejected, or nil if it is accepted.
    package func objection(toFileOf size: Int) -> String? {
        size <= fileBytes ? nil : "the file is larger than the limit of \(fileBytes) bytes; split the history by key."
    }
}
