import Simulation

/// What the holes of a file read as.
package enum Filler {
    case zeros
    case garbage(seed: UInt64)

    var word: String { if case .zeros = self { "zero" } else { "garbage" } }

    func fill(_ hole: Range<Int>, in bytes: inout [UInt8]) {
        guard case .garbage(let seed) = self else {
            return bytes.replaceSubrange(hole, with: repeatElement(0, count: hole.count))
        }
        var random: SeededGenerator = SeededGenerator(seed: seed &+ UInt64(hole.lowerBound), purpose: "garbage")
        for index in hole { bytes[index] = UInt8(truncatingIfNeeded: random.next()) }
    }
}
