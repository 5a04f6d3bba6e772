extension String {
    /// The maximum length of capped text, in bytes.
    private static let limit = 4096

    /// The text with invisible and control characters escaped, and cut off at 4 kB. Submitted code chooses some of the
    /// text in reports, and could otherwise send escape sequences to the instructor's terminal or disguise what a page
    /// says.
    package var capped: String {
        var result = ""
        var count = 0
        for scalar in unicodeScalars {
            let piece = scalar.isSafe ? String(scalar) : "\\u{\(String(scalar.value, radix: 16))}"
            count += piece.utf8.count
            if count > Self.limit { return result + " [cut]" }
            result += piece
        }
        return result
    }
}

extension Unicode.Scalar {
    /// False for control characters other than a newline, for marks that change the direction of text, and for private
    /// or unassigned ones.
    fileprivate var isSafe: Bool {
        if self == "\n" { return true }
        switch properties.generalCategory {
        case .control, .format, .surrogate, .privateUse, .unassigned, .lineSeparator, .paragraphSeparator: return false
        default: return true
        }
    }
}
