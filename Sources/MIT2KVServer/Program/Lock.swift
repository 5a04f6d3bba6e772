import MITKit
import ProgramHost

/// The lock that the graders test for a program: a proxy for a lock beside that program's clerk.
///
/// The graders must see the lock's gets and puts. So the lock asks for each of them, and is resumed with the result.
public actor Lock: DistributedLock {
    private struct Request {
        let key: String
        /// Nil for a get.
        let put: (value: String, version: Int)?
    }

    /// The client's node in the simulator.
    public nonisolated let node: Node
    private let clerk: any VersionedOperations
    private let name: String

    /// The program makes the lock when it is first used.
    public init(node: Node, clerk: any VersionedOperations, name: String) {
        self.node = node
        self.clerk = clerk
        self.name = name
    }

    /// Sends the operation `acquire`.
    public func acquire() async throws { try await call("acquire") }

    /// Sends the operation `release`.
    public func release() async throws { try await call("release") }

    private func call(_ method: String) async throws {
        guard let client = ProgramClient.running(on: node) else { throw CancellationError() }
        let lock: JSON.Field = ("lock", .text(name))
        var request: Request? = try await client.perform(method, [lock], reading: Self.request)
        while let asked = request {
            request = try await client.perform("resume", [lock] + answer(to: asked), reading: Self.request)
        }
    }

    private func answer(to request: Request) async throws -> [JSON.Field] {
        if let (value, version) = request.put {
            return [("result", .text("\(try await clerk.put(request.key, value, version: version))"))]
        }
        guard let found = try await clerk.get(request.key) else { return [("result", .text("noKey"))] }
        return [("result", .text("ok")), ("value", .text(found.value)), ("version", .integer(found.version))]
    }

    private static func request(in effect: Effect) throws(ProgramFault) -> Request? {
        guard effect.has("asks") else { return nil }
        return try effect.get("asks", as: "a get or a put") { asks -> Request? in
            guard let key = asks["key"]?.text else { return nil }
            if asks["operation"]?.text == "get" { return Request(key: key, put: nil) }
            guard let value = asks["value"]?.text, let version = asks["version"]?.integer else { return nil }
            return Request(key: key, put: (value, version))
        }
    }
}
