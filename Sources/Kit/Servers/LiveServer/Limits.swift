/// The limits of a real server. Sources/Docs/serving.md lists them for users.
enum Limits {
    /// The bytes of a key, or of the value in one command.
    static let argumentSize: Int = 256 << 10
    static let argumentCount: Int = 16
    /// The bytes of one command, with its framing. A longer pipeline waits in the kernel.
    static let commandSize: Int = 1 << 20
    /// The maximum size of a command before `AUTH`, and of a peer's frame during the handshake.
    static let unauthenticatedSize: Int = 4 << 10
    /// The bytes of one message between servers. A snapshot is one message.
    static let frameSize: Int = 256 << 20
    static let clients: Int = 512
    /// Connections beyond `clients` that are accepted in case they come from peers.
    static let spareConnections: Int = 64
    /// The unsent bytes beyond which a client is disconnected and messages to a peer are dropped.
    static let queuedOutput: Int = 8 << 20
    /// The input and output buffers of all clients together.
    static let clientBuffers: Int = 128 << 20
    /// The size above which a message between servers is too costly to send repeatedly.
    static let largeMessage: Int = 1 << 20
    static let clientNameSize: Int = 256
    /// The bytes of each block that lab code saves.
    static let blockSize: Int = 1 << 30

    /// How long a connection may take to authenticate.
    static let handshakeTime: Duration = .seconds(10)
    /// How long a call without a time-out waits.
    static let callTime: Duration = .seconds(10)
}
