import LiveSupport

/// The way to one other server: a channel that is reopened whenever it breaks, and the calls that wait on it.
final class PeerLink {
    private static let connectTime: Duration = .seconds(2)
    /// Well below any election time-out, so that a restarted server is reached before it starts an election.
    private static let retryInterval: Duration = .milliseconds(50)
    /// A call to an unreachable server takes this long to fail, so that code that retries at once does not spin.
    static let failureTime: Duration = .milliseconds(20)

    private let peer: Int
    private let settings: ServerSettings
    private let loop: EventLoop
    private(set) var channel: PeerChannel?
    private var calls: [Int: Waiter] = [:]
    private var lastWarning: String = ""

    init(to peer: Int, settings: ServerSettings, loop: EventLoop) {
        (self.peer, self.settings, self.loop) = (peer, settings, loop)
        connect()
    }

    func send(_ method: String, _ arguments: [UInt8], id: Int, for waiter: Waiter) {
        guard waiter.isWaiting else { return }
        if channel?.send(.request(id: id, method: method, arguments: arguments)) == true {
            calls[id] = waiter
        } else {
            fail(waiter)
        }
    }

    /// The caller no longer waits.
    func forget(_ id: Int) { calls[id] = nil }

    private func fail(_ waiter: Waiter?) {
        loop.after(Self.failureTime) { waiter?.finish(nil) }
    }

    private func connect() {
        guard let socket = try? Socket.connecting(to: settings.addresses[peer]) else { return reconnect() }
        let handshake = Handshake(settings, calling: peer)
        let connection = Connection(socket, on: loop)
        let channel = PeerChannel(connection, handshake: handshake)
        let deadline = loop.after(Self.connectTime) { connection.close() }
        channel.onReady = { _ in self.loop.timers.cancel(deadline) }
        channel.onFailure = warn
        channel.onFrame = receive
        connection.onClose = {
            self.loop.timers.cancel(deadline)
            self.reconnect()
        }
        connection.send(Frame.handshake(handshake.hello).bytes)
        self.channel = channel
    }

    private func reconnect() {
        channel = nil
        calls.values.forEach(fail)
        calls = [:]
        loop.after(Self.retryInterval, connect)
    }

    private func receive(_ frame: Frame) throws(ProtocolError) {
        guard case .reply(let id, let result) = frame else {
            throw ProtocolError("a request arrived where a reply was expected")
        }
        if let result { calls[id]?.finish(result) } else { fail(calls[id]) }
    }

    private func warn(_ reason: String) {
        guard reason != lastWarning else { return }
        lastWarning = reason
        Console.warn("S\(settings.id) cannot talk to S\(peer) at \(settings.addresses[peer]): \(reason).")
    }
}
