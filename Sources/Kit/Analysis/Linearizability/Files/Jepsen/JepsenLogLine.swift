/// A line of `history.txt` or `jepsen.log` that holds an event: `PROCESS TYPE F VALUE`, and perhaps an error.
struct JepsenLogLine {
    /// The loggers through which Jepsen has written operations.
    static let loggers: [String] = ["jepsen.util", "jepsen.print"]

    /// Whether a logger's name precedes the event.
    let isLogged: Bool
    /// A scanner positioned at the line's PROCESS field.
    private let start: HistoryScanner

    /// - Parameter line: a scanner of one line.
    /// - Returns: nil if the line is about something else.
    init?(_ line: HistoryScanner) {
        var scanner = line
        scanner.skip(while: \.isSpace)
        isLogged = !Self.isAtEvent(scanner)
        if isLogged {
            guard Self.skipLogger(&scanner), Self.isAtEvent(scanner) else { return nil }
        }
        start = scanner
    }

    /// - Returns: nil for an event of the nemesis, whose values need not be EDN.
    func event() throws(HistoryFileError) -> JepsenEvent? {
        var parser = EDNParser(start)
        let process = try parser.element()
        let type = try parser.element()
        let function = try parser.element()
        guard var event = try JepsenEvent(line: start.line, process: process, type: type, function: function) else {
            return nil
        }
        // After :fail and :info, old logs have the error in place of the value.
        guard event.kind == .invoke || event.kind == .ok else { return event }
        event.value = try parser.element()
        parser.scanner.skip { $0 == .ascii(" ") }
        // Only an error may follow the value: after a tab, or as a keyword or a collection. Any other text means that
        // the value is an unquoted string, of which only the first word was parsed.
        if let next = parser.scanner.current, !next.isSpace, !":[{;".utf8.contains(next) {
            throw parser.scanner.unexpected("a tab or the end of the line after the value")
        }
        return event
    }

    /// Whether an event starts here: either a number followed by a keyword, or any word followed by a Jepsen event
    /// type.
    private static func isAtEvent(_ line: HistoryScanner) -> Bool {
        var scanner = line
        let process = scanner.skip { !$0.isSpace }
        scanner.skip(while: \.isSpace)
        let hasColon: Bool = scanner.take(":")
        guard scanner.current?.isLetter == true else { return false }
        let isNumbered: Bool = scanner.smallInteger(process) != nil
        if isNumbered, hasColon { return true }
        let type = scanner.skip { !$0.isSpace }
        guard let kind = (try? scanner.text(type)).flatMap(JepsenEvent.Kind.init) else { return false }
        scanner.skip(while: \.isSpace)
        // Skipping a mistyped `1 ok :read 5` could hide a violation.
        guard hasColon else { return isNumbered && scanner.current == .ascii(":") }
        // Pretty-printed results have lines such as `:type :ok,` and `{:type :info`, which are not events.
        let isField = scanner.bytes[process].reversed().starts(with: ":type".utf8.reversed())
        return !isField && (kind == .info ? !scanner.isAtEnd : scanner.current == .ascii(":"))
    }

    /// Moves past the logger's name and what separates it from the message: ` - `, `: ` or a space.
    private static func skipLogger(_ scanner: inout HistoryScanner) -> Bool {
        while !scanner.isAtEnd {
            scanner.skip { $0 != .ascii("j") }
            let word = scanner.bytes[scanner.skip { $0.isLetter || $0 == .ascii(".") }]
            guard loggers.contains(where: { word.elementsEqual($0.utf8) }) else { continue }
            _ = scanner.take(":")
            scanner.skip(while: \.isSpace)
            if scanner.peek(1)?.isSpace == true, scanner.take("-") { scanner.skip(while: \.isSpace) }
            // Some forks of Jepsen put a time in brackets before the event.
            if scanner.take("[") {
                scanner.skip { $0 != .ascii("]") }
                scanner.advance()
                scanner.skip(while: \.isSpace)
            }
            return true
        }
        return false
    }
}
