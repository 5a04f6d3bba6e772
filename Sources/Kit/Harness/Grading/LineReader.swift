import Foundation

/// The lines that another process writes, as they come.
struct LineReader {
    private let file: FileHandle
    private var unread = Data()

    init(_ file: FileHandle) {
        self.file = file
    }

    /// Waits for the next line.
    /// - Returns: the line without its end; nil if there will be none.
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
