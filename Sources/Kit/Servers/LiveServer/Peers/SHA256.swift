import LiveSupport

/// SHA-256 (FIPS 180-4) and its HMAC (RFC 2104), for the handshake between peers. The toolchain ships neither.
enum SHA256 {
    private static let primes: [Int] = (2...311).filter { number in (2..<number).allSatisfy { number % $0 != 0 } }
    private static let roundConstants: [UInt32] = primes.map { fraction(ofRoot: 3, of: $0) }
    private static let initialState: [UInt32] = primes.prefix(8).map { fraction(ofRoot: 2, of: $0) }

    /// The first 32 bits after the point of a square or cube root, found bit by bit.
    private static func fraction(ofRoot degree: Int, of number: Int) -> UInt32 {
        let root = (0..<36).reversed().reduce(0 as UInt128) { root, bit in
            let candidate = root | 1 << bit
            let power = repeatElement(candidate, count: degree).reduce(1, *)
            return power <= UInt128(number) << (32 * degree) ? candidate : root
        }
        return UInt32(truncatingIfNeeded: root)
    }

    static func hash(_ message: [UInt8]) -> [UInt8] {
        var padded: [UInt8] = message + [0x80]
        while padded.count % 64 != 56 { padded.append(0) }
        padded.append(number: 8 * message.count, width: 8)
        var state = initialState
        var rest = padded[...]
        while let block = rest.take(64) { state = compress(block, into: state) }
        return state.reduce(into: []) { $0.append(number: Int($1), width: 4) }
    }

    static func authenticate(_ message: [UInt8], key: [UInt8]) -> [UInt8] {
        var key = key.count > 64 ? hash(key) : key
        key += repeatElement(0, count: 64 - key.count)
        return hash(key.map { $0 ^ 0x5C } + hash(key.map { $0 ^ 0x36 } + message))
    }

    /// Compares two secrets by their hashes, so that the time taken says nothing about a common prefix.
    static func areEqual(_ first: [UInt8], _ second: [UInt8]) -> Bool { hash(first) == hash(second) }

    private static func compress(_ block: ArraySlice<UInt8>, into state: [UInt32]) -> [UInt32] {
        func rotations(_ word: UInt32, _ counts: UInt32...) -> UInt32 {
            counts.reduce(0) { $0 ^ (word >> $1 | word << (32 - $1)) }
        }
        var words = [UInt32]()
        var rest = block
        while let word = rest.takeNumber(width: 4) { words.append(UInt32(word)) }
        for index in 16..<64 {
            let early = words[index - 15]
            let late = words[index - 2]
            let mixed: UInt32 = (rotations(early, 7, 18) ^ early >> 3) &+ (rotations(late, 17, 19) ^ late >> 10)
            words.append(words[index - 16] &+ words[index - 7] &+ mixed)
        }
        var work = state
        for (word, constant) in zip(words, roundConstants) {
            let (a, b, c, e) = (work[0], work[1], work[2], work[4])
            let choice: UInt32 = (e & work[5]) ^ (~e & work[6])
            let majority: UInt32 = (a & b) ^ (a & c) ^ (b & c)
            let sum: UInt32 = work.removeLast() &+ rotations(e, 6, 11, 25) &+ choice &+ constant &+ word
            work[3] &+= sum
            work.insert(sum &+ rotations(a, 2, 13, 22) &+ majority, at: 0)
        }
        return zip(state, work).map { $0 &+ $1 }
    }
}
