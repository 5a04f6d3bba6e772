import HTMLEscaping

/// A piece of HTML. Only literals are markup: an interpolated string is always escaped, so students' text stays text.
struct Markup: ExpressibleByStringInterpolation {
    struct StringInterpolation: StringInterpolationProtocol {
        var html: String = ""

        init(literalCapacity: Int, interpolationCount: Int) {}

        mutating func appendLiteral(_ literal: StaticString) { html += literal.description }
        mutating func appendInterpolation(_ number: Int) { html += String(number) }
        mutating func appendInterpolation(_ markup: Markup) { html += markup.html }
        mutating func appendInterpolation(_ pieces: [Markup]) { for piece in pieces { html += piece.html } }
        mutating func appendInterpolation(_ text: String) { html += escapedHTML(text) }
    }

    let html: String

    /// Converts a message to HTML, formatting text in backticks as code.
    static func prose(_ text: String) -> [Markup] {
        let pieces = text.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
        guard !pieces.count.isMultiple(of: 2) else { return ["\(text)"] }
        return pieces.enumerated().map { $0.isMultiple(of: 2) ? "\($1)" : "<code>\($1)</code>" }
    }

    init(stringLiteral literal: StaticString) { html = literal.description }
    init(stringInterpolation: StringInterpolation) { html = stringInterpolation.html }
}
