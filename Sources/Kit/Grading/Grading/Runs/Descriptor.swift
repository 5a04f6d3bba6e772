import Foundation

/// Owns a file descriptor, and closes it when it is released.
final class Descriptor: Sendable {
    let number: Int32

    init(_ number: Int32) { self.number = number }

    deinit { close(number) }

    static func pipe() throws -> (read: Descriptor, write: Descriptor) {
        var ends: [Int32] = [0, 0]
        guard Foundation.pipe(&ends) == 0 else {
            throw Problem("a pipe could not be created: too many files are open.")
        }
        return (Descriptor(ends[0]), Descriptor(ends[1]))
    }

    static func devNull() throws -> Descriptor {
        let number = open("/dev/null", O_RDWR)
        guard number >= 0 else { throw Problem("/dev/null can't be opened.") }
        return Descriptor(number)
    }

    func makeNonBlocking() { _ = fcntl(number, F_SETFL, fcntl(number, F_GETFL) | O_NONBLOCK) }

    /// Reads a non-blocking descriptor until it is empty, or until at least `limit` bytes have been read.
    func available(atMost limit: Int) -> [UInt8] {
        var result: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 65_536)
        while result.count < limit {
            let count = read(number, &buffer, buffer.count)
            guard count > 0 else { break }
            result += buffer[..<count]
        }
        return result
    }
}
