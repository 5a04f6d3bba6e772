import Experiments
import KitSupport

/// The names of the metrics for a Raft cluster of five servers.
enum Raft5 {
    static let elect = "the first leader is elected"
    static let elect2 = "a new leader, after the old one is cut off"
    static let commit = "a command is committed"
    static let requests = "requests for each command"
    static let bytes = "bytes sent for each command"
    static let saved = "saved for each command, by all"
    static let crowd = "100 commands at once are committed"
    static let crowdRequests = "requests for these 100"
    static let catchUp = "a server gets 100 commands that it missed"
    static let recovery = "all restart, until a command is committed"
    static let idleSaves: String = "saves in an idle second"
    static let idleRequests: String = "requests in an idle second"
    static let repair: String = "round trips to repair \(conflictLength) conflicting entries"

    static let ofReplication: [String] = [commit, requests, bytes, crowd, crowdRequests, repair]
    /// The server that catches up has restarted, so it needs its disk.
    static let ofPersistence: [String] = [saved, idleSaves, catchUp, recovery]

    static let conflictLength: Int = 50

    private static let core = "Sources/Lab2Raft/Reference/RaftCore.swift"

    /// The metrics, and the likely causes when a solution does notably worse than another.
    static let yardstick = Yardstick(
        subject: "Raft, 5 servers, 10 ms a round trip",
        figures: [
            .init(elect, "ms", grain: 150), .init(elect2, "ms", grain: 150),
            .init(commit, "ms", grain: 5, hasTail: true), .init(requests, "", grain: 2), .init(bytes, "B", grain: 200),
            .init(saved, "kB", grain: 5), .init(crowd, "ms", grain: 20), .init(crowdRequests, "", grain: 20),
            .init(idleRequests, "", grain: 20), .init(idleSaves, "", grain: 2),
            .init(catchUp, "ms", grain: 100), .init(repair, "", grain: 8), .init(recovery, "ms", grain: 200),
            .init(Measured.memory, "MB", grain: 20),
        ],
        reasons: reasons)

    /// The likely causes, starting with those that affect the most metrics.
    private static let reasons: [Yardstick.Reason] = [
        .init(
            [commit], and: [crowd, catchUp, recovery],
            """
            A new command waits for the next heartbeat: send AppendEntries as soon as \(word: .start) has appended it.
            """,
            section: "5.3", file: "Sources/Lab2Raft/Reference/Raft.swift"),
        .init(
            [crowd, crowdRequests], and: [catchUp, recovery, bytes],
            "Each entry takes its own round trip: send all entries that the follower lacks in one request.",
            section: "5.3", file: core),
        .init(
            [crowdRequests], and: [requests, bytes],
            "Each command causes its own requests: batch the commands that arrive while a request is in flight.",
            section: "5.3", file: "Sources/Lab2Raft/Reference/PeerProgress.swift"),
        .init(
            [bytes], and: [catchUp],
            "The leader sends entries that the follower already has: after a success, advance past what it confirmed "
                + "(nextIndex).",
            section: "5.3", file: "Sources/Lab2Raft/Reference/PeerProgress.swift"),
        .init(
            [elect2], and: [elect, recovery],
            "Followers wait too long before an election: a timeout of a few heartbeat intervals is enough, if it is "
                + "drawn anew each time.",
            section: "5.2", file: "Sources/Lab2Raft/Reference/Timing.swift"),
        .init(
            [elect], and: [recovery],
            "The first election fails or starts late: draw the timeouts from a wide range, so that candidates rarely "
                + "collide.",
            section: "5.2", file: "Sources/Lab2Raft/Reference/Timing.swift"),
        .init(
            [idleRequests], and: [requests],
            "An idle leader sends too many heartbeats: ten a second to each follower are enough.",
            section: "5.2", file: "Sources/Lab2Raft/Reference/Timing.swift"),
        .init(
            [idleSaves], and: [saved],
            "Servers save while nothing changes: after a heartbeat, save only if it changed the term or the log.",
            section: "5.1", file: "Sources/Lab2Raft/Reference/DurableCore.swift"),
        .init(
            [repair], and: [catchUp],
            "A conflict is repaired one entry at a time: let the follower report where the conflicting term begins, "
                + "and move nextIndex there.",
            section: "5.3", file: core),
        .init(
            [requests],
            "A command causes too many requests: send one to each follower, and no separate one to announce that it is "
                + "committed.",
            section: "5.3", file: core),
        .init(
            [crowd], and: [catchUp],
            "The leader commits earlier entries before it sends more: send new entries while replies are outstanding.",
            section: "5.3", file: core),
        .init(
            [saved],
            "The disk is written more often than needed: save once in a step, and only if term, vote or log have "
                + "changed.",
            section: "5.1", file: "Sources/Lab2Raft/Reference/DurableCore.swift"),
        .init(
            [catchUp],
            """
            nextIndex goes back one entry for each rejection: let the follower report where its log ends, or where the \

            """
                + "conflicting term begins.",
            section: "5.3", file: core),
        .init(
            [recovery],
            "After a restart the server waits for more than the election: read the saved state in init, and commit "
                + "with the first new entry.",
            section: "5.4.2", file: "Sources/Lab2Raft/Reference/DurableCore.swift"),
        .init(
            [Measured.memory],
            """
            Memory grows beyond the log: do \(word: .task)s end when their request is answered, or when the server \
            steps down?
            """,
            section: "5.3", file: "Sources/Lab2Raft/Reference/Raft.swift"),
    ]
}

extension RaftCluster {
    package static var yardstick: Yardstick { Raft5.yardstick }

    package static func figures(after part: String) -> [String] {
        switch Stage(reachedIn: part) {
        case .election: Raft5.ofReplication + Raft5.ofPersistence
        case .replication: Raft5.ofPersistence
        case .persistence: []
        }
    }
}
