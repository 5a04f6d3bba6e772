import Wire

/// A block of bytes that is encoded lazily, on the first read.
///
/// A Raft server saves its whole log for every entry, and most saves are never read. A `Sendable` value does not change
/// after it is saved, so encoding it later gives the same bytes. Keeping the value is much cheaper than encoding a
/// thousand entries.
package final class Block: @unchecked Sendable {
    // @unchecked: only one thread reads a block, either the simulation's or that of the platform's disk.

    private var encode: (() throws -> [UInt8])?
    private var encoded: [UInt8] = []

    /// Creates a block from bytes that need no encoding.
    package init(bytes: [UInt8]) {
        encoded = bytes
    }

    /// Creates a block that encodes a value when its bytes are first read.
    /// - Parameter life: the incarnation of the server that saves the value.
    package init(encoding value: some Encodable & Sendable, of life: Int) {
        encode = { try WireEncoder().encode(saved: value, of: life) }
    }

    /// Creates a block whose bytes are made when they are first read.
    package init(making bytes: @escaping () -> [UInt8]) { encode = bytes }

    /// The bytes; empty if the value can't be encoded.
    /// - Parameter report: receives the error each time that encoding fails.
    package func bytes(_ report: (any Error) -> Void) -> [UInt8] {
        if let encode {
            do {
                encoded = try encode()
                self.encode = nil
            } catch {
                report(error)
            }
        }
        return encoded
    }
}
