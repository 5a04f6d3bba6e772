import Harness
import LabKit

/// A client that the test controls: it can send any request to any server, in any view. Its commands are not part of
/// the history, so use keys that no other client touches.
public final class ScriptedClient: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The timeout for a request that a server can answer immediately.
    static let patience = Duration.milliseconds(15)

    /// The ID of the client's machine.
    public let machine: Int
    private let servers: [Peer]
    /// Checks that the server ID passed to the named method exists.
    private let hasServer: (Int, StaticString) -> Bool
    private let id: UInt64
    private var sequence = 0

    init(machine: Int, node: Node, servers: [Peer], hasServer: @escaping (Int, StaticString) -> Bool) {
        self.hasServer = hasServer
        self.machine = machine
        self.servers = servers
        id = UInt64(machine)
    }

    /// Creates the client's next command.
    /// - Parameter firstIncomplete: the lowest sequence number without a result. The default acknowledges nothing.
    public func command(
        _ operation: CurpCommand.Operation, at key: String, firstIncomplete: Int = 1
    ) -> CurpCommand {
        sequence += 1
        return CurpCommand(
            id: CommandID(client: id, sequence: sequence), firstIncomplete: firstIncomplete, key: key,
            operation: operation)
    }

    /// Sends `Propose` to a server.
    /// - Returns: the reply, or nil if none arrives within a round trip, for example because the leader is waiting.
    public func propose(_ command: CurpCommand, to leader: Int, in view: View) async -> Propose.Reply? {
        guard hasServer(leader, #function) else { return nil }
        return await servers[leader].call(Propose(command: command, view: view), timeout: Self.patience)
    }

    /// Sends `Record` to several witnesses at once.
    /// - Returns: their replies in the same order, with nil for each timeout.
    public func record(_ command: CurpCommand, at witnesses: [Int], in view: View) async -> [Record.Reply?] {
        for witness in witnesses where !hasServer(witness, #function) { return witnesses.map { _ in nil } }
        return await withTaskGroup(of: (Int, Record.Reply?).self) { group in
            for (place, witness) in witnesses.enumerated() {
                group.addTask { [servers] in
                    let request = Record(command: command, view: view)
                    return (place, await servers[witness].call(request, timeout: Self.patience))
                }
            }
            var replies: [Record.Reply?] = Array(repeating: nil, count: witnesses.count)
            for await (place, reply) in group { replies[place] = reply }
            return replies
        }
    }

    /// Sends `Sync` for a command that the leader may not know.
    /// - Returns: the reply, or nil if none arrives within a second.
    public func sync(_ id: CommandID, at leader: Int) async -> Sync.Reply? {
        guard hasServer(leader, #function) else { return nil }
        return await servers[leader].call(Sync(id: id), timeout: .seconds(1))
    }

    /// Sends `ReportOrphan` to the leader, as a witness would.
    package func report(_ orphan: CurpCommand, to leader: Int) async {
        _ = await servers[leader].call(ReportOrphan(command: orphan), timeout: Self.patience)
    }

    /// Sends `Collect` for an earlier term, to imitate a delayed or duplicated request.
    package func repeatQuestions(ofTerm term: Int, to witnesses: [Int]) async {
        for witness in witnesses {
            _ = await servers[witness].call(Collect(leadership: term), timeout: Self.patience)
        }
    }
}
