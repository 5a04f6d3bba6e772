import LiveSupport

/// How two servers prove to each other that they belong to one cluster and know its secret, which is never sent.
///
/// 1. The caller sends the protocol version, both IDs, a hash of the cluster's identity and a nonce.
/// 2. The callee sends a nonce.
/// 3. The caller, and then the callee, sends an HMAC of its role and of both messages.
struct Handshake {
    private enum Step { case hello, challenge, callerProof, calleeProof, done }

    private static let version: UInt8 = 1
    private static let nonceSize: Int = 16

    private let settings: ServerSettings
    private var awaited: Step
    private var transcript: [UInt8] = []
    /// The other server's ID. A callee can trust it only when the handshake is done.
    private(set) var peer: Int = 0

    /// The callee's side.
    init(_ settings: ServerSettings) {
        self.settings = settings
        awaited = .hello
    }

    /// The caller's side, which starts by sending `hello`.
    init(_ settings: ServerSettings, calling peer: Int) {
        self.settings = settings
        self.peer = peer
        awaited = .challenge
        transcript = [Self.version, UInt8(settings.id), UInt8(peer)] + clusterHash + Self.nonce()
    }

    var hello: [UInt8] { transcript }
    var isDone: Bool { awaited == .done }

    /// - Returns: the message to answer with, if any.
    mutating func receive(_ message: [UInt8]) throws(ProtocolError) -> [UInt8]? {
        switch awaited {
        case .hello:
            try checkHello(message)
            let nonce = Self.nonce()
            peer = Int(message[1])
            transcript = message + nonce
            awaited = .callerProof
            return nonce
        case .challenge:
            guard message.count == Self.nonceSize else { throw ProtocolError("the handshake is malformed") }
            transcript = transcript + message
            awaited = .calleeProof
            return proof(of: "caller")
        case .callerProof:
            try check(message, from: "caller")
            return proof(of: "callee")
        case .calleeProof:
            try check(message, from: "callee")
            return nil
        case .done: throw ProtocolError("the handshake was repeated")
        }
    }

    private func checkHello(_ message: [UInt8]) throws(ProtocolError) {
        guard message.first == Self.version, message.count == 3 + clusterHash.count + Self.nonceSize else {
            throw ProtocolError("the protocol versions differ; run the same version of Quorum everywhere")
        }
        guard message.dropFirst(3).starts(with: clusterHash) else {
            throw ProtocolError("the clusters differ; give every server the same lab, --peers and --cluster")
        }
        // The ID after the last server's is that of a gateway.
        guard message[2] == settings.id, message[1] != settings.id, message[1] <= settings.addresses.count else {
            throw ProtocolError("the IDs do not match; give every server its own --id and the same --peers")
        }
    }

    private mutating func check(_ message: [UInt8], from role: String) throws(ProtocolError) {
        guard SHA256.areEqual(message, proof(of: role)) else {
            throw ProtocolError("the secrets differ; give every server the same --secret-file")
        }
        awaited = .done
    }

    private var clusterHash: [UInt8] { SHA256.hash(Array(settings.clusterIdentity.utf8)) }

    private func proof(of role: String) -> [UInt8] {
        SHA256.authenticate(Array(role.utf8) + transcript, key: settings.secret)
    }

    private static func nonce() -> [UInt8] { (0..<nonceSize).map { _ in .random(in: 0...255) } }
}
