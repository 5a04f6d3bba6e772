import JSONSyntax

extension JSONParser<HistoryDialect> {
    /// Reads objects that follow one another, or that are the elements of one array, one at a time.
    mutating func forEachRecord(_ body: (Record) throws(HistoryFileError) -> Void) throws(HistoryFileError) {
        guard take("[") else {
            while !isAtEnd() { try body(try record()) }
            return
        }
        if !take("]") {
            repeat { try body(try record()) } while take(",")
            guard take("]") else { throw scanner.unexpected("',' or ']'") }
        }
        guard isAtEnd() else { throw scanner.unexpected("nothing after the array") }
    }

    private mutating func record() throws(HistoryFileError) -> Record {
        scanner.skip(while: \.isSpace)
        scanner.beginOperation()
        let line = scanner.line
        let object: Datum
        do throws(HistoryFileError) {
            guard scanner.current == .ascii("{") else { throw scanner.unexpected("'{'") }
            object = try value(depth: 0)
        } catch {
            // A truncated line is detected only on the next line, so report the line on which the object began.
            let place = error.line == line || isAtEnd() ? "" : "on line \(error.line), "
            throw HistoryFileError(line: line, reason: "this is not a complete JSON object: \(place)\(error.reason)")
        }
        return try Record(object, line: line)
    }
}
