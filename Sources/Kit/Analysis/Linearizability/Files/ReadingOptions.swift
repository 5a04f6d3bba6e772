/// Settings that cannot be inferred from a history file.
public struct ReadingOptions: Sendable {
    /// The meaning of a Jepsen value of the form `[a b]`.
    public enum Keys: String, CaseIterable, Sendable {
        /// It is `[key value]`, as written by `jepsen.independent`.
        case independent
        /// It is one value.
        case single
    }

    /// The meaning of a successful read of nil.
    public enum NilReads: String, CaseIterable, Sendable {
        /// The register held nil.
        case value
        /// The read says nothing about the register, as in Knossos.
        case unknown
    }

    /// The expected model, or nil to infer it from the contents.
    public var model: FileModel?
    /// The meaning of `[a b]`; nil to infer it from the file.
    public var keys: Keys?
    /// The meaning of a read of nil.
    public var nilReads: NilReads = .value
    /// The limits on the input.
    package var limits: HistoryLimits = HistoryLimits()
    /// The value of every register before its first write.
    private(set) var initialValue: Datum = .null

    /// - Parameter model: the expected model, or nil to infer it from the contents.
    public init(model: FileModel? = nil) { self.model = model }

    /// Sets what every register holds before its first write, instead of nil.
    /// - Parameter edn: one value in EDN, such as `0`.
    /// - Throws: `HistoryFileError` if it is anything else.
    public mutating func setInitialValue(_ edn: String) throws(HistoryFileError) {
        var parser = EDNParser(HistoryScanner(Array(edn.utf8)))
        let value = try parser.element()
        try parser.skipTrivia()
        guard parser.scanner.isAtEnd else { throw parser.scanner.unexpected("the end of the value") }
        initialValue = value
    }
}
