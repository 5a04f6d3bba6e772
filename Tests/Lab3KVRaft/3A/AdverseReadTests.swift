import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A: a server must not answer a get from its own state.
///
/// Every get is recorded, even if the test ignores its result. At the end, the linearizability check fails the test if
/// one returned a stale value (`notLinearizable`).
final class AdverseReadTests: LabTestCase {
    /// A get waits on a cut-off leader, which then learns of a newer term. The server must fail the get instead of
    /// returning a stale value.
    func testAGetThatIsGivenUpHasNoAnswer() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 3) { cluster in
            for round in 0..<4 {
                let reader = cluster.makeClient()
                let writer = cluster.makeClient()
                try await writer.put("k", "old \(round)")
                let leader = try await cluster.servers.checkOneLeader()
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.setReach(of: reader, to: [leader])
                // After this, the clerk tries the leader first.
                try await reader.get("k")

                // The leader is cut off, and the majority overwrites the value.
                cluster.servers.partition([[leader], others])
                cluster.setReach(of: writer, to: others)
                try await writer.put("k", "new \(round)")
                let next = try await cluster.servers.checkOneLeader(among: others)

                // A get waits on the old leader.
                async let read: String = reader.get("k")
                try await cluster.sleep(for: .milliseconds(50))
                // A follower reports the new term, but sends no entries.
                cluster.servers.partition([[leader, others.first { $0 != next }!], others])
                try await cluster.sleep(for: .milliseconds(250))

                // The network heals. The linearizability check requires the get to return the new value.
                cluster.servers.heal()
                for client in [reader, writer] { cluster.setReach(of: client, to: Array(0..<cluster.size)) }
                _ = try await read
            }
        }
    }

    /// Late replies let a deposed leader commit an old write. It must not treat that commit as permission to answer a
    /// newer get.
    func testAnEarlierWriteVouchesForNoGet() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            let lateReplies = cluster.world.mark("late replies reach a deposed leader while a get is in progress")
            for round in 0..<2 {
                let early = cluster.makeClient()
                let reader = cluster.makeClient()
                let writer = cluster.makeClient()
                try await writer.put("k", "old \(round)")
                let leader = try await cluster.servers.checkOneLeader()
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.setReach(of: writer, to: others)
                for client in [early, reader] {
                    cluster.setReach(of: client, to: [leader])
                    // After this, the clerk tries the leader first.
                    try await client.get("k")
                }

                // The followers store a write, but the network holds their replies.
                let messages = cluster.world.messages
                let answers = messages.hold(.replies(from: Set(others), to: [leader]))
                async let write: Void = early.put("other", "\(round)")
                try await cluster.sleep(for: .milliseconds(50))
                // Block the write's retries, which would add an entry that the old leader cannot commit.
                cluster.setReach(of: early, to: [])

                // The leader is cut off, and the majority overwrites the value.
                messages.drop(.requests(from: [leader], to: Set(others)))
                messages.drop(.requests(from: Set(others), to: [leader]))
                try await writer.put("k", "new \(round)")

                // A get reaches the old leader. Then the held replies arrive, and it commits the earlier write.
                async let read: String = reader.get("k")
                try await cluster.sleep(for: .milliseconds(50))
                lateReplies.reach(if: answers.heldCount > 0)
                answers.end()
                try await cluster.sleep(for: .milliseconds(100))

                // The network heals. The linearizability check requires the get to return the new value.
                messages.endAll()
                for client in [early, reader, writer] { cluster.setReach(of: client, to: Array(0..<cluster.size)) }
                _ = try await (write, read)
            }
        }
    }

    /// A new leader is elected just after a majority has acknowledged the old one. The old leader must not answer gets
    /// from its own state.
    func testFollowersMayElectAnotherAtOnce() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let takeover = cluster.world.mark("a rival is elected while the old leader still reaches a majority")
            for round in 0..<4 {
                let reader = cluster.makeClient()
                try await reader.put("k", "old \(round)")
                let leader = try await cluster.servers.checkOneLeader()
                let rival = (leader + 1) % cluster.size
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.setReach(of: reader, to: [leader])
                // After this, the clerk tries the leader first.
                try await reader.get("k")

                // One follower loses contact with the leader, and is elected by servers that still receive heartbeats.
                cluster.servers.setLink(from: leader, to: rival, isUp: false)
                cluster.servers.setLink(from: rival, to: leader, isUp: false)
                let isElected = try await cluster.world.wait(within: .seconds(2), lookingEvery: .milliseconds(1)) {
                    cluster.servers.status(of: rival)?.isLeader == true
                }
                takeover.reach(if: isElected)

                // The old leader is cut off at once. Writers use the new leader, while the reader keeps asking the old
                // one.
                cluster.servers.partition([[leader], others])
                let writers = (0..<8).map { _ in cluster.makeClient() }
                for writer in writers { cluster.setReach(of: writer, to: others) }
                async let writes: Void = cluster.each(writers) { try await $0.put("k", "new \(round), \($0.number)") }
                async let reads: Void = cluster.each(
                    [reader], until: cluster.world.now + .milliseconds(300), pause: .milliseconds(20)
                ) { reader, _ in try await reader.get("k") }
                try await cluster.sleep(for: .milliseconds(500))

                // The network heals. The linearizability check finds a get that missed a completed put.
                cluster.servers.heal()
                for client in writers + [reader] { cluster.setReach(of: client, to: Array(0..<cluster.size)) }
                _ = try await (writes, reads)
            }
        }
    }
}
