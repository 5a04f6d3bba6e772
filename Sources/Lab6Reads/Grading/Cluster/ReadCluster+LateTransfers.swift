import Harness
import LabKit
import LabRPC

// Lab 6B: the request that starts a successor's election arrives late. The tests cannot recognise that request, and a
// leader may send others before it, or repeat it.

extension ReadCluster {
    /// Delays a transfer until the leader has abandoned it, and then cuts off the leader. The successor can still be
    /// elected at once, so the leader must not have resumed its lease.
    ///
    /// Each attempt lets one more of the leader's requests through, until the delayed ones start an election.
    package func completeAnAbandonedTransfer() async throws {
        let lateElection: Mark = world.mark("a transfer's messages start the successor's election seconds late")
        for prompt in 0..<3 {
            let leader: Int = try await settle(makeClient(), "before")
            let reader: ReadClient<Clerk> = try await makeLeaseReader(leader, "before")
            let successor: Int = others(than: leader)[0]
            let term: Int? = servers.inspect(leader)?.term
            try await waitForQuiet()

            // A slow clock keeps the successor from timing out. It only prolongs a promise, so it breaks no lease.
            servers.setClockRate(0.01, of: successor)
            let late: MessageRule = messages.hold(.requests(from: [leader], to: [successor]))
            transferLeadership(from: leader, to: successor)
            for _ in 0..<prompt {
                try await wait(within: heartbeatLimit) { late.heldCount > 0 }
                late.release(1)
            }
            try await sleep(for: .seconds(3))
            try await waitForHeartbeats(of: leader)
            servers.setClockRate(1, of: successor)
            late.end()
            guard servers.inspect(leader)?.term == term else { continue }

            // The successor's first messages are still in flight when the leader is cut off.
            guard try await wait(within: .milliseconds(100), until: { servers.inspect(successor)?.term != term })
            else { continue }
            lateElection.reach()
            return try await cutOff(leader, reader, "after")
        }
    }

    /// Transfers leadership to one server, and from there to another. The late messages are copies of the requests that
    /// made the first server the leader.
    func completeTwoTransfers(from leader: Int) async throws -> LateTransfer {
        let (first, second): (Int, Int) = (others(than: leader)[0], others(than: leader)[1])
        let log: RequestLog = RequestLog(from: leader, to: first)
        messages.add(log)
        try await handOver(from: leader, to: first)
        let requests: [Message] = log.requests
        try await makeClient(nearest: first).put("y", "between two transfers")
        try await handOver(from: first, to: second)
        try await makeClient(nearest: second).put("y", "after two transfers")
        return (first, second, { for request in requests { request.repeatRequest() } })
    }
}

/// The requests that one server has sent to another.
private final class RequestLog: MessageWatcher {
    private let sender: Int
    private let receiver: Int
    private(set) var requests: [Message] = []

    init(from sender: Int, to receiver: Int) {
        self.sender = sender
        self.receiver = receiver
    }

    func messageDidLeave(_ message: Message) {
        guard !message.isReply, message.sender == sender, message.receiver == receiver else { return }
        requests.append(message.kept())
    }

    func messageDidArrive(_ message: Message) {}
}
