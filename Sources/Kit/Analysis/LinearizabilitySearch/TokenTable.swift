/// The strings that updates write, called tokens. The table finds the token with which a value begins.
///
/// It uses open addressing. The FNV hash is computed byte by byte, so one pass over a value finds a token of any
/// length.
package struct TokenTable {
    private var bytes: [UInt8] = []
    /// Where each token begins in `bytes`, and where the last one ends.
    private var starts = [0]
    /// For each slot, the index of its token; -1 if the slot is empty.
    private var places: [Int32]
    /// For each length in bytes, whether a token has that length.
    private var hasLength = [false]
    /// Whether a value can be a concatenation of tokens.
    private let areJoined: Bool

    /// - Parameters:
    ///   - tokens: the texts that updates write.
    ///   - areJoined: whether values are made of several tokens; if not, a value is one token.
    /// - Returns: nil if a value could be parsed in two ways: a token is empty or repeated, or tokens are joined and
    ///   one is a prefix of another.
    package init?(_ tokens: [String], areJoined: Bool) {
        self.areJoined = areJoined
        var size = 1024
        while size < tokens.count * 2 { size *= 2 }
        places = Array(repeating: -1, count: size)
        for token in tokens {
            guard !token.isEmpty, add(token) else { return nil }
        }
        guard !areJoined || tokens.indices.allSatisfy({ hasNoShorterToken(in: tokens[$0], $0) }) else { return nil }
    }

    /// Finds the token that starts at an offset in a value.
    /// - Parameters:
    ///   - offset: the number of bytes already parsed.
    ///   - value: its bytes.
    /// - Returns: the token's index and end offset; nil if no token matches.
    package func token(at offset: Int, of value: UnsafeBufferPointer<UInt8>) -> (number: Int, end: Int)? {
        var hash = TokenTable.emptyHash
        var end = offset
        while end < value.count, end - offset + 1 < hasLength.count {
            hash = Self.hash(hash, value[end])
            end += 1
            guard areJoined ? hasLength[end - offset] : end == value.count else { continue }
            let number = places[place(of: UnsafeBufferPointer(rebasing: value[offset..<end]), hash)]
            if number >= 0 { return (Int(number), end) }
        }
        return nil
    }

    /// Adds a token.
    /// - Returns: whether it is new.
    private mutating func add(_ token: String) -> Bool {
        var token = token
        return token.withUTF8 { text in
            let place = place(of: text, text.reduce(Self.emptyHash, Self.hash))
            guard places[place] < 0 else { return false }
            places[place] = Int32(starts.count - 1)
            bytes.append(contentsOf: text)
            starts.append(bytes.count)
            while hasLength.count <= text.count { hasLength.append(false) }
            hasLength[text.count] = true
            return true
        }
    }

    /// Whether no other token is a prefix of this one.
    private func hasNoShorterToken(in token: String, _ number: Int) -> Bool {
        var token = token
        return token.withUTF8 { self.token(at: 0, of: $0)?.number == number }
    }

    /// Returns the slot that holds a token, or the empty slot where it belongs.
    private func place(of text: UnsafeBufferPointer<UInt8>, _ hash: UInt64) -> Int {
        var place = Int(truncatingIfNeeded: hash ^ hash >> 32) & (places.count - 1)
        while places[place] >= 0 {
            let number = Int(places[place])
            if bytes[starts[number]..<starts[number + 1]].elementsEqual(text) { break }
            place = (place + 1) & (places.count - 1)
        }
        return place
    }

    private static let emptyHash: UInt64 = 0xcbf2_9ce4_8422_2325

    private static func hash(_ hash: UInt64, _ byte: UInt8) -> UInt64 { (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
}
