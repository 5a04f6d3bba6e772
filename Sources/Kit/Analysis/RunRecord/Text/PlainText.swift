extension String {
    /// The text, converted to ASCII.
    ///
    /// SwiftPM relays test output in chunks of up to 4,096 bytes. If a chunk ends inside a multi-byte character, it and
    /// the next one are dropped as invalid UTF-8, so a whole report can vanish.
    package var plain: String {
        utf8.allSatisfy { $0 < 0x80 } ? self : unicodeScalars.map(Self.spelling(of:)).joined()
    }

    private static func spelling(of scalar: Unicode.Scalar) -> String {
        switch scalar {
        case "…": "..."
        case "→": "->"
        case "±": "+-"
        case "−", "–": "-"
        default: scalar.isASCII ? String(scalar) : scalar.escaped(asASCII: true)
        }
    }
}
