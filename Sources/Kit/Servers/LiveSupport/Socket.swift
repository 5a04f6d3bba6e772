import Glibc

/// A non-blocking TCP socket. It is closed when the last reference goes away.
package final class Socket {
    package let descriptor: Int32

    private init(descriptor: Int32) {
        self.descriptor = descriptor
        _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
        _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
        set(TCP_NODELAY, to: 1)
    }

    private convenience init(for address: Address) throws {
        let descriptor = socket(address.host.contains(":") ? AF_INET6 : AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        guard descriptor >= 0 else { throw LiveError.system("open a socket for \(address)") }
        self.init(descriptor: descriptor)
    }

    deinit { close(descriptor) }

    /// Binds an address without listening. That keeps the port from being handed out while its server is down, and
    /// still lets that server bind it too.
    package static func reserving(_ address: Address) throws -> Socket {
        let socket = try Socket(for: address)
        socket.set(SO_REUSEADDR, to: 1, level: SOL_SOCKET)
        try address.withSocketAddress {
            guard bind(socket.descriptor, $0, $1) == 0 else { throw cannotListen(on: address) }
        }
        return socket
    }

    package static func listening(on address: Address) throws -> Socket {
        let socket = try reserving(address)
        guard listen(socket.descriptor, 1024) == 0 else { throw cannotListen(on: address) }
        return socket
    }

    private static func cannotListen(on address: Address) -> LiveError {
        .system("listen on \(address)", remedy: "Choose a free port of this machine with --port or --peers.")
    }

    /// Starts to connect. If that fails later, the first read or write fails.
    package static func connecting(to address: Address) throws -> Socket {
        let socket = try Socket(for: address)
        try address.withSocketAddress {
            guard connect(socket.descriptor, $0, $1) == 0 || errno == EINPROGRESS else {
                throw LiveError.system("connect to \(address)")
            }
        }
        return socket
    }

    /// - Returns: nil if no connection is waiting, or it cannot be accepted; `errno` says which.
    package func accept() -> Socket? {
        let accepted = Glibc.accept(descriptor, nil, nil)
        return accepted < 0 ? nil : Socket(descriptor: accepted)
    }

    package var localAddress: Address {
        var storage = sockaddr_storage()
        var length = socklen_t(MemoryLayout<sockaddr_storage>.size)
        return withUnsafeMutablePointer(to: &storage) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
                getsockname(descriptor, address, &length)
                return Address(address, length: length)
            }
        }
    }

    /// Breaks the connection if sent data stays unacknowledged for this long. TCP alone would retry for minutes.
    package func giveUp(after duration: Duration) {
        set(TCP_USER_TIMEOUT, to: Int32(duration / .milliseconds(1)))
    }

    /// Probes an idle connection, so that one whose other end has vanished is closed in the end.
    package func keepAlive() {
        set(SO_KEEPALIVE, to: 1, level: SOL_SOCKET)
        set(TCP_KEEPIDLE, to: 60)
    }

    private func set(_ option: Int32, to value: Int32, level: Int32 = Int32(IPPROTO_TCP)) {
        var value = value
        setsockopt(descriptor, level, option, &value, socklen_t(MemoryLayout<Int32>.size))
    }

    /// The result of a read.
    package enum Reading { case open, ended, failed }

    /// Appends what has arrived, up to a number of pieces of 64 KiB.
    package func read(into queue: inout ByteQueue, pieces: Int = 16) -> Reading {
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 1 << 16) { buffer in
            for _ in 0..<pieces {
                let count = recv(descriptor, buffer.baseAddress, buffer.count, 0)
                if count == 0 { return .ended }
                if count < 0 { return errno == EAGAIN || errno == EINTR ? .open : .failed }
                queue.append(UnsafeBufferPointer(rebasing: buffer[..<count]))
                if count < buffer.count { break }
            }
            return .open
        }
    }

    /// Sends as much as the kernel takes.
    /// - Returns: the number of bytes sent; nil if the connection is broken.
    package func write(_ bytes: ArraySlice<UInt8>) -> Int? {
        let count = bytes.withUnsafeBytes { send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL)) }
        return count >= 0 ? count : errno == EAGAIN || errno == EINTR ? 0 : nil
    }

    /// Sends the end of the stream. Reading goes on.
    package func endOutput() { shutdown(descriptor, Int32(SHUT_WR)) }
}
