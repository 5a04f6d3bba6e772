/// The notation of a file, detected from its first bytes.
enum Notation {
    case edn
    case json
    /// Lines of a log.
    case text

    init(_ bytes: [UInt8]) {
        var parser = EDNParser(HistoryScanner(bytes))
        // A log may also begin with a bracket, so a file is EDN or JSON only if a map, or nothing, follows.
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
