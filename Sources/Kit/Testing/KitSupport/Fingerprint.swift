import Foundation

/// A 64-bit FNV-1a hash that detects changed inputs. It is not cryptographic.
package struct Fingerprint: CustomStringConvertible {
    private var hash: UInt64 = 0xcbf2_9ce4_8422_2325

    package init() {}

    package var description: String { String(hash, radix: 16) }

    package mutating func add(_ data: Data) {
        // Hash the length first, so that the boundaries between pieces affect the result.
        add(bytes: withUnsafeBytes(of: UInt64(data.count).littleEndian) { Array($0) })
        add(bytes: Array(data))
    }

    /// Adds the names and contents of a folder's visible files.
    package mutating func add(folder: String) throws {
        for name in try Self.paths(in: folder) {
            add(Data(name.utf8))
            // A subfolder has no contents to read, so only its name counts.
            if let data = FileManager.default.contents(atPath: folder + "/" + name) { add(data) }
        }
    }

    /// The paths below a folder, in order. Hidden ones, such as Finder's `.DS_Store`, are never compiled.
    package static func paths(in folder: String) throws -> [String] {
        try FileManager.default.subpathsOfDirectory(atPath: folder).filter { !"/\($0)".contains("/.") }.sorted()
    }

    private mutating func add(bytes: [UInt8]) {
        for byte in bytes { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
    }
}
