/// A position for one write. Each replica fills its own column, counting from 1: `a1` is the first slot of replica 0,
/// and `c2` is the second slot of replica 2.
public struct Slot: Codable, Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The column, which is the index of its owner: 0, 1 or 2.
    public var column: Int
    /// The position in the column, counted from 1.
    public var number: Int

    /// - Parameters:
    ///   - column: the index of the column's owner: 0, 1 or 2.
    ///   - number: the position in the column, counted from 1.
    public init(column: Int, number: Int) {
        self.column = column
        self.number = number
    }

    /// Orders slots by column, then by number. This is not the order in which slots are applied.
    public static func < (left: Slot, right: Slot) -> Bool {
        (left.column, left.number) < (right.column, right.number)
    }

    /// For example `c2`.
    public var description: String {
        "\(Frontier.names.indices.contains(column) ? Frontier.names[column] : "?")\(number)"
    }
}

/// A set of slots that contains, for each column, all slots up to some number.
///
/// ```swift
/// var view = Frontier()
/// view.insert(Slot(column: 1, number: 3))      // b1, b2 and b3
/// view.contains(Slot(column: 1, number: 2))    // true
/// ```
public struct Frontier: Codable, Hashable, Sendable, CustomStringConvertible {
    /// The indexes of the columns.
    public static let columns = 0..<3
    static let names = ["a", "b", "c"]

    // Three fields are smaller on disk than an array, and every slot stores a frontier.
    private var a = 0
    private var b = 0
    private var c = 0

    /// Creates an empty frontier.
    public init() {}

    /// The number of the last slot that the frontier contains in a column, or 0 if there is none.
    public subscript(column: Int) -> Int {
        get { column == 0 ? a : column == 1 ? b : c }
        set {
            switch column {
            case 0: a = newValue
            case 1: b = newValue
            default: c = newValue
            }
        }
    }

    /// Whether the frontier contains a slot.
    public func contains(_ slot: Slot) -> Bool { slot.number <= self[slot.column] }

    /// Whether the frontier contains every slot of another frontier.
    public func isSuperset(of other: Frontier) -> Bool { other.a <= a && other.b <= b && other.c <= c }

    /// Adds a slot and all earlier slots of its column.
    public mutating func insert(_ slot: Slot) { self[slot.column] = max(self[slot.column], slot.number) }

    /// Adds all slots of another frontier.
    public mutating func formUnion(_ other: Frontier) {
        a = max(a, other.a)
        b = max(b, other.b)
        c = max(c, other.c)
    }

    /// Returns the slots that are in either frontier.
    public func union(_ other: Frontier) -> Frontier {
        var all = self
        all.formUnion(other)
        return all
    }

    /// For example `a3 b0 c1`.
    public var description: String { "a\(a) b\(b) c\(c)" }
}
