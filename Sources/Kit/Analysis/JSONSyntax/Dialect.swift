/// What a reader of JSON chooses for itself: its limits, its errors, and the type of its values.
///
/// The scanner and the parser are generic and inlinable, so that each reader gets a copy, optimised if the reader
/// is. This module therefore needs no optimisation, which would lengthen a student's first build.
@usableFromInline
package protocol Dialect {
    associatedtype Failure: Error
    associatedtype Value
    associatedtype Field

    /// How deeply values may nest. The parser is recursive.
    static var depthLimit: Int { get }
    /// The length of a number, in characters.
    static var numberLimit: Int { get }
    /// Whether a string may hold a tab or a line break that is not escaped.
    static var allowsControlCharacters: Bool { get }
    /// Whether half of a surrogate pair, which a `String` cannot hold, is read as U+FFFD. Otherwise it is refused.
    static var replacesLoneSurrogates: Bool { get }

    /// - Parameter offset: the index of the byte at which the mistake was found.
    static func failure(_ reason: String, line: Int, offset: Int) -> Failure
    /// A piece of the input as it may appear in a message.
    static func quotation(of text: String) -> String

    static var null: Value { get }
    static func bool(_ value: Bool) -> Value
    /// - Returns: nil if the integer is out of range.
    static func integer(_ value: Int) -> Value?
    /// Reads a token that is not an `Int`.
    /// - Returns: nil if it is not a number, or is out of range.
    static func number(_ text: String) -> Value?
    /// Why `integer` or `number` has refused a token.
    static func objection(toToken text: String) -> String
    /// - Parameter name: the name of the field whose value this is; empty if there is none.
    static func string(_ text: String, named name: String) -> Value
    static func array(_ elements: [Value]) -> Value
    static func field(_ name: String, _ value: Value) -> Field
    static func object(_ fields: [Field]) -> Value
}
