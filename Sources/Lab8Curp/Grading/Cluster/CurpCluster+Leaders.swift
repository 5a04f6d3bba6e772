import Harness
import LabKit

// Leaders, views and the log.

extension CurpCluster {
    /// A leader and the view that it has opened.
    public struct LeaderView: Sendable {
        /// The leader.
        public let leader: Int
        /// The leader's view.
        public let view: View
    }

    /// Waits until all running servers are in the leader's view, the client knows that view, and all records are empty.
    public func settle(_ client: CurpClient<Clerk>) async throws -> LeaderView {
        let active = try await waitForView(after: .none)
        try await client.put("settled", "\(client.machine)")
        try await expectQuiet()
        return active
    }

    /// Waits until a leader has opened a view newer than `last` and all running members are in it.
    /// - Throws: `notRecovered` if that takes over 5 s.
    public func waitForView(after last: View) async throws -> LeaderView {
        world.enforces(.seconds(5), .notRecovered)
        var active: LeaderView?
        try await world.wait(within: .seconds(5), lookingEvery: .milliseconds(2)) {
            active = self.leaderView(after: last)
            return active != nil
        }
        if let active { return active }
        throw LabFailure(
            .notRecovered, nodes: servers.runningServers, section: "3.4",
            message: "within 5 s, no leader opened a view that all running members entered. \(situation)",
            question: """
                Does a new leader append its marker without waiting for servers that are down? Does it ask a \
                witness again if it gets no reply? Does every server enter the view when it executes the marker?
                """)
    }

    /// The given leader and its current view.
    package func leaderView(of leader: Int) -> LeaderView {
        LeaderView(leader: leader, view: inspect(leader)?.view ?? .none)
    }

    private func leaderView(after last: View) -> LeaderView? {
        let running = servers.runningServers.filter { servers.isConnected($0) }
        guard let leader = newestLeader(among: running), let view = inspect(leader)?.view, view > last,
            view.term == servers.status(of: leader)?.term,
            running.allSatisfy({ inspect($0)?.view == view || membership(of: leader)?.contains($0) == false })
        else { return nil }
        return LeaderView(leader: leader, view: view)
    }

    /// The candidate that is leader in the newest term, or nil if none is a leader.
    package func newestLeader(among candidates: [Int]) -> Int? {
        let leaders = candidates.compactMap { server in
            servers.status(of: server).flatMap { $0.isLeader ? (server: server, term: $0.term) : nil }
        }
        return leaders.max { $0.term < $1.term }?.server
    }

    /// Waits until one of the candidates is elected and at least one reply to its `Collect` is being held.
    /// - Parameter reports: the rules that hold the replies to `Collect`.
    /// - Returns: the new leader.
    /// - Throws: `notRecovered` if that takes over 5 s, or 15 s if a candidate's clock is slow.
    package func waitForQuestions(among candidates: [Int], _ reports: [MessageRule]) async throws -> Int {
        world.enforces(.seconds(5), .notRecovered)
        // A voter whose clock the test has slowed keeps its promise to the old leader for longer.
        let isSlowed: Bool = candidates.contains { world.machine($0)?.clockRate ?? 1 < 0.9 }
        let limit: Duration = .seconds(isSlowed ? 15 : 5)
        let haveAsked = try await world.wait(within: limit, lookingEvery: .milliseconds(2)) {
            reports.contains { $0.heldCount > 0 } && newestLeader(among: candidates) != nil
        }
        if haveAsked, let leader = newestLeader(among: candidates) { return leader }
        let fact: String =
            newestLeader(among: candidates).map { "S\($0) is the leader, but the test has seen no reply to Collect" }
            ?? "none of \(servers.names(candidates)) is the leader"
        throw LabFailure(
            .notRecovered, nodes: candidates, section: "3.4",
            message: """
                the test waited \(limit.inSeconds) s for a new leader to collect the records. Now \(fact). \
                \(situation)
                """,
            question: "Does the server notice that Raft has made it the leader, and then collect the records?")
    }

    /// Makes a new leader open a view. One server receives the marker but does not learn that it is committed, so it
    /// stays in the previous view.
    /// - Returns: the leader and its view, that server, and the rules that block its entries and its vote requests.
    package func openViewUnseenByOne() async throws -> (reign: LeaderView, late: Int, silence: [MessageRule]) {
        let first = try await settle(makeClient())
        let reports = messages.hold(.replies(to: Collect.self))
        servers.restart(first.leader)
        let leader = try await waitForQuestions(among: Array(0..<size), [reports])
        let late = others(than: leader)[servers.random(below: size - 1)]
        let entries = messages.hold(.requests(from: [leader], to: [late]))
        let votes = messages.drop(.requests(from: [late], to: Set(others(than: late))))
        reports.end()
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
            inspect(leader)?.view ?? .none > first.view
        }
        let marker = servers.inspect(leader)?.commitIndex ?? 0
        while entries.heldCount > 0, lastIndex(at: late) < marker {
            entries.release(1)
            try await sleep(for: .microseconds(100))
        }
        let view = inspect(leader)?.view ?? .none
        try await wait(for: view, without: late)
        return (LeaderView(leader: leader, view: view), late, [entries, votes])
    }

    /// Waits up to one second until all servers except `late` are in the view.
    public func wait(for view: View, without late: Int) async throws {
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
            (0..<size).allSatisfy { $0 == late || inspect($0)?.view == view }
        }
    }

    /// Holds all requests from the leader to other servers until the returned rule ends, so nothing more is committed.
    /// The followers start an election if this lasts too long.
    public func holdLog(of leader: Int) -> MessageRule {
        servers.group.check([leader])
        return messages.hold(.requests(from: [leader], to: Set(others(than: leader))))
    }

    /// All servers except the given one.
    package func others(than server: Int) -> [Int] { (0..<size).filter { $0 != server } }

    /// The last membership in a server's log, or nil if the server is not running.
    public func membership(of server: Int) -> Membership? {
        look(at: server) { $0.membership() }.flatMap { $0?.membership }
    }

    /// Describes the state of every server.
    public var situation: String {
        let records = (0..<size).compactMap { server in
            inspect(server).map { state in
                "S\(server) is in \(state.view.oneLine)\(state.frozenFor > state.view.term ? ", frozen" : "")."
            }
        }
        return ([servers.situation] + records).joined(separator: " ")
    }
}
