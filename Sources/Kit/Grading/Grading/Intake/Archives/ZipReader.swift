import Foundation

/// Reads a zip archive through its central directory (PKWARE's APPNOTE, sections 4.3 and 4.5.3). Only the files that
/// are asked for are decompressed, so the size of the others does not matter.
struct ZipReader {
    let file: OpenFile

    private struct Entry {
        let flags, method, checksum: Int
        var size, compressedSize, offset: Int
    }

    func list(as archive: [String], in listing: Listing) throws {
        let directory = try centralDirectory()
        var position = 0
        while position < directory.count {
            func field(_ offset: Int, _ width: Int) throws -> Int { try number(directory, position + offset, width) }
            guard try field(0, 4) == 0x0201_4b50 else { throw file.damaged }
            let nameEnd = try position + 46 + field(28, 2)
            let extraEnd = try nameEnd + field(30, 2)
            guard extraEnd <= directory.count else { throw file.damaged }
            var entry = try Entry(
                flags: field(8, 2), method: field(10, 2), checksum: field(16, 4), size: field(24, 4),
                compressedSize: field(20, 4), offset: field(42, 4))
            try readZip64(Array(directory[nameEnd..<extraEnd]), into: &entry)
            let name = Disk.name(directory[position + 46..<nameEnd])
            // Only Unix (3) and macOS (19) store a file's mode.
            let type = try [3, 19].contains(field(5, 1)) ? mode_t(field(40, 2)) & S_IFMT : 0
            position = try extraEnd + field(32, 2)
            guard let path = try listing.path(of: name, in: archive), type != S_IFDIR, !name.hasSuffix("/"),
                !name.hasSuffix("\\")
            else { continue }
            try listing.add(
                Listing.File(
                    path: path, kind: type == S_IFLNK ? .link : .regular, size: entry.size,
                    contents: { [entry] in try contents(of: entry) }))
        }
    }

    private func centralDirectory() throws -> [UInt8] {
        // The last record has 22 bytes and a comment of up to 65,535. Zip64 puts 20 more before it.
        let length = min(file.size, 20 + 22 + 65_535)
        let tail = try file.bytes(at: file.size - length, count: length)
        guard let end = tail.indices.dropLast(21).last(where: { tail[$0...].starts(with: [0x50, 0x4b, 5, 6]) }) else {
            throw file.damaged
        }
        var (size, offset) = try (number(tail, end + 12, 4), number(tail, end + 16, 4))
        if end >= 20, try number(tail, end - 20, 4) == 0x0706_4b50 {
            let record = try file.bytes(at: number(tail, end - 12, 8), count: 56)
            (size, offset) = try (number(record, 40, 8), number(record, 48, 8))
        }
        guard size <= 64 << 20 else {
            throw Refusal(file.shown, "exceeds the limit of 64 MB for its list of files: \(Archive.remedy)")
        }
        return try file.bytes(at: offset, count: size)
    }

    /// A number that does not fit into 32 bits is in the extra field with the tag 1.
    private func readZip64(_ extra: [UInt8], into entry: inout Entry) throws {
        var position = 0
        while position + 4 <= extra.count {
            if try number(extra, position, 2) == 1 {
                for key in [\Entry.size, \.compressedSize, \.offset] where entry[keyPath: key] == 0xffff_ffff {
                    entry[keyPath: key] = try number(extra, position + 4, 8)
                    position += 8
                }
                return
            }
            position += try 4 + number(extra, position + 2, 2)
        }
    }

    private func contents(of entry: Entry) throws -> Data {
        guard entry.flags & 1 == 0 else { throw Refusal(file.shown, "is encrypted: submit it without a password.") }
        guard [0, 8, 9].contains(entry.method) else {
            throw Refusal(
                file.shown, "uses compression method \(entry.method), which is not supported: \(Archive.remedy)")
        }
        guard entry.compressedSize <= entry.size + entry.size / 4 + 1024 else { throw file.damaged }
        let header = try file.bytes(at: entry.offset, count: 30)
        let stored = try file.bytes(
            at: entry.offset + 30 + number(header, 26, 2) + number(header, 28, 2), count: entry.compressedSize)
        let bytes =
            entry.method == 0 ? stored : Inflater.inflate(stored, size: entry.size, isDeflate64: entry.method == 9)
        guard let bytes, bytes.count == entry.size, crc32(bytes) == entry.checksum else { throw file.damaged }
        return Data(bytes)
    }

    /// A little-endian number.
    private func number(_ bytes: [UInt8], _ offset: Int, _ width: Int) throws -> Int {
        guard offset + width <= bytes.count else { throw file.damaged }
        return Int(clamping: bytes[offset..<offset + width].reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) })
    }
}

private let crcTable: [UInt32] = (0..<256).map { byte in
    (0..<8).reduce(UInt32(byte)) { crc, _ in crc & 1 == 1 ? 0xedb8_8320 ^ (crc >> 1) : crc >> 1 }
}

/// The checksum of a file in a zip archive.
package func crc32(_ bytes: some Sequence<UInt8>) -> Int {
    Int(~bytes.reduce(UInt32.max) { crcTable[Int(UInt8(truncatingIfNeeded: $0) ^ $1)] ^ ($0 >> 8) })
}
