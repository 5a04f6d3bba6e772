import Glibc
import LiveSupport

/// A client's TCP connection. Unlike a server's, it blocks while it waits.
package final class ClientConnection {
    private let socket: Socket
    private let address: Address
    package var input: ByteQueue = ByteQueue()
    package var output: OutputQueue = OutputQueue()

    /// - Throws: if no connection is made, so that nothing can have been sent.
    package init(to address: Address, timeout: Duration) throws {
        socket = try Socket.connecting(to: address)
        self.address = address
        var descriptor = pollfd(fd: socket.descriptor, events: Int16(POLLOUT), revents: 0)
        guard poll(&descriptor, 1, Int32(timeout / .milliseconds(1))) == 1, descriptor.revents == POLLOUT else {
            throw LiveError("cannot connect to \(address). Check that the server is running.")
        }
    }

    /// Sends the output, and waits until more input has arrived.
    package func exchange(until deadline: UInt64) throws {
        _ = try Self.exchange(on: [self], until: deadline)
    }

    /// Sends the output of several connections, and waits until any of them has more input.
    /// - Returns: the indexes of those that have more input.
    static func exchange(on connections: [ClientConnection], until deadline: UInt64) throws -> [Int] {
        while true {
            var descriptors = try connections.map { try $0.write() }
            let now = uptime()
            guard now < deadline else { throw LiveError("\(connections[0].address) did not reply in time.") }
            poll(&descriptors, nfds_t(descriptors.count), Int32(clamping: (deadline - now) / 1_000_000 + 1))
            let ready = descriptors.indices.filter { Int32(descriptors[$0].revents) & ~POLLOUT != 0 }
            for index in ready { try connections[index].read() }
            if !ready.isEmpty { return ready }
        }
    }

    /// - Returns: the events to poll for next.
    private func write() throws -> pollfd {
        guard output.write(to: socket) else { throw closed }
        return pollfd(fd: socket.descriptor, events: Int16(POLLIN | (output.isEmpty ? 0 : POLLOUT)), revents: 0)
    }

    private func read() throws {
        let count = input.count
        if socket.read(into: &input) != .open, input.count == count { throw closed }
    }

    private var closed: LiveError { LiveError("\(address) closed the connection.") }
}
