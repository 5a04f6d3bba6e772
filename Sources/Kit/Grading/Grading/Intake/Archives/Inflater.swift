/// Decompresses DEFLATE (RFC 1951), and Deflate64, which Windows uses for large archives.
struct Inflater {
    private struct Invalid: Error {}

    /// A canonical Huffman code.
    private struct Code {
        /// How many symbols have each length.
        var counts: [Int] = Array(repeating: 0, count: 16)
        /// In the order of their codes.
        let symbols: [Int]

        init(lengths: [Int]) {
            for length in lengths { counts[length] += 1 }
            symbols = lengths.indices.filter { lengths[$0] > 0 }.sorted { (lengths[$0], $0) < (lengths[$1], $1) }
        }
    }

    private static let fixedLiterals: Code = Code(
        lengths: (0..<288).map { $0 < 144 ? 8 : $0 < 256 ? 9 : $0 < 280 ? 7 : 8 })
    private static let fixedDistances: Code = Code(lengths: Array(repeating: 5, count: 32))

    private let input: [UInt8]
    private let size: Int
    private let isDeflate64: Bool
    /// In bits.
    private var position: Int = 0
    private var output: [UInt8] = []

    /// - Returns: nil if the input is invalid, or would give more than `size` bytes.
    static func inflate(_ input: [UInt8], size: Int, isDeflate64: Bool = false) -> [UInt8]? {
        var inflater = Inflater(input: input, size: size, isDeflate64: isDeflate64)
        return (try? inflater.readBlocks()) == nil ? nil : inflater.output
    }

    private mutating func readBlocks() throws {
        // Decoding a block builds a Huffman table, so limit the number of blocks to reject a flood of empty ones.
        for _ in 0..<1000 + size / 1000 {
            let isLast = try bits(1) == 1
            switch try bits(2) {
            case 0: try readStoredBlock()
            case 1: try readBlock(Self.fixedLiterals, Self.fixedDistances)
            case 2:
                let (literals, distances) = try readCodes()
                try readBlock(literals, distances)
            default: throw Invalid()
            }
            if isLast { return }
        }
        throw Invalid()
    }

    private mutating func readStoredBlock() throws {
        position = (position + 7) / 8 * 8
        let count = try bits(16)
        guard try bits(16) == count ^ 0xffff, position / 8 + count <= input.count, output.count + count <= size else {
            throw Invalid()
        }
        output += input[position / 8..<position / 8 + count]
        position += 8 * count
    }

    private mutating func readCodes() throws -> (literals: Code, distances: Code) {
        let (literals, distances, given) = try (bits(5) + 257, bits(5) + 1, bits(4) + 4)
        var lengths = [Int](repeating: 0, count: 19)
        for symbol in [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15].prefix(given) {
            lengths[symbol] = try bits(3)
        }
        let code = Code(lengths: lengths)
        lengths = []
        while lengths.count < literals + distances {
            switch try symbol(code) {
            case 16:
                guard let last = lengths.last else { throw Invalid() }
                lengths += try repeatElement(last, count: 3 + bits(2))
            case 17: lengths += try repeatElement(0, count: 3 + bits(3))
            case 18: lengths += try repeatElement(0, count: 11 + bits(7))
            case let length: lengths.append(length)
            }
        }
        guard lengths.count == literals + distances else { throw Invalid() }
        return (Code(lengths: Array(lengths[..<literals])), Code(lengths: Array(lengths[literals...])))
    }

    private mutating func readBlock(_ literals: Code, _ distances: Code) throws {
        while true {
            let literal = try symbol(literals)
            if literal == 256 { return }
            guard literal <= 285, output.count < size else { throw Invalid() }
            if literal < 256 {
                output.append(UInt8(literal))
                continue
            }
            let length = try 3 + (literal < 285 ? value(of: literal - 257, perStep: 4) : isDeflate64 ? bits(16) : 255)
            let distance = try 1 + value(of: symbol(distances), perStep: 2)
            guard distance <= output.count, output.count + length <= size else { throw Invalid() }
            for _ in 0..<length { output.append(output[output.count - distance]) }
        }
    }

    /// A length or a distance, counted from its smallest value. After the first symbols, each `perStep` symbols take
    /// one more extra bit (section 3.2.5).
    private mutating func value(of symbol: Int, perStep: Int) throws -> Int {
        let extra = symbol / perStep - 1
        return extra <= 0 ? symbol : try (perStep + symbol % perStep) << extra + bits(extra)
    }

    private mutating func symbol(_ code: Code) throws -> Int {
        // `rank` is the index of the bits read so far among the codes of that length. `shorter` counts shorter codes.
        var rank = 0
        var shorter = 0
        for length in 1...15 {
            rank = try rank << 1 | bit()
            if rank < code.counts[length] { return code.symbols[shorter + rank] }
            rank -= code.counts[length]
            shorter += code.counts[length]
        }
        throw Invalid()
    }

    private mutating func bits(_ count: Int) throws -> Int {
        var value = 0
        for index in 0..<count { value |= try bit() << index }
        return value
    }

    private mutating func bit() throws -> Int {
        guard position >> 3 < input.count else { throw Invalid() }
        defer { position += 1 }
        return Int(input[position >> 3]) >> (position & 7) & 1
    }
}
