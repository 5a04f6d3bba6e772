/// A decimal number, kept exactly: `digits` × 10^`exponent`, without leading or trailing zeros.
struct DecimalNumber: Comparable, Sendable {
    private let isNegative: Bool
    /// Empty for zero.
    private let digits: [UInt8]
    private let exponent: Int

    init(_ integer: Int) { self.init(Array(String(integer).utf8)[...])! }

    /// - Returns: nil unless the bytes have the form `[+-]digits[.digits][e[+-]digits]`.
    init?(_ bytes: ArraySlice<UInt8>) {
        var rest = bytes
        let hasMinus = rest.first == .ascii("-")
        if hasMinus || rest.first == .ascii("+") { rest.removeFirst() }
        let whole = rest.prefix(while: \.isDigit)
        guard !whole.isEmpty else { return nil }
        rest = rest[whole.endIndex...]
        let fraction = rest.first == .ascii(".") ? rest.dropFirst().prefix(while: \.isDigit) : nil
        if let fraction { rest = rest[fraction.endIndex...] }
        var power = 0
        if let letter = rest.first {
            guard letter == .ascii("e") || letter == .ascii("E"),
                let written = Int32(String(decoding: rest.dropFirst(), as: UTF8.self))
            else { return nil }
            power = Int(written)
        }
        let significant = (Array(whole) + (fraction ?? [])).drop { $0 == .ascii("0") }
        let zeros = significant.reversed().prefix { $0 == .ascii("0") }.count
        digits = Array(significant.dropLast(zeros))
        exponent = digits.isEmpty ? 0 : power - (fraction?.count ?? 0) + zeros
        isNegative = hasMinus && !digits.isEmpty
    }

    /// How many digits follow the decimal point.
    var places: Int { max(0, -exponent) }

    /// How many digits precede the decimal point; negative if zeros follow it.
    private var order: Int { digits.count + exponent }

    /// The number times 10^`places`; nil if that is not a whole number or does not fit.
    func scaled(by places: Int) -> Int? {
        if digits.isEmpty { return 0 }
        guard exponent + places >= 0, order + places <= 19 else { return nil }
        return Int(sign + String(decoding: digits, as: UTF8.self) + zeros(exponent + places))
    }

    /// The canonical spelling of this value. It always has a point or an exponent.
    var text: String {
        let digits = String(decoding: digits, as: UTF8.self)
        if abs(order) > 40 { return "\(sign)\(digits)e\(exponent)" }
        if order <= 0 { return "\(sign)0.\(zeros(-order))\(digits.isEmpty ? "0" : digits)" }
        if exponent >= 0 { return "\(sign)\(digits)\(zeros(exponent)).0" }
        return "\(sign)\(digits.prefix(order)).\(digits.dropFirst(order))"
    }

    static func < (a: Self, b: Self) -> Bool {
        if a.isNegative != b.isNegative { return a.isNegative }
        let (small, large) = a.isNegative ? (b, a) : (a, b)
        if small.digits.isEmpty || large.digits.isEmpty { return !large.digits.isEmpty }
        if small.order != large.order { return small.order < large.order }
        return small.digits.lexicographicallyPrecedes(large.digits)
    }

    private var sign: String { isNegative ? "-" : "" }

    private func zeros(_ count: Int) -> String { String(repeating: "0", count: count) }
}
