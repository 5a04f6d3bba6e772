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
        let isAcquired: Bool = try await monitor.perform("acquire", on: self) {
            try await lock.hosted { try await lock.acquire() }
        }
        guard isAcquired else { return }
        monitor.didAcquire(self)
    }

    /// Gives up the lock, which the client must hold.
    public func release() async throws {
        monitor.willRelease(self)
        _ = try await monitor.perform("release", on: self) {
            try await lock.hosted { try await lock.release() }
        }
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
        /// For an acquisition, the client's last put before it.
        var lastPut: LockWrites.Put?
    }

    private let world: World
    /// Each lock's name and type, in the order of their first use.
    private(set) var known: [(name: String, type: any DistributedLock.Type)] = []
    fileprivate(set) var hasUsedStore: Bool = false
    /// The latest acquisition or release of each lock.
    private var latest: [String: Event] = [:]
    /// The calls that have not returned, the oldest first.
    private var calls: [Event] = []
    /// The puts and reads of each lock, by its name.
    private var writes: [String: LockWrites] = [:]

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
        // If the test has stopped waiting or removed the client, the client must not count as the holder.
        try Task.checkCancellation()
        return true
    }

    fileprivate func willRelease(_ handle: LockHandle) {
        let isHeld: Bool = latest[handle.name]?.machine == handle.machine && latest[handle.name]?.method == "acquire"
        world.check(isHeld, "C\(handle.client) does not hold '\(handle.name)'. Call acquire() first.", in: "release()")
        guard latest[handle.name]?.machine == handle.machine else { return }
        latest[handle.name] = Event(method: "release", name: handle.name, machine: handle.machine, time: world.now)
    }

    /// - Returns: the put's index, for `putDidReturn`.
    fileprivate func putWillBegin(_ key: String, _ value: String, version: Int, for name: String, on machine: Int)
        -> Int
    {
        let index: Int = writes[name]?.puts.count ?? 0
        let put: LockWrites.Put = LockWrites.Put(
            machine: machine, method: calls.last { $0.machine == machine && $0.name == name }?.method, key: key,
            value: value, version: version, start: world.now, recordNumber: world.recorder?.nextOperation)
        writes[name, default: LockWrites()].puts.append(put)
        return index
    }

    fileprivate func putDidReturn(_ index: Int, _ result: PutResult, for name: String) {
        writes[name]?.puts[index].end = (result, world.now)
    }

    fileprivate func didRead(_ found: VersionedValue, at key: String, for name: String) {
        writes[name, default: LockWrites()].reads[key, default: [:]][found.version] = found.value
    }

    fileprivate func didAcquire(_ handle: LockHandle) {
        let acquisition: Event = Event(
            method: "acquire", name: handle.name, machine: handle.machine, time: world.now,
            lastPut: writes[handle.name]?.puts.last { $0.machine == handle.machine && $0.end != nil })
        world.note("holds lock '\(handle.name)'", by: handle.machine)
        if let holder = latest[handle.name], holder.method == "acquire", holder.machine != handle.machine {
            world.violate(twoHolders(holder, acquisition))
        }
        latest[handle.name] = acquisition
    }

    private func twoHolders(_ first: Event, _ second: Event) -> LabFailure {
        let problem: String = """
            \(world.names[second.machine])'s acquire() of the lock '\(second.name)' returned, but \
            \(world.names[first.machine]) has held that lock since \(first.time) and has not released it.
            """
        let puts: [LockWrites.Put] = [first, second].compactMap(\.lastPut)
        for put in puts {
            guard let release = writes[first.name]?.foreignRelease(after: put) else { continue }
            return LabFailure(
                .twoHolders, nodes: [release.machine, first.machine, second.machine].uniqued(),
                message: """
                    \(problem) Version \(release.version) of the key was \(world.names[put.machine])'s, but \
                    \(world.names[release.machine])'s release() called \(release.words).
                    """,
                question: """
                    Can a release() that tries again free a lock that another client has taken since? Or did \
                    \(world.names[release.machine])'s earlier acquire() return although its put had not taken effect?
                    """
            ).showing(operations: (puts + [release]).map(\.recordNumber))
        }
        let sentences: [String] = [first, second].map { holder in
            let name: String = world.names[holder.machine]
            return holder.lastPut.map { "\(name)'s last put before it acquired was \($0.words)." }
                ?? "\(name) acquired the lock before any put of its own had returned."
        }
        return LabFailure(
            .twoHolders, nodes: [first.machine, second.machine],
            message: ([problem] + sentences).joined(separator: " "),
            question: """
                Does acquire() return only when it knows that its own put took effect, also after maybe? Does \
                that put carry the version at which the lock was free? Do all clients have different IDs? Can \
                a release() that tries again free a lock that another client has taken since?
                """
        ).showing(operations: puts.map(\.recordNumber))
    }

    /// Explains a run that reached its limit while a call had been waiting for a lock for seconds.
    var longestWait: LabFailure? {
        guard let call = calls.first, world.now - call.time > .seconds(5) else { return nil }
        // Prefer to report a call that is stuck on a free lock. Other clients may only be waiting for a lock that its
        // caller holds.
        let cause = calls.first { latest[$0.name]?.method != "acquire" } ?? call
        return unavailable(cause.name, "the test reached its limit")
    }

    /// - Parameter occasion: the beginning of the message.
    func unavailable(_ name: String, _ occasion: String) -> LabFailure {
        for call in calls where call.name == name && call.method == "acquire" && latest[name]?.method != "acquire" {
            guard let put = writes[name]?.currentPut(by: call.machine, since: call.time),
                world.now - put.start > .seconds(5)
            else { continue }
            return LabFailure(
                .lockUnavailable, nodes: [call.machine], since: put.start,
                message: """
                    \(occasion). \(world.names[call.machine]) has been in acquire() of the lock '\(name)' since \
                    \(call.time), although the newest version of the key that any client has read came from its own \
                    \(put.words).
                    """,
                question: "After maybe, does acquire() find out whether it has the lock, or does it wait for itself?"
            ).showing(operations: [put.recordNumber])
        }
        let call = calls.first { $0.name == name }
        let last = latest[name]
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
        node = client.node
        self.client = client
        self.name = name
        self.monitor = monitor
    }

    func get(_ key: String) async throws -> VersionedValue? {
        monitor.hasUsedStore = true
        let found: VersionedValue? = try await client.recordedGet(key)
        if let found { monitor.didRead(found, at: key, for: name) }
        return found
    }

    func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        monitor.hasUsedStore = true
        let put: Int = monitor.putWillBegin(key, value, version: version, for: name, on: client.machineNumber)
        let result: PutResult = try await client.recordedPut(key, value, version: version)
        monitor.putDidReturn(put, result, for: name)
        return result
    }
}

extension ClerkOfLock: CustomReflectable {
    /// An empty mirror, so that a lock cannot reach the monitor or the other clients through reflection.
    nonisolated var customMirror: Mirror { Mirror(self, children: []) }
}
