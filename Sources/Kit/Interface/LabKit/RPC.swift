import Wire

/// A remote procedure call: a request type together with its reply type.
///
/// `Peer.call` sends the request, and the handler that the receiver registered with `Node.serve` answers it. Requests
/// and replies cross the network as bytes, so the two sides never share memory. The `Codable` conformance that Swift
/// synthesizes is sufficient.
///
/// ```swift
/// public struct RequestVote: RPC {
///     var term: Int
///     var candidateID: Int
///
///     public struct Reply: Codable, Sendable {
///         var term: Int
///         var voteGranted: Bool
///     }
/// }
/// ```
public protocol RPC: Codable, Sendable {
    /// The type of the reply.
    associatedtype Reply: Codable & Sendable
}

/// A handle for sending RPCs to one server.
///
/// ```swift
/// guard let reply = await peers[2].call(request) else { return }   // lost, down, unreachable, or timed out
/// ```
public struct Peer: Sendable {
    let platform: any Platform
    package let address: Int

    /// The name that reports use, such as `S2`.
    public let name: String

    /// - Parameters:
    ///   - node: the calling node.
    ///   - address: the number of the machine that is called.
    ///   - name: the name that reports use.
    package init(from node: Node, to address: Int, name: String) {
        platform = node.platform
        self.address = address
        self.name = name
    }

    /// Sends a request and waits for the reply. Other tasks run in the meantime and can change the actor's state, so
    /// check that the reply is still relevant.
    ///
    /// The call always returns, but this can take seconds if the server is unreachable. It never retries.
    /// - Parameters:
    ///   - request: the request to send.
    ///   - timeout: the longest time to wait, or nil to wait until the network returns a reply or a failure.
    /// - Returns: the reply, or nil if the request or the reply was lost, the server is down or unreachable, the
    ///   timeout expired, or the calling task was cancelled. The caller cannot distinguish these cases: the server may
    ///   or may not have handled the request.
    public func call<R: RPC>(_ request: R, timeout: Duration? = nil) async -> R.Reply? {
        do {
            let arguments = try WireEncoder().encode(constant: request, of: platform.life)
            let reply = await platform.call(
                R.self, at: address, arguments: arguments, timeout: timeout, isolation: #isolation)
            guard let reply else { return nil }
            return try WireDecoder().decode(R.Reply.self, from: reply, for: platform.life)
        } catch {
            platform.rejectMessage(
                from: address,
                because: "\(platform.name) can't call \(R.self): \(error). Encoding and decoding must agree.")
            return nil
        }
    }
}

extension Node {
    /// Registers the handler for one type of request. It replaces any earlier handler for that type.
    ///
    /// Each request runs in its own task, so handlers can interleave in any order at every `await`.
    /// - Parameters:
    ///   - type: the type of the request.
    ///   - isolation: the actor that the handler runs on. Omit this argument.
    ///   - handler: returns the reply, or nil to send no reply. To the caller, nil looks like a lost reply.
    public func serve<R: RPC>(
        _ type: R.Type, isolation: isolated (any Actor)? = #isolation,
        _ handler: @escaping @Sendable (R) async -> R.Reply?
    ) {
        let platform = platform
        platform.serve(type, on: isolation) { bytes in
            do {
                let request = try WireDecoder().decode(R.self, from: bytes, for: platform.life)
                guard let reply = await handler(request) else { return nil }
                return try WireEncoder().encode(constant: reply, of: platform.life)
            } catch {
                platform.rejectMessage(
                    from: nil,
                    because: "\(platform.name) can't answer \(R.self): \(error). Encoding and decoding must agree.")
                return nil
            }
        }
    }
}
