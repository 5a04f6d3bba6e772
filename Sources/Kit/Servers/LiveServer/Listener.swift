import Glibc
import LiveSupport

/// The server's one port. A peer's first byte is zero, the top of a frame's length; anything else is a Redis client.
final class Listener: EventSource {
    private let socket: Socket
    private let loop: EventLoop
    private let transport: Transport
    private let store: RedisStore
    private let budget: BufferBudget = BufferBudget(limit: Limits.clientBuffers)
    /// Connections that hold one of the slots for clients.
    private var clients: Int = 0
    /// Connections accepted while all client slots were taken, oldest first. They are refused unless they are peers.
    private var spares: [Connection] = []
    private var isPaused: Bool = false

    init(on address: Address, loop: EventLoop, transport: Transport, store: RedisStore) throws {
        socket = try Socket.listening(on: address)
        self.loop = loop
        self.transport = transport
        self.store = store
    }

    var interest: pollfd? { pollfd(fd: socket.descriptor, events: isPaused ? 0 : Int16(POLLIN), revents: 0) }

    func flush() {}

    func handle(events: Int32) {
        for _ in 0..<Limits.spareConnections {
            guard let accepted = socket.accept() else {
                return [EAGAIN, EINTR, ECONNABORTED].contains(errno) ? () : pause()
            }
            accepted.keepAlive()
            let connection = Connection(accepted, on: loop, budget: budget)
            if clients < Limits.clients { admit(connection) } else { admitSpare(connection) }
        }
    }

    /// Stops accepting briefly when descriptors or memory run out, or the pending connection would make the loop spin.
    private func pause() {
        isPaused = true
        loop.after(.milliseconds(100)) { self.isPaused = false }
    }

    private func admit(_ connection: Connection) {
        clients += 1
        var holdsSlot = true
        var deadline = store.needsPassword ? loop.after(Limits.handshakeTime, connection.close) : nil
        let release = { [self] in
            loop.timers.cancel(deadline)
            if holdsSlot { clients -= 1 }
            holdsSlot = false
        }
        connection.onClose = release
        connection.onInput = { [self] in
            if connection.input.bytes.first == 0 {
                deadline = deadline ?? loop.after(Limits.handshakeTime, connection.close)
                return transport.accept(connection, onReady: release)
            }
            let session = RedisSession(connection, store: store, onEnd: release) { self.loop.timers.cancel(deadline) }
            session.proceed()
        }
    }

    private func admitSpare(_ connection: Connection) {
        spares.removeAll { !$0.isOpen }
        if spares.count == Limits.spareConnections { refuse(spares.removeFirst()) }
        spares.append(connection)
        connection.onInput = { [self] in
            guard connection.input.bytes.first == 0 else { return refuse(connection) }
            transport.accept(connection) { [weak connection] in self.spares.removeAll { $0 === connection } }
        }
    }

    private func refuse(_ connection: Connection) {
        connection.send(RedisReply.error("ERR max number of clients reached (\(Limits.clients))").bytes(version: 2))
        connection.flush()
        connection.close()
    }
}
