/// Bytes that wait to be sent. Small messages are joined, to save system calls, and large ones are not copied.
package struct OutputQueue {
    private static let joinedSize: Int = 64 << 10

    private var pieces: [[UInt8]] = []
    /// How much of the first piece has been sent.
    private var sent: Int = 0
    /// The bytes of all pieces.
    package private(set) var size: Int = 0

    package init() {}

    package var unsent: Int { size - sent }
    package var isEmpty: Bool { pieces.isEmpty }

    package mutating func append(_ bytes: [UInt8]) {
        size += bytes.count
        if let last = pieces.indices.last, pieces[last].count + bytes.count <= Self.joinedSize {
            pieces[last] += bytes
        } else if !bytes.isEmpty {
            pieces.append(bytes)
        }
    }

    /// Sends as much as the kernel takes.
    /// - Returns: false if the connection is broken.
    package mutating func write(to socket: Socket) -> Bool {
        while let piece = pieces.first {
            guard let count = socket.write(piece[sent...]) else { return false }
            sent += count
            guard sent == piece.count else { break }
            size = size - piece.count
            sent = 0
            pieces.removeFirst()
        }
        return true
    }
}
