/// CRC-32C, eight bytes at a time.
enum Checksum {
    /// Entry `256 * k + b` is the remainder of the byte `b` followed by `k` zero bytes.
    private static let table: [UInt32] = (0..<8 * 256).map { (index: Int) -> UInt32 in
        let polynomial: UInt32 = 0x82F6_3B78
        let bits: Int = 8 * (index / 256 + 1)
        var crc = UInt32(index % 256)
        for _ in 0..<bits { crc = crc.isMultiple(of: 2) ? crc >> 1 : (crc >> 1) ^ polynomial }
        return crc
    }

    /// - Parameter previous: the checksum of the bytes before these.
    static func of(_ bytes: ArraySlice<UInt8>, after previous: Int = 0) -> Int {
        table.withUnsafeBufferPointer { table in
            bytes.withUnsafeBytes { bytes in
                var crc = ~UInt32(previous)
                var offset = 0
                while offset + 8 <= bytes.count {
                    let word = bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self).littleEndian ^ UInt64(crc)
                    crc = 0
                    for index in 0..<8 {
                        let byte = UInt8(truncatingIfNeeded: word >> (8 * index))
                        crc ^= table[256 * (7 - index) + Int(byte)]
                    }
                    offset += 8
                }
                for byte in bytes[offset...] { crc = crc >> 8 ^ table[Int(UInt8(truncatingIfNeeded: crc) ^ byte)] }
                return Int(~crc)
            }
        }
    }
}
