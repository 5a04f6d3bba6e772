import Foundation

extension UserText {
    /// Converts a file that only kits before 2.0 read: Windows-1252, or UTF-16 without a byte order mark.
    /// - Returns: nil if the file needs no conversion, or has neither encoding.
    package static func migrated(_ data: Data) -> String? {
        guard (try? text(of: data)) == nil else { return nil }
        if data.contains(0) {
            // Most characters are ASCII, whose high byte is zero.
            let zeros: [Int] = data.indices.filter { data[$0] == 0 }
            guard zeros.count > data.count / 4 else { return nil }
            let isBigEndian: Bool = 2 * zeros.count { $0.isMultiple(of: 2) } > zeros.count
            return String(data: data, encoding: isBigEndian ? .utf16BigEndian : .utf16LittleEndian)
        }
        // An editor may have added a line in one encoding to a file in the other.
        let lines: [String?] = data.split(separator: 0x0a, omittingEmptySubsequences: false).map {
            String(data: $0, encoding: .utf8) ?? String(data: $0, encoding: .windowsCP1252)
        }
        return lines.contains(nil) ? nil : lines.compactMap(\.self).joined(separator: "\n")
    }
}
