import Foundation

/// One end of the socket between the graders' process (the *host*) and a server's process (a *guest*). A frame is a
/// length of four bytes, a tag of one byte and the values.
package final class FramePipe {
    package struct Frame {
        /// The raw value of a `HostMessage` or a `GuestMessage`.
        package let tag: UInt8
        package var values: ByteReader
    }

    /// Bounds the memory that a guest can make its host allocate.
    private static let maximumLength = 1 << 28

    private let descriptor: Int32
    private var output: [UInt8] = []
    private var input: [UInt8]
    /// The part of `input` that has been received but not yet consumed.
    private var arrived = 0..<0

    /// Takes ownership of the socket.
    package init(_ descriptor: Int32) {
        self.descriptor = descriptor
        input = Array(repeating: 0, count: 1 << 12)
    }

    deinit { close(descriptor) }

    /// Buffers a frame until `send()`.
    package func add(_ tag: UInt8, _ put: (inout [UInt8]) -> Void = { _ in }) {
        let start = output.count
        for _ in 0..<4 { output.append(0) }
        output.append(tag)
        put(&output)
        let length = output.count - start - 4
        for index in 0..<4 { output[start + index] = UInt8(truncatingIfNeeded: length >> (8 * index)) }
    }

    /// - Returns: false if the other end is closed.
    @discardableResult
    package func send() -> Bool {
        defer { output.removeAll(keepingCapacity: true) }
        return output.withUnsafeBytes { bytes in
            var sent = 0
            while sent < bytes.count {
                let count = Foundation.send(
                    descriptor, bytes.baseAddress! + sent, bytes.count - sent, Int32(MSG_NOSIGNAL))
                if count > 0 { sent += count } else if count == 0 || errno != EINTR { return false }
            }
            return true
        }
    }

    /// - Parameter keepsWaiting: is called whenever a read times out or is interrupted.
    /// - Returns: nil if the other end is closed, the length is invalid, or `keepsWaiting` returns false.
    package func next(whileWaiting keepsWaiting: () -> Bool = { true }) -> Frame? {
        while true {
            if arrived.count >= 4 {
                let length = (0..<4).reduce(0) { $0 | Int(input[arrived.lowerBound + $1]) << (8 * $1) }
                guard length > 0, length <= Self.maximumLength else { return nil }
                if arrived.count >= 4 + length { return take(length) }
                makeRoom(for: 4 + length)
            } else {
                makeRoom(for: 4)
            }
            guard receive(whileWaiting: keepsWaiting) else { return nil }
        }
    }

    private func take(_ length: Int) -> Frame {
        let start = arrived.lowerBound + 4
        arrived = start + length..<arrived.upperBound
        return Frame(tag: input[start], values: ByteReader(Array(input[start + 1..<start + length])))
    }

    /// Compacts and grows the buffer, so that a frame of this length fits.
    private func makeRoom(for length: Int) {
        guard arrived.lowerBound + length > input.count || arrived.isEmpty else { return }
        input.replaceSubrange(0..<arrived.count, with: Array(input[arrived]))
        arrived = 0..<arrived.count
        if length > input.count { input += Array(repeating: 0, count: length - input.count) }
    }

    private func receive(whileWaiting keepsWaiting: () -> Bool) -> Bool {
        while true {
            let count = input.withUnsafeMutableBytes { bytes in
                read(descriptor, bytes.baseAddress! + arrived.upperBound, bytes.count - arrived.upperBound)
            }
            if count > 0 {
                arrived = arrived.lowerBound..<arrived.upperBound + count
                return true
            }
            guard count < 0, errno == EINTR || errno == EAGAIN, keepsWaiting() else { return false }
        }
    }
}
