import LiveSupport

/// One Redis client's connection. Its commands run one after the other, so a pipeline keeps its order.
final class RedisSession {
    private let connection: Connection
    private let store: RedisStore
    private let onEnd: () -> Void
    private let onAuthentication: () -> Void
    private var isAuthenticated: Bool
    private var version: Int = 2
    private var isBusy: Bool = false
    private var isProceeding: Bool = false
    /// Clients send a transaction's commands without waiting for the answer to `MULTI`. None of them may run.
    private var isInRefusedTransaction: Bool = false

    /// - Parameter onEnd: called when the connection is closed and its last command is over.
    init(
        _ connection: Connection, store: RedisStore, onEnd: @escaping () -> Void,
        onAuthentication: @escaping () -> Void
    ) {
        (self.connection, self.store, self.onEnd, self.onAuthentication) = (connection, store, onEnd, onAuthentication)
        isAuthenticated = !store.needsPassword
        // The connection keeps this session alive until it closes.
        connection.onInput = { self.proceed() }
        connection.onClose = { if !self.isBusy { onEnd() } }
    }

    /// Runs the commands that have arrived, until one has to wait.
    func proceed() {
        isProceeding = true
        defer { isProceeding = false }
        do throws(ProtocolError) {
            while !isBusy, connection.isOpen {
                connection.inputLimit = isAuthenticated ? Limits.commandSize : Limits.unauthenticatedSize
                guard let words = try RedisParser.take(from: &connection.input, limit: connection.inputLimit) else {
                    return connection.hasEnded ? connection.finish() : ()
                }
                guard !connection.isCongested else { return connection.close() }
                if let name = words.first { run(name, Array(words.dropFirst())) }
            }
        } catch {
            send(.error("ERR Protocol error: \(error.reason)"))
            connection.finishAfterDraining()
        }
    }

    private func send(_ reply: RedisReply) { connection.send(reply.bytes(version: version)) }

    private func run(_ nameBytes: [UInt8], _ arguments: [[UInt8]]) {
        let name = Self.keyword(nameBytes)
        switch name {
        case "QUIT":
            send(.ok)
            connection.finish()
        case "AUTH": send(authenticate(arguments) ?? .ok)
        case "HELLO": send(hello(arguments))
        case _ where !isAuthenticated: send(Self.noAuthentication)
        case _ where isInRefusedTransaction || name == "MULTI":
            isInRefusedTransaction = name != "EXEC" && name != "DISCARD"
            send(.error("ERR transactions are not supported; nothing between MULTI and EXEC is executed"))
        default:
            isBusy = true
            store.execute(name, arguments) { [self] reply in
                isBusy = false
                send(reply)
                if connection.socket == nil { onEnd() } else if !isProceeding { proceed() }
            }
        }
    }

    private static var noAuthentication: RedisReply { .error("NOAUTH Authentication required.") }

    private static func keyword(_ bytes: [UInt8]) -> String {
        String(decoding: bytes.prefix(40).map { (0x61...0x7A).contains($0) ? $0 - 0x20 : $0 }, as: UTF8.self)
    }

    /// `AUTH [default] PASSWORD`.
    /// - Returns: the error, if any.
    private func authenticate(_ arguments: [[UInt8]]) -> RedisReply? {
        guard let password = arguments.last, arguments.count <= 2 else { return .error("ERR usage: AUTH password") }
        guard store.needsPassword else { return .error("ERR AUTH called without any password configured") }
        guard store.accepts(password), arguments.count == 1 || arguments[0].elementsEqual("default".utf8) else {
            return .error("WRONGPASS invalid username-password pair")
        }
        isAuthenticated = true
        onAuthentication()
        return nil
    }

    /// `HELLO [VERSION [AUTH default PASSWORD]]`.
    private func hello(_ arguments: [[UInt8]]) -> RedisReply {
        let asked = arguments.first.map { Int(Self.keyword($0)) } ?? version
        guard let asked, asked == 2 || asked == 3 else { return .error("NOPROTO unsupported protocol version") }
        if arguments.count > 1 {
            guard arguments.count == 4, Self.keyword(arguments[1]) == "AUTH" else {
                return .error("ERR usage: HELLO [version [AUTH default password]]")
            }
            if let error = authenticate(Array(arguments[2...])) { return error }
        }
        guard isAuthenticated else { return Self.noAuthentication }
        version = asked
        return .map(["server": .text("quorum"), "proto": .integer(version), "mode": .text("standalone")])
    }
}
