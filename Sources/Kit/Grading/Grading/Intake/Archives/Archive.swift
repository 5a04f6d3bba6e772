import Foundation

/// Recognises archives. The name says that a file is one, and its first bytes say which kind, because students rename
/// files to satisfy upload forms.
package enum Archive {
    static let remedy: String = "submit the archive that `labs pack` makes."

    private static let suffixes: [String] = [
        ".tar.gz", ".tar.bz2", ".tar.xz", ".tar.zst", ".zip", ".zipx", ".tar", ".tgz", ".tbz", ".tbz2", ".txz", ".tzst",
        ".gz", ".bz2", ".xz", ".zst", ".7z", ".rar",
    ]
    private static let decompressors: [(start: [UInt8], program: String)] = [
        ([0x1f, 0x8b], "gzip"), (Array("BZh".utf8), "bzip2"), ([0xfd] + "7zXZ".utf8, "xz"),
        ([0x28, 0xb5, 0x2f, 0xfd], "zstd"),
    ]
    private static let unsupported: [(start: [UInt8], suffix: String)] = [
        ("7z".utf8 + [0xbc, 0xaf], ".7z"), (Array("Rar!".utf8), ".rar"),
    ]

    /// The name without its suffix; nil if it is not the name of an archive.
    package static func stem(of name: String) -> String? {
        suffixes.first(where: name.lowercased().hasSuffix).map { String(name.dropLast($0.count)) }
    }

    /// Adds an archive's files to a listing.
    /// - Throws: `Refusal`, or `Problem` if the program that decompresses it is missing.
    static func list(_ file: OpenFile, as path: [String], in listing: Listing) throws {
        guard file.size > 0 else { throw Refusal(file.shown, "is empty (0 bytes): submit it again.") }
        let start = try file.bytes(at: 0, count: min(file.size, 512))
        if let format = unsupported.first(where: { start.starts(with: $0.start) }) {
            throw Refusal(
                file.shown,
                "is a \(format.suffix) archive, which is not supported: unpack it, or submit a .zip or .tar.gz.")
        }
        if TarReader.isHeader(start) {
            try TarReader.list(file, decompressor: nil, as: path, in: listing)
        } else if start.starts(with: "PK".utf8) {
            try ZipReader(file: file).list(as: path, in: listing)
        } else if let decompressor = decompressors.first(where: { start.starts(with: $0.start) }) {
            try TarReader.list(file, decompressor: decompressor.program, as: path, in: listing)
        } else {
            throw Refusal(
                file.shown, "is not a Swift file, a zip archive or a tar archive: \(remedy)")
        }
    }
}
