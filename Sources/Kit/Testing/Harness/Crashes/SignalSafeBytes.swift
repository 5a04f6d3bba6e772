import Foundation

/// Bytes that a signal handler may read, because reading them neither allocates nor counts references.
struct SignalSafeBytes {
    private var buffer = UnsafeMutableBufferPointer<UInt8>(start: nil, count: 0)
    private var count = 0

    /// No handler may read the bytes during this call.
    mutating func replace(with bytes: some Collection<UInt8>) {
        count = bytes.count
        if count > buffer.count {
            buffer.deallocate()
            buffer = .allocate(capacity: count)
        }
        // An empty buffer has no address.
        if count > 0 { _ = buffer.update(fromContentsOf: bytes) }
    }

    /// The bytes as a C string; nil if there are none.
    var start: UnsafePointer<CChar>? {
        guard count > 0, let address = buffer.baseAddress else { return nil }
        return UnsafeRawPointer(address).assumingMemoryBound(to: CChar.self)
    }

    /// Ignores errors, which a signal handler cannot report.
    func write(to descriptor: Int32) {
        _ = Foundation.write(descriptor, buffer.baseAddress, count)
    }
}
