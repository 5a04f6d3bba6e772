import Wire

/// A request that one server makes of another, with its reply.
///
/// `Peer.call` sends it, and the handler that the other server has given `Node.serve` answers it. Both cross the
/// network as bytes, so the two sides never share memory. Synthesised `Codable` is all it takes.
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
    /// What the other side answers.
    associatedtype Reply: Codable & Sendable
}

/// One server as another sees it: something to call.
///
/// ```swift
/// guard let reply = await peers[2].call(request) else { return }   // lost, dead, cut off, or too late
/// ```
public struct Peer: Sendable {
    let platform: any Platform
    package let address: Int

    /// The name people read, for example `S2`.
    public let name: String

    /// - Parameters:
    ///   - node: the one that calls.
    ///   - address: the number of the machine that is called.
    ///   - name: the name people read.
    package init(from node: Node, to address: Int, name: String) {
        platform = node.platform
        self.address = address
        self.name = name
    }

    /// Sends a request and waits for its reply. Other tasks of the node run meanwhile, so anything may have changed
    /// when it returns: check that the reply still matters.
    ///
    /// It always returns, though for an unreachable server that can take seconds. Nothing is sent again by itself.
    /// - Parameters:
    ///   - request: the arguments.
    ///   - timeout: how long to wait at most; nil to wait as long as it takes.
    /// - Returns: the reply; nil if the request or the reply was lost, the server is dead or cut off, time is out, or
    ///   the calling task was cancelled. You can't tell which: the server may or may not have handled the request.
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
    /// Answers requests of one type from now on; replaces the handler registered before.
    ///
    /// Every request runs in a task of its own, so handlers run interleaved, in any order, at every `await`.
    /// - Parameters:
    ///   - type: the request.
    ///   - isolation: the actor that registers the handler, and on which it runs; leave it out.
    ///   - handler: returns the reply, or nil to stay silent; the caller then sees a lost reply.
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
