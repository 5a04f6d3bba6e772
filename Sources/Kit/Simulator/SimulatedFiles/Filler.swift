import Simulation

/// What the holes of a file read as.
package enum Filler {
    case zeros
    case garbage(seed: UInt64)

    var isGarbage: Bool { if case .zeros = self { false } else { true } }
    var word: String { isGarbage ? "garbage" : "zero" }

    func fill(_ hole: Range<Int>, in bytes: inout [UInt8]) {
        guard case .garbage(let seed) = self else {
            return bytes.replaceSubrange(hole, with: repeatElement(0, count: hole.count))
        }
        var random: SeededGenerator = SeededGenerator(seed: seed &+ UInt64(hole.lowerBound), purpose: "garbage")
        for index in hole { bytes[index] = UInt8(truncatingIfNeeded: random.next()) }
    }
}
