import Foundation

extension Submission {
    /// The files as a zip archive.
    package var zipArchive: Data {
        ZipWriter.archive(of: Dictionary(uniqueKeysWithValues: files.map { ("Labs/\($0)", $1) }))
    }
}

package enum ZipWriter {
    /// An archive without compression. The same files always give the same bytes.
    /// - Parameter files: their contents, by their paths.
    package static func archive(of files: [String: Data]) -> Data {
        func bytes(_ number: Int, _ width: Int) -> [UInt8] {
            (0..<width).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
        }
        func record(_ fields: [UInt8]...) -> [UInt8] { Array(fields.joined()) }
        var body: [UInt8] = []
        var directory: [UInt8] = []
        for (path, data) in files.sorted(by: { $0.key < $1.key }) {
            let name = Array(path.utf8)
            // A name outside ASCII is marked as UTF-8. Info-ZIP honours that flag only in a Unix entry, which needs a
            // mode.
            let (flags, maker, mode) = path.allSatisfy(\.isASCII) ? (0, 10, 0) : (0x800, 0x314, 0o100644)
            // Version, flags, method, time, date (1 January 1980), checksum, both sizes, lengths of name and extra.
            let common = record(
                bytes(10, 2), bytes(flags, 6), bytes(0x21, 2), bytes(crc32(data), 4), bytes(data.count, 4),
                bytes(data.count, 4), bytes(name.count, 2), bytes(0, 2))
            directory += record(
                bytes(0x0201_4b50, 4), bytes(maker, 2), common, bytes(0, 8), bytes(mode, 2), bytes(body.count, 4), name)
            body += record(bytes(0x0403_4b50, 4), common, name, Array(data))
        }
        let end = record(
            bytes(0x0605_4b50, 4), bytes(0, 4), bytes(files.count, 2), bytes(files.count, 2),
            bytes(directory.count, 4), bytes(body.count, 4), bytes(0, 2))
        return Data(body + directory + end)
    }
}
