import Wire

/// Turns a server's saved states into blocks.
///
/// A lazy block keeps the state alive, so the next append copies the whole log. Encoding at once avoids that, but is
/// cheap only if most of the state is in arrays that grow. Any other state is encoded lazily.
package struct SaveEncoder {
    private static let mostCheapBytes: Int = 4 << 10
    /// A log is not shared until it has 16 entries, so that many costly saves in a row prove nothing.
    private static let mostCostlySaves: Int = 20
    private static let lazySavesBetweenAttempts: Int = 1000

    private var costlySaves: Int = 0
    private var lazySavesLeft: Int = 0

    package init() {}

    package mutating func block(saving value: some Encodable & Sendable, of life: Int) -> Block {
        guard lazySavesLeft == 0 else {
            lazySavesLeft -= 1
            return Block(encoding: value, of: life)
        }
        // A lazy block reports the error when it is read.
        let encoding: SharedEncoding? = try? WireEncoder().share(saved: value, of: life)
        costlySaves = encoding?.cost ?? .max > Self.mostCheapBytes ? costlySaves + 1 : 0
        if costlySaves > Self.mostCostlySaves { lazySavesLeft = Self.lazySavesBetweenAttempts }
        guard let encoding else { return Block(encoding: value, of: life) }
        return Block(making: { encoding.bytes })
    }
}
