import Harness
import LabKit

extension RaftCluster {
    /// Gets a server elected after a scenario has failed to. Silencing the voters is not enough if they send their
    /// votes as requests, and very slow clocks prolong the time in which they may refuse all candidates.
    ///
    /// Afterwards, the voters' clocks are exact.
    /// - Returns: whether the server leads a newer term than `term`.
    package func forceElection(of server: Int, after term: Int = 0) async throws -> Bool {
        let voters: [Int] = runningServers.filter { $0 != server }
        let rivals: MessageRule = world.messages.drop(.requests(from: Set(voters), to: Set(voters)))
        let asked: MessageRule = world.messages.count(.requests(from: [server], to: Set(voters)))
        let answers: MessageRule = world.messages.hold(.requests(from: Set(voters), to: [server]))
        // A slow clock at a leader would prolong its lease.
        for voter in voters where status(of: voter)?.isLeader != true { setClockRate(0.3, of: voter) }
        defer {
            answers.lose()
            for rule in [rivals, asked, answers] { rule.end() }
            for voter in voters { setClockRate(1, of: voter) }
        }
        // A voter's request arrives only if it closely follows one of the candidate's.
        var count: Int = 0
        var deadline: VirtualTime = world.now
        return try await world.wait(within: .seconds(15), lookingEvery: .milliseconds(1)) {
            if asked.count > count {
                count = asked.count
                deadline = world.now + .milliseconds(20)
            }
            if world.now < deadline { answers.release() } else { answers.lose() }
            return status(of: server).map { $0.isLeader && $0.term > term } ?? false
        }
    }
}
