import LiveSupport

/// Carries the calls of one process: to other servers over TCP, and to its own server directly.
///
/// The server's requests and all replies wait for the disk. Clerks therefore learn only what is durable, and their
/// requests and their answers to clients need not wait.
final class Transport: @unchecked Sendable {
    // @unchecked: used on the event loop's thread only.

    /// Holds the reason why the current task's request was rejected.
    private final class Rejection: @unchecked Sendable {
        var reason: String?
    }

    @TaskLocal private static var rejection: Rejection?

    let handlers: Handlers = Handlers()
    let grace: LeaderGrace
    /// The number of requests received from other servers. Clerks' requests are not counted.
    var serverRequests: Int = 0
    /// An extra delay for replies to other servers.
    var extraReplyDelay: Duration = .zero
    private let settings: ServerSettings
    private let loop: EventLoop
    private let disk: GroupCommit
    /// The link to each server, by ID; nil for this server.
    private let links: [PeerLink?]
    private var incoming: [Int: Connection] = [:]
    private var callCount: Int = 0
    private var lastWarning: UInt64?

    init(settings: ServerSettings, loop: EventLoop, disk: GroupCommit) {
        self.settings = settings
        self.loop = loop
        self.disk = disk
        grace = LeaderGrace(loop: loop, disk: disk)
        links = settings.addresses.indices.map {
            $0 == settings.id ? nil : PeerLink(to: $0, settings: settings, loop: loop)
        }
    }

    func call(
        _ type: Any.Type, at address: Int, arguments: [UInt8], timeout: Duration?, isFromClerk: Bool,
        isolation: isolated (any Actor)?
    ) async -> [UInt8]? {
        callCount += 1
        // The callee recognizes a server's call by its even ID.
        let id = 2 * callCount + (isFromClerk ? 1 : 0)
        let link = links[address]
        let method = handlers.name(of: type)
        let waiter = Waiter(on: loop)
        // A clerk represents a remote client, so it has the same delay to the local server as to the others.
        let delay = link != nil || isFromClerk ? settings.delay : .zero
        let deliver = { [self] in
            if let link { return link.send(method, arguments, id: id, for: waiter) }
            answer(method, arguments, from: nil, delay: delay) { [self] result in
                // As over TCP, a failure takes a moment, so that an immediate retry does not spin.
                after(result == nil ? PeerLink.failureTime : .zero) { waiter.finish(result) }
            }
        }
        let result = await waiter.wait(until: uptime(after: timeout ?? Limits.callTime), isolation: isolation) {
            if isFromClerk { after(delay, deliver) } else { disk.whenDurable { self.after(delay, deliver) } }
        }
        link?.forget(id)
        return result
    }

    /// Takes over a connection that another server has opened.
    /// - Parameter onReady: called once the other side has proved to be a peer.
    func accept(_ connection: Connection, onReady: @escaping () -> Void) {
        let channel = PeerChannel(connection, handshake: Handshake(settings))
        channel.onReady = { [self, unowned connection] peer in
            // A peer that reconnects has abandoned its old connection, even if this server was never notified.
            incoming.updateValue(connection, forKey: peer)?.close()
            onReady()
        }
        channel.onPartialFrame = { [grace, weak connection] in grace.leader = connection }
        channel.onFrame = { [self, weak channel] frame throws(ProtocolError) in
            guard case .request(let id, let method, let arguments) = frame else {
                throw ProtocolError("a reply arrived where a request was expected")
            }
            var delay: Duration = settings.delay
            if id.isMultiple(of: 2) {
                grace.noteRequest(on: channel?.connection)
                serverRequests += 1
                delay += extraReplyDelay
            }
            answer(method, arguments, from: channel?.connection, delay: delay) { [weak channel] in
                channel?.send(.reply(id: id, result: $0))
            }
        }
        channel.receive()
    }

    /// Closes the connection that carried a message that `LabKit` could not decode.
    /// - Parameter callee: the server that sent it, if it was a reply.
    func rejectMessage(from callee: Int?, because reason: String) {
        if let callee {
            close(links[callee]?.channel?.connection, because: reason)
        } else {
            Self.rejection?.reason = reason
        }
    }

    private func close(_ connection: Connection?, because reason: String) {
        connection?.close()
        if let lastWarning, uptime() < lastWarning + 1_000_000_000 { return }
        lastWarning = uptime()
        Console.warn(reason)
    }

    private func answer(
        _ method: String, _ arguments: [UInt8], from connection: Connection?, delay: Duration,
        reply: @escaping ([UInt8]?) -> Void
    ) {
        nonisolated(unsafe) let (connection, reply) = (connection, reply)
        loop.executor.start { [self] _ in
            let handler = handlers[method]
            let rejection = Rejection()
            let result = await Self.$rejection.withValue(rejection) { await handler?(arguments) }
            if let reason = rejection.reason { close(connection, because: reason) }
            disk.whenDurable { self.after(delay) { reply(result) } }
        }
    }

    private func after(_ delay: Duration, _ action: @escaping () -> Void) {
        if delay == .zero { action() } else { loop.after(delay, action) }
    }
}
