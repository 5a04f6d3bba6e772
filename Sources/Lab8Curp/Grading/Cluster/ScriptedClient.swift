import Harness
import LabKit

/// A client that the test plays: it asks whom it likes, in any view, and gives up when it likes. What it does is in no
/// history, so use keys for it that no other client touches.
public final class ScriptedClient: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// How long a server may take that can answer at once.
    static let patience = Duration.milliseconds(15)

    /// The number of its machine.
    public let machine: Int
    private let servers: [Peer]
    private let id: UInt64
    private var sequence = 0

    init(machine: Int, node: Node, servers: [Peer]) {
        self.machine = machine
        self.servers = servers
        id = UInt64(machine)
    }

    /// Its next command.
    /// - Parameter firstIncomplete: the first of its commands whose result it doesn't have; by default all are missing.
    public func command(
        _ operation: CurpCommand.Operation, at key: String, firstIncomplete: Int = 1
    ) -> CurpCommand {
        sequence += 1
        return CurpCommand(
            id: CommandID(client: id, sequence: sequence), firstIncomplete: firstIncomplete, key: key,
            operation: operation)
    }

    /// Asks a leader.
    /// - Returns: its answer; nil if there is none within a round trip, as when it waits for something.
    public func propose(_ command: CurpCommand, to leader: Int, in view: View) async -> Propose.Reply? {
        await servers[leader].call(Propose(command: command, view: view), timeout: Self.patience)
    }

    /// Asks witnesses, all at once.
    /// - Returns: their answers, in the same order; nil for those that say nothing.
    public func record(_ command: CurpCommand, at witnesses: [Int], in view: View) async -> [Record.Reply?] {
        await withTaskGroup(of: (Int, Record.Reply?).self) { group in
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

    /// Asks a leader for the result of a command that it may not know.
    /// - Returns: its answer; nil if there is none in a second.
    public func sync(_ id: CommandID, at leader: Int) async -> Sync.Reply? {
        await servers[leader].call(Sync(id: id), timeout: .seconds(1))
    }

    /// Tells a leader of a command that it may not know, as a witness does.
    public func report(_ orphan: CurpCommand, to leader: Int) async {
        _ = await servers[leader].call(ReportOrphan(command: orphan), timeout: Self.patience)
    }

    /// Asks witnesses what they have on record, as the leader of that term has done before: messages come late, and
    /// twice.
    public func repeatQuestions(ofTerm term: Int, to witnesses: [Int]) async {
        for witness in witnesses {
            _ = await servers[witness].call(Collect(leadership: term), timeout: Self.patience)
        }
    }
}
