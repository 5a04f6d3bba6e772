import Foundation

extension StringProtocol {
    /// The letters and digits, in lower case and without accents.
    var letters: String {
        // A fast path for ASCII. Without it, Unicode table lookups would dominate a dry run's time.
        if utf8.allSatisfy({ $0 < 0x80 }) {
            return String(decoding: lowercased().utf8.filter { isalnum(Int32($0)) != 0 }, as: UTF8.self)
        }
        let scalars = lowercased().decomposedStringWithCompatibilityMapping.unicodeScalars.filter {
            $0.properties.generalCategory != .nonspacingMark
                && ($0.properties.isAlphabetic || $0.properties.numericType != nil)
        }
        return String(String.UnicodeScalarView(scalars))
    }
}
