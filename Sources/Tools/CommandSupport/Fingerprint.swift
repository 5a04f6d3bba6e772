import Foundation

/// Two inputs with one fingerprint are the same input (FNV-1a, 64 bits: against accidents, not against malice).
package struct Fingerprint: CustomStringConvertible {
    private var hash: UInt64 = 0xcbf2_9ce4_8422_2325

    package init() {}

    package var description: String { String(hash, radix: 16) }

    package mutating func add(_ data: Data) {
        // The length first, so that it counts where one piece ends and the next begins.
        add(bytes: withUnsafeBytes(of: UInt64(data.count).littleEndian) { Array($0) })
        add(bytes: Array(data))
    }

    /// The visible files of a folder, with their names.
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
