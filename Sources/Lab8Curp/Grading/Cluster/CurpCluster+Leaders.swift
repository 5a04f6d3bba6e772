import Harness
import LabKit

// Who leads, in which view, and what becomes of the log.

extension CurpCluster {
    /// A leader, and the view that it has opened.
    public struct Reign: Sendable {
        /// The leader.
        public let leader: Int
        /// Its view.
        public let view: View
    }

    /// All that run are in the leader's view, a client knows that view, and nothing is on record.
    public func settle(_ client: CurpClient<Clerk>) async throws -> Reign {
        let reign = try await waitForView(after: .none)
        try await client.put("settled", "\(client.machine)")
        try await expectQuiet()
        return reign
    }

    /// Waits until a leader has opened a newer view, and all that run are in it.
    /// - Throws: `notRecovered` if that takes over 5 s.
    public func waitForView(after last: View) async throws -> Reign {
        world.enforces(.seconds(5), .notRecovered)
        var reign: Reign?
        try await world.wait(within: .seconds(5), lookingEvery: .milliseconds(2)) {
            reign = self.reign(after: last)
            return reign != nil
        }
        if let reign { return reign }
        throw LabFailure(
            .notRecovered, nodes: servers.runningServers, section: "3.4",
            message: "in 5 s no leader has opened a view that all servers are in. \(situation)",
            question: """
                What does a new leader wait for before it puts its marker into the log, and what does each server do \
                that executes it?
                """)
    }

    /// A leader, and the view that it is in now.
    public func reign(of leader: Int) -> Reign { Reign(leader: leader, view: inspect(leader)?.view ?? .none) }

    private func reign(after last: View) -> Reign? {
        let running = servers.runningServers.filter { servers.isConnected($0) }
        guard let leader = newestLeader(among: running), let view = inspect(leader)?.view, view > last,
            view.term == servers.status(of: leader)?.term,
            running.allSatisfy({ inspect($0)?.view == view || membership(of: leader)?.contains($0) == false })
        else { return nil }
        return Reign(leader: leader, view: view)
    }

    /// The one of these servers that leads the newest term; nil if none leads.
    public func newestLeader(among candidates: [Int]) -> Int? {
        let leaders = candidates.compactMap { server in
            servers.status(of: server).flatMap { $0.isLeader ? (server: server, term: $0.term) : nil }
        }
        return leaders.max { $0.term < $1.term }?.server
    }

    /// Waits until one of these servers has been elected and asks what is on record, and until some have told it: their
    /// answers are held.
    /// - Parameter reports: holds the answers to `Collect`.
    /// - Returns: the new leader.
    /// - Throws: `notRecovered` if nobody asks in 5 s.
    public func waitForQuestions(among candidates: [Int], _ reports: [MessageRule]) async throws -> Int {
        world.enforces(.seconds(5), .notRecovered)
        let haveAsked = try await world.wait(within: .seconds(5), lookingEvery: .milliseconds(2)) {
            reports.contains { $0.heldCount > 0 } && newestLeader(among: candidates) != nil
        }
        if haveAsked, let leader = newestLeader(among: candidates) { return leader }
        throw LabFailure(
            .notRecovered, nodes: candidates, section: "3.4",
            message: """
                the leader is gone, and in 5 s no new one has asked the others what they have on record (Collect). \
                \(situation)
                """,
            question: "How does a server notice that Raft has made it the leader?")
    }

    /// Somebody is elected and opens a view. One server gets the marker, and nothing after that: it doesn't know that
    /// this is committed, and so is in the view before.
    /// - Returns: the leader and its view, that server, and what keeps it from hearing more, and from standing for
    ///   election.
    public func openViewUnseenByOne() async throws -> (reign: Reign, late: Int, silence: [MessageRule]) {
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
        return (Reign(leader: leader, view: view), late, [entries, votes])
    }

    /// Waits, for at most a second, until all servers but one are in a view.
    public func wait(for view: View, without late: Int) async throws {
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
            (0..<size).allSatisfy { $0 == late || inspect($0)?.view == view }
        }
    }

    /// From now on nobody gets anything from a leader, and nothing more is committed. It lasts until the rule ends, and
    /// others stand for election when they have heard nothing for long.
    public func holdLog(of leader: Int) -> MessageRule {
        messages.hold(.requests(from: [leader], to: Set(others(than: leader))))
    }

    /// All servers but one.
    public func others(than server: Int) -> [Int] { (0..<size).filter { $0 != server } }

    /// Who takes part by a server's log, where members change; nil if it isn't running.
    public func membership(of server: Int) -> Membership? {
        look(at: server) { $0.membership() }.flatMap { $0?.membership }
    }

    /// What every server is doing.
    public var situation: String {
        let records = (0..<size).compactMap { server in
            inspect(server).map { state in
                "S\(server) is in \(state.view.oneLine)\(state.frozenFor > state.view.term ? ", frozen" : "")."
            }
        }
        return ([servers.situation] + records).joined(separator: " ")
    }
}
