import LiveSupport

/// The link to one other server: a channel that is reopened whenever it breaks, and its pending calls.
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
    /// The oldest pending call with a large request, such as a snapshot. `unsent` holds the waiting caller until the
    /// request is sent.
    private var large: (id: Int, method: String, arguments: [UInt8], unsent: Waiter?)?
    private var lastWarning: String = ""

    init(to peer: Int, settings: ServerSettings, loop: EventLoop) {
        self.peer = peer
        self.settings = settings
        self.loop = loop
        connect()
    }

    func send(_ method: String, _ arguments: [UInt8], id: Int, for waiter: Waiter) {
        guard waiter.isWaiting else { return }
        if arguments.count > Limits.largeMessage {
            // Many leaders repeat a request with each heartbeat. The first copy is enough, so the others are dropped.
            if let large, large.method == method, large.arguments == arguments { return fail(waiter) }
            if large == nil {
                // Hold the request until the link is up. If the call failed, every retry would encode it again.
                let isConnected = channel?.isReady == true
                large = (id, method, arguments, isConnected ? nil : waiter)
                guard isConnected else { return }
            }
        }
        if channel?.send(.request(id: id, method: method, arguments: arguments)) == true {
            calls[id] = waiter
        } else {
            fail(waiter)
        }
    }

    /// Discards a call whose caller has stopped waiting.
    func forget(_ id: Int) {
        calls[id] = nil
        if large?.id == id { large = nil }
    }

    private func sendWaitingRequest() {
        guard let (id, method, arguments, waiter) = large, let waiter else { return }
        large = nil
        send(method, arguments, id: id, for: waiter)
    }

    private func fail(_ waiter: Waiter?) {
        loop.after(Self.failureTime) { waiter?.finish(nil) }
    }

    private func connect() {
        guard let socket = try? Socket.connecting(to: settings.addresses[peer]) else { return reconnect() }
        let handshake = Handshake(settings, calling: peer)
        let connection = Connection(socket, on: loop)
        let channel = PeerChannel(connection, handshake: handshake)
        let deadline = loop.after(Self.connectTime) { connection.close() }
        channel.onReady = { _ in
            self.loop.timers.cancel(deadline)
            self.sendWaitingRequest()
        }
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
