import Harness
import KeyValueClients
import Linearizability
import MITKit

/// A client's handle for a lock under test. Mutual exclusion is checked whenever `acquire()` returns.
public struct LockHandle: Sendable {
    fileprivate let lock: any DistributedLock
    fileprivate let name: String
    fileprivate let client: Int
    fileprivate let machine: Int
    fileprivate let monitor: LockMonitor

    /// Waits until the client holds the lock.
    public func acquire() async throws {
        guard try await monitor.perform("acquire", on: self, { try await lock.acquire() }) else { return }
        monitor.didAcquire(self)
    }

    /// Gives up the lock, which the client must hold.
    public func release() async throws {
        monitor.willRelease(self)
        _ = try await monitor.perform("release", on: self) { try await lock.release() }
    }
}

/// Checks mutual exclusion. A client holds a lock from the return of `acquire()` until its call of `release()`.
final class LockMonitor: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private struct Event {
        let method: String
        let name: String
        let machine: Int
        let time: VirtualTime
        /// For an acquisition, a sentence on the client's last put before it.
        var lastPut: String = ""
    }

    private let world: World
    /// Each lock's name and type, in the order of their first use.
    private(set) var known: [(name: String, type: any DistributedLock.Type)] = []
    fileprivate(set) var hasUsedStore: Bool = false
    /// The latest acquisition or release of each lock.
    private var latest: [String: Event] = [:]
    /// The calls that have not returned, the oldest first.
    private var calls: [Event] = []
    /// Each handle's latest put and its result in words, by the lock's name and the client's machine.
    private var lastPuts: [String: [Int: String]] = [:]

    init(in world: World) { self.world = world }

    func makeHandle<Clerk>(_ type: any DistributedLock.Type, named name: String, for client: VersionedClient<Clerk>)
        -> LockHandle
    {
        if !known.contains(where: { $0.name == name }) { known.append((name, type)) }
        let clerk = ClerkOfLock(client: client, name: name, monitor: self)
        let lock = client.platform.machine.perform { type.init(node: client.node, clerk: clerk, name: name) }
        return LockHandle(lock: lock, name: name, client: client.number, machine: client.machineNumber, monitor: self)
    }

    /// - Returns: false if a shrunk run omits the call. It then omits all calls on that handle.
    fileprivate func perform(_ method: String, on handle: LockHandle, _ call: () async throws -> Void) async throws
        -> Bool
    {
        if let reduction = world.reduction, reduction.omits(client: handle.client, key: handle.name) {
            try await reduction.skipOperation()
            return false
        }
        world.note("calls \(method)() on lock '\(handle.name)'", by: handle.machine)
        calls.append(Event(method: method, name: handle.name, machine: handle.machine, time: world.now))
        defer { calls.removeAll { $0.machine == handle.machine && $0.name == handle.name } }
        try await call()
        // The test has stopped waiting, or has removed the client, so the client will not act as the holder.
        try Task.checkCancellation()
        return true
    }

    fileprivate func willRelease(_ handle: LockHandle) {
        let isHeld: Bool = latest[handle.name]?.machine == handle.machine && latest[handle.name]?.method == "acquire"
        world.check(isHeld, "C\(handle.client) does not hold '\(handle.name)'. Call acquire() first.", in: "release()")
        guard latest[handle.name]?.machine == handle.machine else { return }
        latest[handle.name] = Event(method: "release", name: handle.name, machine: handle.machine, time: world.now)
    }

    fileprivate func putDidReturn(_ words: String, for name: String, on machine: Int) {
        lastPuts[name, default: [:]][machine] = "\(words), which returned at \(world.now)"
    }

    fileprivate func didAcquire(_ handle: LockHandle) {
        let lastPut: String =
            lastPuts[handle.name]?[handle.machine].map { "C\(handle.client)'s last put before it acquired was \($0)." }
            ?? "C\(handle.client) acquired the lock before any put of its own had returned."
        world.note("holds lock '\(handle.name)'", by: handle.machine)
        if let holder = latest[handle.name], holder.method == "acquire", holder.machine != handle.machine {
            world.violate(
                LabFailure(
                    .twoHolders, nodes: [holder.machine, handle.machine],
                    message: """
                        C\(handle.client)'s acquire() of the lock '\(handle.name)' returned, but \
                        \(world.names[holder.machine]) has held that lock since \(holder.time) and has not released \
                        it. \(holder.lastPut) \(lastPut)
                        """,
                    question: """
                        Does acquire() return only when it knows that its own put took effect, also after maybe? Does \
                        that put carry the version at which the lock was free? Do all clients have different IDs? Can \
                        a release() that tries again free a lock that another client has taken since?
                        """))
        }
        latest[handle.name] = Event(
            method: "acquire", name: handle.name, machine: handle.machine, time: world.now, lastPut: lastPut)
    }

    /// Explains a run that reached its limit while a call had been waiting for a lock for seconds.
    var longestWait: LabFailure? {
        guard let call = calls.first, world.now - call.time > .seconds(5) else { return nil }
        // A client that waits for a second lock holds up those that wait for its first.
        let cause = calls.first { latest[$0.name]?.method != "acquire" } ?? call
        return unavailable(cause.name, "the test reached its limit")
    }

    /// - Parameter occasion: the beginning of the message.
    func unavailable(_ name: String, _ occasion: String) -> LabFailure {
        let (call, last) = (calls.first { $0.name == name }, latest[name])
        let waiting = call.map { "\(world.names[$0.machine]) has been in \($0.method)() since \($0.time). " }
        let state = last.map {
            "\(world.names[$0.machine]) was the last to \($0.method) the lock '\(name)', at \($0.time)"
        }
        return LabFailure(
            .lockUnavailable, nodes: [call?.machine, last?.machine].compactMap(\.self).uniqued(),
            since: last?.time ?? call?.time,
            message: "\(occasion). \(waiting ?? "")\(state ?? "No client has acquired the lock '\(name)' yet").",
            question: """
                What does the lock's key hold? After maybe, does acquire() find out whether it has the lock, or does \
                it wait for itself? Does release() free the lock, with the key's current version? Does each name have \
                its own key?
                """)
    }
}

/// The clerk that a lock gets. It records each operation, and passes it to the client's own clerk.
private actor ClerkOfLock<Clerk: VersionedOperations>: VersionedOperations {
    nonisolated let node: Node
    private let client: VersionedClient<Clerk>
    private let name: String
    private let monitor: LockMonitor

    init(client: VersionedClient<Clerk>, name: String, monitor: LockMonitor) {
        (node, self.client, self.name, self.monitor) = (client.node, client, name, monitor)
    }

    func get(_ key: String) async throws -> VersionedValue? {
        monitor.hasUsedStore = true
        return try await client.recordedGet(key)
    }

    func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        monitor.hasUsedStore = true
        let result: PutResult = try await client.recordedPut(key, value, version: version)
        let words: String = VersionedRegisterModel().describe(
            .put(key: key, value: value, version: version), .init(result))
        monitor.putDidReturn(words, for: name, on: client.machineNumber)
        return result
    }
}

extension ClerkOfLock: CustomReflectable {
    /// An empty mirror, so that a lock cannot reach the monitor or the other clients through reflection.
    nonisolated var customMirror: Mirror { Mirror(self, children: []) }
}
