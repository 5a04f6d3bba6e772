/// The notation of a file, which its first bytes show.
enum Notation {
    case edn
    case json
    /// Lines of a log.
    case text

    init(_ bytes: [UInt8]) {
        var parser = EDNParser(ByteScanner(bytes))
        // A log may begin with a bracket too, so it takes a brace, or nothing but brackets, to rule one out.
        repeat {
            guard (try? parser.skipTrivia()) != nil else { break }
        } while "[]()".unicodeScalars.contains { parser.scanner.take($0) }
        var scanner = parser.scanner
        if scanner.take("{") {
            scanner.skip(while: \.isSpace)
            self = scanner.current == .ascii("\"") || scanner.current == .ascii("}") ? .json : .edn
        } else if scanner.take("#") {
            scanner.skip { $0.isLetter || $0.isDigit || "./-_".utf8.contains($0) }
            scanner.skip(while: \.isSpace)
            self = scanner.take("{") ? .edn : .text
        } else {
            self = scanner.isAtEnd ? .edn : .text
        }
    }
}
