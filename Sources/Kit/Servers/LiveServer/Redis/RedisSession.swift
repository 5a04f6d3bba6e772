import LiveSupport

/// One Redis client's connection. Its commands run one after the other, so a pipeline keeps its order.
final class RedisSession {
    private let connection: Connection
    private let store: RedisStore
    private let onEnd: () -> Void
    private let onAuthentication: () -> Void
    private let id: Int
    private var clientName: [UInt8] = []
    private var isAuthenticated: Bool
    private var version: Int = 2
    private var isBusy: Bool = false
    private var isProceeding: Bool = false
    /// Whether `MULTI` was refused. Clients pipeline a transaction's commands, so those must be refused too.
    private var isInRefusedTransaction: Bool = false

    /// - Parameter onEnd: called when the connection is closed and its last command is over.
    init(
        _ connection: Connection, store: RedisStore, onEnd: @escaping () -> Void,
        onAuthentication: @escaping () -> Void
    ) {
        self.connection = connection
        self.store = store
        self.onEnd = onEnd
        self.onAuthentication = onAuthentication
        id = store.newClientID()
        isAuthenticated = !store.needsPassword
        // The connection keeps this session alive until it closes.
        connection.onInput = { self.proceed() }
        connection.onClose = { if !self.isBusy { onEnd() } }
    }

    /// Runs the commands that have arrived, until one has to wait.
    func proceed() {
        isProceeding = true
        defer {
            isProceeding = false
            // While a command runs, the rest of a pipeline waits in the kernel.
            if isBusy { connection.inputLimit = Limits.unauthenticatedSize }
        }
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
        case "POST", "HOST:":
            // Reject HTTP, because a malicious web page could make a browser post commands to a loopback port.
            send(.error("ERR Protocol error: this is not an HTTP server"))
            connection.finishAfterDraining()
        case "QUIT":
            send(.ok)
            connection.finish()
        case "AUTH": send(authenticate(arguments) ?? .ok)
        case "HELLO": send(hello(arguments))
        case _ where !isAuthenticated: send(Self.noAuthentication)
        case _ where isInRefusedTransaction || name == "MULTI":
            isInRefusedTransaction = name != "EXEC" && name != "DISCARD"
            send(.error("ERR transactions are not supported; nothing between MULTI and EXEC is executed"))
        case "CLIENT": send(client(arguments))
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
        guard store.needsPassword || arguments.count == 2 else {
            return .error("ERR AUTH called without any password configured")
        }
        let isDefaultUser = arguments.count == 1 || arguments[0].elementsEqual("default".utf8)
        guard isDefaultUser, !store.needsPassword || store.accepts(password) else {
            return .error("WRONGPASS invalid username-password pair")
        }
        isAuthenticated = true
        onAuthentication()
        return nil
    }

    /// `HELLO [VERSION [AUTH default PASSWORD] [SETNAME NAME]]`.
    private func hello(_ arguments: [[UInt8]]) -> RedisReply {
        let asked = arguments.first.map { Int(Self.keyword($0)) } ?? version
        guard let asked, asked == 2 || asked == 3 else { return .error("NOPROTO unsupported protocol version") }
        var options = arguments.dropFirst()
        var credentials: [[UInt8]]? = nil
        var name: [UInt8]? = nil
        while let option = options.popFirst() {
            switch (Self.keyword(option), options.count) {
            case ("AUTH", 2...): credentials = [options.removeFirst(), options.removeFirst()]
            case ("SETNAME", 1...): name = options.removeFirst()
            default: return .error("ERR usage: HELLO [version [AUTH default password] [SETNAME name]]")
            }
        }
        if let error = credentials.flatMap(authenticate) { return error }
        guard isAuthenticated else { return Self.noAuthentication }
        if let error = name.flatMap(setName) { return error }
        version = asked
        // Clients choose features by the version of Redis, and 6.0 introduced HELLO. "master" means it takes writes.
        return .map([
            "server": .text("quorum"), "version": .text("6.0.0"), "proto": .integer(version), "id": .integer(id),
            "mode": .text("standalone"), "role": .text("master"), "modules": .emptyArray,
        ])
    }

    private func client(_ arguments: [[UInt8]]) -> RedisReply {
        switch (arguments.first.map(Self.keyword), arguments.count) {
        case ("SETNAME", 2): setName(arguments[1]) ?? .ok
        case ("GETNAME", 1): clientName.isEmpty ? .null : .string(clientName)
        case ("ID", 1): .integer(id)
        case ("SETINFO", 3): .ok
        default: .error("ERR unknown subcommand; use CLIENT SETNAME, GETNAME, ID or SETINFO")
        }
    }

    /// - Returns: the error, if any.
    private func setName(_ name: [UInt8]) -> RedisReply? {
        guard name.count <= Limits.clientNameSize, name.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            return .error("ERR a client name has up to \(Limits.clientNameSize) ASCII characters, and no spaces")
        }
        clientName = name
        return nil
    }
}
