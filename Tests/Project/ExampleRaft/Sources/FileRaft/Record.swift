import LabKit

/// The format of a value in a file: its size, its checksum, and its bytes.
enum Record {
    static func encode(_ value: some Encodable) throws -> [UInt8] {
        let payload: [UInt8] = try WireEncoder().encode(value)
        return [UInt32(payload.count), checksum(of: payload)].flatMap { withUnsafeBytes(of: $0, Array.init) } + payload
    }

    /// Stops at the first record that is incomplete or damaged.
    /// - Returns: each value, with the offset at which its record ends.
    static func decodeAll<Value: Decodable>(_ type: Value.Type, from file: [UInt8]) throws -> [(value: Value, end: Int)]
    {
        func number(at offset: Int) -> UInt32 {
            file.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: offset, as: UInt32.self) }
        }
        var records: [(value: Value, end: Int)] = []
        var start: Int = 0
        while start + 8 <= file.count, case let end = start + 8 + Int(number(at: start)), end <= file.count {
            let payload: [UInt8] = Array(file[(start + 8)..<end])
            guard checksum(of: payload) == number(at: start + 4) else { break }
            records.append((try WireDecoder().decode(type, from: payload), end))
            start = end
        }
        return records
    }

    /// FNV-1a. It is not zero for an empty payload, so a run of zeros is no valid record.
    private static func checksum(of bytes: [UInt8]) -> UInt32 {
        bytes.reduce(2_166_136_261) { ($0 ^ UInt32($1)) &* 16_777_619 }
    }
}
