import LabKit
import ProgramHost

/// A service that the program itself runs on top of its Raft.
package protocol HostedService: AnyObject, Sendable {
    var fieldsOfStart: [JSON.Field] { get }
    /// The fields that it adds to every event.
    var commonFields: [JSON.Field] { get }
    /// The servers outside its group that it knows from its start.
    var others: [Peer] { get }
    var role: ProgramServer.Role { get }
    /// Carries out `return` or `reach`.
    func perform(_ effect: Effect) throws(ProgramFault)
    func finishStep(_ done: Effect) throws(ProgramFault)
    func machineDidCrash()
}

extension HostedService {
    package var commonFields: [JSON.Field] { [] }
    package var others: [Peer] { [] }
    package var role: ProgramServer.Role { .server }
    package func perform(_ effect: Effect) throws(ProgramFault) { throw effect.resultOfServer }
    package func machineDidCrash() {}
}

extension Effect {
    package var resultOfServer: ProgramFault { fault("returns a result, which only a clerk does") }
}

/// A service of which the tests see only its Raft, its disk and its messages.
package final class PlainService: HostedService {
    package let fieldsOfStart: [JSON.Field]

    package init(_ kind: String, maxRaftState: Int?, group: Int? = nil) {
        fieldsOfStart = Self.fields(kind, maxRaftState: maxRaftState, group: group)
    }

    /// The fields of `start` that most kinds of service have.
    package static func fields(_ kind: String, maxRaftState: Int?, group: Int? = nil) -> [JSON.Field] {
        [("kind", .text(kind)), ("maxRaftState", maxRaftState.map(JSON.integer) ?? .null)]
            + (group.map { [("group", .integer($0))] } ?? [])
    }

    package func finishStep(_ done: Effect) {}
}
