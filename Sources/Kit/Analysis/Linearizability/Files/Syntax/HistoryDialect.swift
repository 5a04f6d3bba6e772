import JSONSyntax

typealias HistoryScanner = ByteScanner<HistoryDialect>

/// The values, limits and errors of history files. Numbers are kept exactly.
enum HistoryDialect: Dialect {
    typealias Field = (key: Datum, value: Datum)

    static var depthLimit: Int { HistoryLimits.depth }
    static var numberLimit: Int { HistoryLimits.numberLength }
    /// A string of EDN may span lines.
    static var allowsControlCharacters: Bool { true }
    /// Replacing them would make different values equal.
    static var replacesLoneSurrogates: Bool { false }

    static func failure(_ reason: String, line: Int, offset: Int) -> HistoryFileError {
        HistoryFileError(line: line, reason: reason)
    }

    static func quotation(of text: String) -> String { quoted(text) }

    static var null: Datum { .null }
    static func bool(_ value: Bool) -> Datum { .bool(value) }
    static func integer(_ value: Int) -> Datum? { .integer(value) }
    static func string(_ text: String, named name: String) -> Datum { .string(text) }
    static func array(_ elements: [Datum]) -> Datum { .sequence(elements) }
    static func field(_ name: String, _ value: Datum) -> Field { (.string(name), value) }
    static func object(_ fields: [Field]) -> Datum { .map(fields) }

    static func number(_ text: String) -> Datum? {
        // JSON has one kind of number: 1.0 is 1.
        DecimalNumber(ArraySlice(text.utf8)).map { $0.scaled(by: 0).map(Datum.integer) ?? .number($0.text) }
    }

    static func objection(toToken text: String) -> String {
        "\(quoted(text)) is not a JSON value; put text in double quotes."
    }
}

extension HistoryScanner {
    /// - Parameters:
    ///   - range: the part to scan; all of the text by default.
    ///   - line: the line on which that part begins.
    init(_ bytes: [UInt8], range: Range<Int>? = nil, line: Int = 1, limits: HistoryLimits = HistoryLimits()) {
        self.init(bytes, range: range ?? bytes.indices, line: line, operationLimit: limits.operationBytes)
    }
}
