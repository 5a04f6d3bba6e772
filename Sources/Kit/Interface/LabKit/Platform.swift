import Wire

/// The simulated or real machine behind a `Node`. Lab code never sees it.
///
/// Async methods take the caller's actor as `isolation` and stay on it, which avoids executor hops.
package protocol Platform: AnyObject, Sendable {
    /// The name that reports use, such as `S2`.
    var name: String { get }
    /// Identifies this incarnation of the server. It is unique within the process.
    var life: Int { get }
    /// The executor for the node's actors; valid as long as the platform.
    var unownedExecutor: UnownedSerialExecutor { get }

    /// Nanoseconds on the node's own clock, from an arbitrary start; never goes back.
    var nanoseconds: UInt64 { get }
    /// Suspends until the node's clock shows `nanoseconds`.
    /// - Throws: `CancellationError` when the task is cancelled or the node crashes.
    func sleep(untilNanoseconds nanoseconds: UInt64, isolation: isolated (any Actor)?) async throws
    /// The next random number.
    func nextRandom() -> UInt64

    /// The contents of the node's disk.
    var storage: Storage { get }
    /// The block that holds a value on this disk.
    func block(saving value: some Encodable & Sendable) -> Block
    /// Atomically replaces the contents of the disk.
    func store(_ storage: Storage)
    /// Ends the run, and returns nil, if the node may not use files.
    func fileSystem() -> (any NodeFileSystem)?

    /// Registers the handler for requests of type `R`. It receives and returns encoded values, and runs on `actor` if
    /// there is one.
    func serve<R: RPC>(
        _ type: R.Type, on actor: (any Actor)?, handler: @escaping @Sendable ([UInt8]) async -> [UInt8]?)
    /// Sends encoded arguments and waits for the encoded reply; nil if none came.
    func call<R: RPC>(
        _ type: R.Type, at address: Int, arguments: [UInt8], timeout: Duration?,
        isolation: isolated (any Actor)?
    ) async -> [UInt8]?

    /// Adds a line to the trace.
    func log(_ line: String)
    /// Crashes the node at its own request. Ends the run if it may not do that.
    func stop(because reason: String)
    /// Ends the run because lab code used the kit in a way that can't work.
    func refuse(_ message: String)
    /// Reports a request or a reply that could not be encoded or decoded.
    /// - Parameter callee: the address that was called; nil if a handler was answering.
    func rejectMessage(from callee: Int?, because reason: String)
}

extension Platform {
    package func block(saving value: some Encodable & Sendable) -> Block { Block(encoding: value, of: life) }

    /// Only a test in the simulator can allow files.
    package func fileSystem() -> (any NodeFileSystem)? {
        refuse("\(name) used node.files, which is not available here. Save its state with node.disk.")
        return nil
    }

    package func stop(because reason: String) {
        refuse("\(name) called node.stop, which is not available here. Keep the server running.")
    }

    /// Ends the run by default. If all nodes run the same code, a malformed message is a bug in that code.
    package func rejectMessage(from callee: Int?, because reason: String) { refuse(reason) }
}
