extension String {
    /// The text for a terminal: the kit's own symbols are in ASCII, and control characters are escaped.
    package var plain: String {
        utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7f } ? self : unicodeScalars.map(Self.spelling(of:)).joined()
    }

    /// A solution's text for one line, without control characters.
    package var escaped: String {
        unicodeScalars.map { Self.isControl($0) ? $0.escaped(asASCII: true) : String($0) }.joined()
    }

    /// Some scripts need joiners within their words.
    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        if scalar.isASCII { return scalar.value < 0x20 || scalar.value == 0x7f }
        return [.control, .format, .lineSeparator, .paragraphSeparator].contains(scalar.properties.generalCategory)
            && !scalar.properties.isJoinControl
    }

    private static func spelling(of scalar: Unicode.Scalar) -> String {
        switch scalar {
        case "…": "..."
        case "→": "->"
        case "±": "+-"
        case "−", "–": "-"
        case "\n", "\t", " "..."~": String(scalar)
        default: isPrintable(scalar) ? String(scalar) : scalar.escaped(asASCII: true)
        }
    }

    private static func isPrintable(_ scalar: Unicode.Scalar) -> Bool {
        #if canImport(Glibc)
            !isControl(scalar)
        #else
            // SwiftPM could drop the whole report; see PacedOutput.c.
            false
        #endif
    }
}
