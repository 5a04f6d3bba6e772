import Foundation

/// Reads another process's output line by line, as it arrives.
struct LineReader {
    private let file: FileHandle
    private var unread = Data()

    init(_ file: FileHandle) {
        self.file = file
    }

    /// Waits for the next line.
    /// - Returns: the line without its newline; nil at the end of the output.
    mutating func next() -> Data? {
        while true {
            if let end = unread.firstIndex(of: UInt8(ascii: "\n")) {
                defer { unread = unread[(end + 1)...] }
                return Data(unread[..<end])
            }
            let more = file.availableData
            guard !more.isEmpty else { return nil }
            unread = Data(unread) + more
        }
    }
}
