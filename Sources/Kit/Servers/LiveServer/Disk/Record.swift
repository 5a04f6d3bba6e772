import LiveSupport

/// The framing of the journal's records. Sources/Kit/Servers/README.md describes the format.
enum Record {
    /// The contents of a journal at an offset.
    enum Reading: Equatable {
        case record(payload: ArraySlice<UInt8>, end: Int)
        /// The remains of an append that was never synced.
        case torn
        case corrupt
    }

    /// Begins and ends each record, so that neither end can look like an unwritten sector.
    private static let marker: UInt8 = 0xA5
    private static let headerSize: Int = 9
    private static let trailerSize: Int = 5
    private static let sectorSize: Int = 512

    /// A record, in pieces, so that a large payload need not be copied.
    /// - Parameter offset: where in the file the record will start.
    static func framing(_ payload: [ArraySlice<UInt8>], at offset: Int) -> [ArraySlice<UInt8>] {
        [header(length: payload.reduce(0) { $0 + $1.count }, at: offset)[...]] + payload + [trailer(of: payload)[...]]
    }

    /// At most one record is unsynced at any time. It can be cut short, or have sectors that were never written and
    /// read as zeros. Any other damage is corruption, even in the last record.
    static func read(_ file: [UInt8], at offset: Int) -> Reading {
        guard offset + headerSize <= file.count else { return .torn }
        guard let length = length(in: file, at: offset) else {
            let isLast = (offset + 1..<file.count).allSatisfy { Self.length(in: file, at: $0) == nil }
            return isLast && hasUnwrittenSector(file, from: offset, before: offset + headerSize) ? .torn : .corrupt
        }
        let end = offset + headerSize + length + trailerSize
        guard end <= file.count else { return .torn }
        let payload = file[offset + headerSize..<end - trailerSize]
        if file[payload.endIndex..<end] == trailer(of: [payload])[...] { return .record(payload: payload, end: end) }
        return end == file.count && hasUnwrittenSector(file, from: offset, before: end) ? .torn : .corrupt
    }

    /// The checksum covers the offset, so that a record is valid only where it was written.
    private static func header(length: Int, at offset: Int) -> [UInt8] {
        var covered: [UInt8] = []
        covered.append(number: offset, width: 8)
        covered.append(number: length, width: 4)
        var header: [UInt8] = [marker] + covered.suffix(4)
        header.append(number: Checksum.of(covered[...]), width: 4)
        return header
    }

    private static func trailer(of payload: [ArraySlice<UInt8>]) -> [UInt8] {
        var trailer: [UInt8] = []
        trailer.append(number: payload.reduce(0) { Checksum.of($1, after: $0) }, width: 4)
        return trailer + [marker]
    }

    /// The length of the payload, if a valid header starts at the offset.
    private static func length(in file: [UInt8], at offset: Int) -> Int? {
        var rest = file[(offset + 1)...]
        guard file[offset] == marker, let length = rest.takeNumber(width: 4),
            file[offset...].starts(with: header(length: length, at: offset))
        else { return nil }
        return length
    }

    /// Whether any sector that overlaps the range is all zeros, ignoring bytes before the start of the range.
    private static func hasUnwrittenSector(_ file: [UInt8], from start: Int, before end: Int) -> Bool {
        stride(from: start - start % sectorSize, to: end, by: sectorSize).contains { sector in
            file[max(start, sector)..<min(file.count, sector + sectorSize)].allSatisfy { $0 == 0 }
        }
    }
}
