import CommandSupport
import Foundation

/// An HTTP server on 127.0.0.1. It runs on one thread and never waits for a client, so a slow one delays no other.
final class LoopbackServer {
    private struct Connection {
        let descriptor: Int32
        var deadline: ContinuousClock.Instant = .now + LoopbackServer.timeLimit
        var input: Data = Data()
        /// The unsent part of the response; nil until the request is complete.
        var output: Data?
    }

    /// The time that a client has to send its request, and then to read the response.
    private static let timeLimit: Duration = .seconds(5)
    private static let connectionLimit: Int = 64

    let port: Int
    private let listener: Int32
    private var connections: [Connection] = []

    /// - Parameter port: 0 for any free port.
    init(port: Int) throws {
        #if canImport(Glibc)
            let listener = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        #else
            let listener = socket(AF_INET, SOCK_STREAM, 0)
        #endif
        var address = sockaddr_in()
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        var yes = Int32(1)
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(port).bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, socklen_t(MemoryLayout<Int32>.size))
        let isListening = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(listener, $0, length) == 0 && listen(listener, 64) == 0 && getsockname(listener, $0, &length) == 0
            }
        }
        guard isListening else {
            let reason = String(cString: strerror(errno))
            throw CommandError("port \(port) cannot be used: \(reason). Name another with --port.", status: 2)
        }
        self.listener = listener
        self.port = Int(UInt16(bigEndian: address.sin_port))
        Self.configure(listener)
        signal(SIGPIPE, SIG_IGN)
    }

    private static func configure(_ descriptor: Int32) {
        _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
        _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
    }

    /// Waits at most a fifth of a second for clients, and serves those that are ready.
    func serve(_ answer: (Request) throws(Response) -> Response) {
        var events = connections.map {
            pollfd(fd: $0.descriptor, events: Int16($0.output?.isEmpty == false ? POLLOUT : POLLIN), revents: 0)
        }
        events.append(pollfd(fd: listener, events: Int16(POLLIN), revents: 0))
        poll(&events, nfds_t(events.count), 200)
        connections = connections.compactMap { connection in
            var connection = connection
            if advance(&connection, answer), .now < connection.deadline { return connection }
            close(connection.descriptor)
            return nil
        }
        let accepted = accept(listener, nil, nil)
        guard accepted >= 0 else { return }
        Self.configure(accepted)
        // The oldest connection is closed, so that idle connections cannot lock the page out.
        if connections.count == Self.connectionLimit { close(connections.removeFirst().descriptor) }
        connections.append(Connection(descriptor: accepted))
    }

    /// Reads or writes as much as possible without waiting.
    /// - Returns: whether the connection is still open.
    private func advance(_ connection: inout Connection, _ answer: (Request) throws(Response) -> Response) -> Bool {
        if let output = connection.output, !output.isEmpty {
            let count = output.withUnsafeBytes { write(connection.descriptor, $0.baseAddress, $0.count) }
            guard count >= 0 else { return errno == EAGAIN || errno == EINTR }
            connection.output = output.dropFirst(count)
            // The client closes first. Closing with unread input would reset the connection and lose the response.
            if count == output.count { shutdown(connection.descriptor, Int32(SHUT_WR)) }
            return true
        }
        var buffer = [UInt8](repeating: 0, count: 16_384)
        let count = read(connection.descriptor, &buffer, buffer.count)
        guard count > 0 else { return count < 0 && (errno == EAGAIN || errno == EINTR) }
        guard connection.output == nil else { return true }
        connection.input += buffer[..<count]
        var method: String?
        do {
            guard let request = try Request(parsing: connection.input) else { return true }
            method = request.method
            connection.output = try answer(request).bytes(answering: method)
        } catch {
            connection.output = error.bytes(answering: method)
        }
        connection.deadline = .now + Self.timeLimit
        return true
    }
}
