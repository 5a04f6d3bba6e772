import LabKit
import ProgramHost
import SimulatedWorld
import Simulation

/// Raft's part of the protocol in Sources/Docs/protocol.md: the log, the disk, the service and the reported state.
final class Adapter: EffectHandler, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    let server: ProgramServer
    private(set) var state: RaftState = RaftState(
        role: .follower, term: 0, votedFor: nil, lastIndex: 0, lastTerm: 0, commitIndex: 0)
    private(set) var log: ReportedLog
    private let size: Int
    private let apply: Apply
    /// What the service has not taken yet.
    private var unapplied: ArraySlice<ApplyMessage> = []
    private var isApplying: Bool = false
    private var isSubmitting: Bool = false
    private var acceptedIndex: Int?
    /// The background saves that have not ended, oldest first. One that a later save has overtaken has no contents.
    private var pendingSaves: [(id: JSON, contents: Storage?)] = []

    private var platform: SimulatedPlatform { server.platform }

    init(on node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        let saved: JSON? = node.disk.raftState.isEmpty ? nil : JSON(wire: node.disk.raftState)
        server = ProgramServer(on: node, peers: peers)
        log = ReportedLog(restoring: saved, snapshot: server.platform.storage.snapshot)
        size = peers.count
        self.apply = apply
        server.handler = self
        let fields: [JSON.Field] = [
            ("version", .integer(1)), ("id", .integer(me)), ("servers", .integer(size)),
            ("state", saved?["state"] ?? .null), ("wantsVariables", .flag(server.wantsVariables)),
        ]
        server.step("start", fields + log.fieldsOfStart)
    }

    func submit(_ command: [UInt8]) -> Submission {
        (isSubmitting, acceptedIndex) = (true, nil)
        server.step("command", [("command", .bytes(command))])
        isSubmitting = false
        return Submission(index: acceptedIndex ?? 0, term: state.term, isLeader: acceptedIndex != nil)
    }

    func perform(_ effect: Effect) throws(ProgramFault) {
        switch effect.name {
        case "done": try finishStep(effect)
        case "save": try save(effect)
        case "apply": try queueForService(effect)
        case "accept":
            guard isSubmitting, acceptedIndex == nil else {
                throw effect.fault("accepts a command twice, or outside the event command")
            }
            acceptedIndex = try effect.integer("index", in: ReportedLog.indexes)
        default: try log.perform(effect)
        }
    }

    private func finishStep(_ done: Effect) throws(ProgramFault) {
        // A pre-candidate has not begun a term, so the invariants see a follower.
        let role: Role = try done.get("role", as: "follower, preCandidate, candidate or leader") { value in
            value.text.flatMap { $0 == "preCandidate" ? .follower : Role(rawValue: $0) }
        }
        state = RaftState(
            role: role, term: try done.integer("term"),
            votedFor: done.has("votedFor") ? try done.integer("votedFor", in: 0..<size) : nil, lastIndex: log.lastIndex,
            lastTerm: log.term(at: log.lastIndex) ?? 0,
            commitIndex: try done.integer("commitIndex", in: ReportedLog.indexes), snapshotIndex: log.snapshotIndex)
    }

    // MARK: - The disk

    private func save(_ effect: Effect) throws(ProgramFault) {
        let contents: Storage = log.storage(with: try effect.get("state", as: "a value") { $0 })
        guard effect.has("id") else {
            for index in pendingSaves.indices { pendingSaves[index].contents = nil }
            return platform.store(contents)
        }
        pendingSaves.append((try effect.get("id", as: "a value") { $0 }, contents))
        let delay: Duration = .microseconds(1000 + platform.nextRandom() % 4001)
        // Whichever timer expires ends the oldest save, so that saves keep their order.
        server.enqueue(at: platform.machine.localTime + delay) { [weak self] in self?.finishOldestSave() }
    }

    private func finishOldestSave() {
        let (id, contents): (JSON, Storage?) = pendingSaves.removeFirst()
        if let contents { platform.store(contents) }
        server.step("saved", [("id", id)])
    }

    // MARK: - The service

    private func queueForService(_ effect: Effect) throws(ProgramFault) {
        guard effect.has("command") != effect.has("snapshot") else {
            throw effect.fault(
                "needs either \"command\" or \"snapshot\"", remedy: "Do not apply an entry that has no command.")
        }
        let index: Int = try effect.integer("index", in: ReportedLog.indexes)
        let term: Int = try effect.integer("term")
        unapplied.append(
            effect.has("command")
                ? .command(index: index, term: term, bytes: try effect.bytes("command"))
                : .snapshot(index: index, term: term, bytes: try effect.bytes("snapshot")))
        guard !isApplying else { return }
        isApplying = true
        server.enqueue { [self] in platform.machine.runErrand { await self.feedService() } }
    }

    private func feedService() async {
        while platform.machine.isRunning, let message = unapplied.popFirst() { await apply(message) }
        (unapplied, isApplying) = ([], false)
    }
}

extension Adapter: CustomReflectable {
    /// Reports must show only the program's variables.
    var customMirror: Mirror { server.customMirror }
}
