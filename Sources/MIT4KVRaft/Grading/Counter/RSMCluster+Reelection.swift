import Harness
import Lab2RaftGrading
import MITKit

extension RSMCluster {
    /// Repeatedly deposes a leader while a call waits there, and lets it win the next election if it is quick.
    ///
    /// No request follows until the call has returned, because a new entry would commit the call's entry too.
    /// - Throws: `unanswered`.
    func reelectWhileCallsWait() async throws {
        while world.now.seconds < 10 {
            let leader: Int = try await servers.waitForLeader(within: .seconds(5))
            let others: Set<Int> = Set(0..<servers.size).subtracting([leader])
            let leads: () -> Bool = { [servers] in servers.inspect(leader)?.role == .leader }
            let heartbeats: MessageRule = world.messages.drop(.requests(from: [leader], to: others))
            let candidacies: MessageRule = world.messages.drop(.requests(from: others, to: others))
            submit(.increment, to: leader)
            let isDeposed: Bool = try await world.wait(within: .seconds(2)) { !leads() }
            heartbeats.end()
            try await world.wait(within: .milliseconds(300), until: leads)
            candidacies.end()
            try await expectReturns(after: "the network healed")
            // Stop if the leader was not deposed. That is expected with PreVote, because no candidate could win.
            guard isDeposed else { return }
        }
    }
}
