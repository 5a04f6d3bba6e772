extension JSONText {
    /// How many bytes of a text are shown.
    private static var longestText: Int { 48 }
    /// How many values of a list are shown.
    private static var longestList: Int { 12 }
    /// The maximum nesting depth that is shown.
    private static var depth: Int { 24 }

    /// Converts wire-encoded bytes to JSON and appends it. No type is needed, because the format includes field names.
    ///
    /// A block that itself holds an encoded struct, such as a command in a log, is shown decoded. Long strings and
    /// lists are abbreviated. Malformed input becomes a string that says so.
    /// - Returns: whether the input was well formed.
    @discardableResult
    package func append(wire encoded: [UInt8]) -> Bool {
        encoded.withUnsafeBufferPointer { bytes in
            let start = count
            do throws(Malformed) {
                _ = try append(valueAt: 0, of: WireScanner(bytes: bytes), depth: 0)
                return true
            } catch {
                cut(to: start)
                append("\(encoded.count) bytes that can't be read")
                return false
            }
        }
    }

    /// - Returns: the offset just past the value.
    private func append(valueAt start: Int, of scanner: WireScanner, depth: Int) throws(Malformed) -> Int {
        let tag = try scanner.byte(at: start)
        guard depth < Self.depth else {
            append("…")
            return try scanner.end(ofValueAt: start)
        }
        if tag == Tag.some || tag == Tag.present {
            return try append(valueAt: start + 1, of: scanner, depth: depth + 1)
        }
        if Tag.opensContainer(tag) { return try append(containerAt: start, of: scanner, depth: depth) }
        if let contents = try scanner.contents(of: tag, at: start) {
            append(contents, of: scanner, isBlock: tag == Tag.block, depth: depth)
            return contents.upperBound
        }
        let end = try scanner.end(ofValueAt: start)
        append(scalar: tag, start + 1..<end, of: scanner)
        return end
    }

    private func append(scalar tag: UInt8, _ range: Range<Int>, of scanner: WireScanner) {
        let bits = range.prefix(8).reversed().reduce(0 as UInt64) { $0 << 8 | UInt64(scanner.bytes[$1]) }
        switch tag {
        case Tag.null: raw("null")
        case Tag.no: raw("false")
        case Tag.yes: raw("true")
        case Tag.float: append(number: Double(Float(bitPattern: UInt32(truncatingIfNeeded: bits))))
        case Tag.double: append(number: Double(bitPattern: bits))
        case Tag.small...: append(Int(tag - Tag.small))
        case _ where range.count > 8: append("a number of \(range.count) bytes")
        case Tag.negative..<Tag.shortText: append(~Int(truncatingIfNeeded: bits))
        // Values such as client IDs use all 64 bits, which JSON parsers would round, so write them as strings.
        default: if bits >> 53 == 0 { append(Int(bits)) } else { append("0x" + String(bits, radix: 16)) }
        }
    }

    private func append(number: Double) {
        guard number.isFinite else { return append("\(number)") }
        var text = "\(number)"
        text.withUTF8 { append(json: $0.baseAddress!, $0.count) }
    }

    private func append(containerAt start: Int, of scanner: WireScanner, depth: Int) throws(Malformed) -> Int {
        guard Tag.isKeyed(scanner.bytes[start]) else { return try append(listAt: start, of: scanner, depth: depth) }
        var offset = start + 1
        raw("{")
        while try scanner.byte(at: offset) != Tag.end {
            if offset > start + 1 { raw(",") }
            offset = try append(keyAt: offset, of: scanner)
            offset = try append(valueAt: offset, of: scanner, depth: depth + 1)
        }
        raw("}")
        return offset + 1
    }

    private func append(listAt start: Int, of scanner: WireScanner, depth: Int) throws(Malformed) -> Int {
        let (values, end) = try scanner.values(ofContainerAt: start)
        let half = Self.longestList / 2
        // Show only the start and the end of a long list, with the number of omitted values in between.
        let hidden = values.count > Self.longestList ? half..<values.count - half + 1 : 0..<0
        raw("[")
        for (index, value) in values.enumerated() where !hidden.dropFirst().contains(index) {
            if index > 0 { raw(",") }
            if hidden.contains(index) {
                append("… \(hidden.count) more …")
            } else {
                _ = try append(valueAt: value, of: scanner, depth: depth + 1)
            }
        }
        raw("]")
        return end
    }

    private func append(keyAt start: Int, of scanner: WireScanner) throws(Malformed) -> Int {
        if let contents = try scanner.contents(of: try scanner.byte(at: start), at: start) {
            append(decoding: UnsafeBufferPointer(rebasing: scanner.bytes[contents]))
            raw(":")
            return contents.upperBound
        }
        // JSON keys must be strings, so convert any other key to text.
        let key = JSONText()
        let end = try key.append(valueAt: start, of: scanner, depth: Self.depth - 2)
        append(String(decoding: key.bytes, as: UTF8.self))
        raw(":")
        return end
    }

    /// Appends a string, or a block of bytes.
    private func append(_ range: Range<Int>, of scanner: WireScanner, isBlock: Bool, depth: Int) {
        let contents = UnsafeBufferPointer(rebasing: scanner.bytes[range])
        // Inspect only the start of a long value, because some commands have thousands of bytes.
        let shown = UnsafeBufferPointer(
            rebasing: contents.count > Self.longestText ? contents.prefix(Self.longestText / 2) : contents[...])
        if isBlock, contents.isEmpty || !shown.allSatisfy({ (0x20..<0x7f).contains($0) }) {
            // The block may be a command that the solution encoded. Structs and enum cases both start with this tag.
            if contents.first == Tag.fields, appendNested(contents, depth: depth) { return }
            return append("\(contents.count) bytes")
        }
        guard contents.count > Self.longestText else { return append(decoding: contents) }
        append("\(String(decoding: shown, as: UTF8.self))… (\(contents.count) bytes)")
    }

    private func append(decoding utf8: UnsafeBufferPointer<UInt8>) {
        // Nearly all strings are ASCII. Any other may be invalid UTF-8, which must be repaired.
        if utf8.allSatisfy({ $0 < 0x80 }) { append(text: utf8) } else { append(String(decoding: utf8, as: UTF8.self)) }
    }

    /// - Returns: false, with nothing appended, if the block is not an encoded value.
    private func appendNested(_ block: UnsafeBufferPointer<UInt8>, depth: Int) -> Bool {
        let start = count
        do throws(Malformed) {
            let end = try append(valueAt: 0, of: WireScanner(bytes: block), depth: depth + 1)
            if end == block.count { return true }
        } catch {}
        cut(to: start)
        return false
    }
}
