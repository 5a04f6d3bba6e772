import Foundation
import Harness
import PlayProtocol

/// A cluster that a player can take over. A lab's Play folder declares the conformance.
package protocol Playable: Cluster {
    /// Called once, when the player takes over. It creates the player's clients.
    /// - Parameter part: such as `Lab6B`.
    func makeRules(for part: LabName, in world: World) -> PlayRules
}

/// What a lab lets a player do.
package struct PlayRules {
    package var allowsCrashes: Bool = true
    /// Whether the player may duplicate client requests. False if clerks rely on the network not duplicating them.
    package var duplicatesClientRequests: Bool = true
    /// The bound on clock error, in a lab whose servers rely on one.
    package var clockError: Double?
    /// Whether a server believes that it leads; nil in a lab without elections.
    package var leads: ((_ server: Int) -> Bool)?
    package var operations: [PlayOperation] = []
    /// What the view shows of a running server, besides the variables of the run's record.
    package var details: (_ server: Int) -> [PlayView.Variable] = { _ in [] }
    /// Called before the cluster's recovery is checked, to release any locks that the player's clients hold.
    package var endOperations: () -> Void = {}

    package init() {}
}

/// An operation that a player can invoke on a server or a client.
package struct PlayOperation: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    package typealias Parameter = PlayReply.Parameter

    let name: String
    let machine: Int
    let parameters: [Parameter]
    /// - Returns: the result in words.
    /// - Throws: `Misfit` for arguments that are not allowed, or the `LabFailure` of a check.
    let perform: (_ arguments: [String]) async throws -> String

    package init(
        _ name: String, on machine: Int, _ parameters: Parameter...,
        perform: @escaping ([String]) async throws -> String
    ) {
        self.name = name
        self.machine = machine
        self.parameters = parameters
        self.perform = perform
    }

    /// Waits for a call that passes its result to a closure.
    package static func result(of start: (_ finish: @escaping @Sendable (String) -> Void) -> Void) async -> String {
        let (results, continuation) = AsyncStream.makeStream(of: String.self)
        start { continuation.yield($0) }
        for await result in results { return result }
        return "cancelled"
    }

    /// The get, put and append of a client of a key/value store.
    /// - Parameter keys: the only keys that are allowed, if there is such a limit.
    package static func store(
        on machine: Int, keys: [String] = [], get: @escaping (String) async throws -> String,
        put: @escaping (String, String) async throws -> Void, append: @escaping (String, String) async throws -> Void
    ) -> [PlayOperation] {
        let key = Parameter("key", keys.first ?? "x", choices: keys)
        return [PlayOperation("get", on: machine, key) { try await get($0[0]).debugDescription }]
            + [("put", put), ("append", append)].map { name, write in
                PlayOperation(name, on: machine, key, Parameter("value", "1")) {
                    try await write($0[0], $0[1])
                    return "done"
                }
            }
    }
}

/// The reason why a move cannot be made.
package struct Misfit: Error {
    let reason: String

    package init(_ reason: String) { self.reason = reason }
}

/// Creates a lab's new clusters. The engine finds the class by its name, which is `Lab2Play` for Lab 2.
package protocol PlayableLab: AnyObject {
    /// The parts that can be played, such as `Lab2C`. The bare lab name selects the first part.
    static var parts: [String] { get }

    /// - Parameter servers: nil for the usual number.
    static func newCluster(for part: String, servers: Int?) -> NewCluster
}

/// A cluster that has not run yet.
package struct NewCluster {
    let type: any Cluster.Type
    package var rubric: Rubric
    /// A scenario that runs `body` once the servers have started, and then checks that the cluster recovers.
    let scenario: (Judge, _ body: @escaping @Sendable () async -> Void) -> any Runnable

    package init<Subject: Playable>(
        _ type: Subject.Type, _ setup: Subject.Setup, prepare: @escaping @Sendable (Subject) -> Void = { _ in }
    ) {
        self.type = type
        rubric = type.rubric
        scenario = { judge, body in
            Scenario(type, setup, timeLimit: Player.timeLimit + .seconds(120), judge: judge) { cluster in
                prepare(cluster)
                await body()
            }
        }
    }

    /// Looks up the cluster for `start`. If `start` names a whole lab, that name is replaced with the lab's default
    /// part.
    package init(for start: inout PlayStart) throws(Misfit) {
        let name = start.lab
        let lab = NSClassFromString("LabPlay.\(LabName.lab(of: name) ?? "")Play") as? any PlayableLab.Type
        guard let lab, let part = lab.parts.first(where: { LabName.part($0, isIn: name) }) else {
            throw Misfit("\(name) cannot be played, or LAB_ONLY leaves it out. \(Self.advice)")
        }
        start.lab = part
        self = lab.newCluster(for: part, servers: start.servers)
    }

    static let advice: String = "Sources/Docs/playing.md lists the labs that can be played."
}
