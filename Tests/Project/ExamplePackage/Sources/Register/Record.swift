import LabKit

/// The format of a value in a file: its size, its checksum, and its bytes.
enum Record {
    private static let headerSize: Int = 8

    static func encode(_ value: some Encodable) throws -> [UInt8] {
        let payload: [UInt8] = try WireEncoder().encode(value)
        return bytes(of: UInt32(payload.count)) + bytes(of: checksum(of: payload)) + payload
    }

    /// Stops at the first record that is incomplete or damaged.
    static func decodeAll<Value: Decodable>(_ type: Value.Type, from file: [UInt8]) throws -> [Value] {
        var values: [Value] = []
        var rest: ArraySlice<UInt8> = file[...]
        while rest.count >= headerSize {
            let size: Int = Int(number(in: rest.prefix(4)))
            let payload: [UInt8] = Array(rest.dropFirst(headerSize).prefix(size))
            guard payload.count == size else { break }
            guard number(in: rest.dropFirst(4).prefix(4)) == checksum(of: payload) else { break }
            values.append(try WireDecoder().decode(type, from: payload))
            rest = rest.dropFirst(headerSize + size)
        }
        return values
    }

    /// FNV-1a. It is not zero for an empty payload, so a run of zeros is no valid record.
    private static func checksum(of bytes: [UInt8]) -> UInt32 {
        bytes.reduce(2_166_136_261) { ($0 ^ UInt32($1)) &* 16_777_619 }
    }

    private static func bytes(of number: UInt32) -> [UInt8] {
        [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: number >> $0) }
    }

    private static func number(in bytes: ArraySlice<UInt8>) -> UInt32 { bytes.reduce(0) { $0 << 8 | UInt32($1) } }
}
