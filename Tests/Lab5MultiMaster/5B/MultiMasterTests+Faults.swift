import Foundation
import Lab5MultiMasterGrading
import Lab5MultiMasterSolution
import LabKit

// Tests in which replicas are down, cut off or restarted, and clients retry elsewhere.
extension MultiMasterTests {
    /// A read at any replica must see every write that has returned, even while `CommitSlot` is delayed.
    ///
    /// In the last rounds, the writer's replica is cut off and the others restart. One of them has accepted the write,
    /// but neither knows that it is decided.
    func testReadsElsewhere() {
        masters(Master.self, points: 7) { cluster in
            for round in 0..<6 {
                // A write returns. In every second round, no `CommitSlot` arrives to announce it.
                let writer = round % cluster.size
                let isCut = round >= cluster.size
                let commits = round % 2 == 0 ? nil : cluster.messages.hold(.requests(CommitSlot.self))
                try await cluster.end(of: cluster.append("\(round) ", by: writer))

                // In the last rounds, the readers lose the writer and restart, so they have only their disks to go on.
                let readers = (0..<cluster.size).filter { !isCut || $0 != writer }
                if isCut {
                    cluster.setLinks(of: writer, areUp: false)
                    for reader in readers { cluster.crash(reader) }
                    for reader in readers { cluster.start(reader) }
                }

                // Every read must return, and must see the write.
                let reads = readers.map { cluster.read(by: $0) }
                for read in reads { try await cluster.end(of: read, within: 40) }
                cluster.setLinks(of: writer, areUp: true)
                commits?.end()
            }

            // Every replica must have all six writes.
            try await cluster.expect(Set((0..<6).map(String.init)))
        }
    }

    /// Clients read while others write. A read must see every write that returned before it began, and must not wait
    /// for later writes.
    ///
    /// R2's first read sends its request before R0's write begins, and is still waiting when that write returns. The
    /// second read begins then, so it cannot share the first one's reply.
    func testReadsAmongWrites() {
        masters(Master.self, points: 1) { cluster in
            let overlap = cluster.world.mark(
                "a read begins after a write, while a read from before it still waits")

            // R0 asks only R1, and all messages to R2 are slow.
            let pairing = try await cluster.pair([0: 1])
            let late = [MessageMatch.requests(from: [0, 1], to: [2]), .replies(from: [0, 1], to: [2])]
                .map { cluster.messages.delay($0, by: cluster.roundTrip * 2) }

            // R0's write begins and returns while R2's first read waits.
            let first = cluster.read(by: 2)
            try await cluster.pass(0.6)
            try await cluster.end(of: cluster.append("a ", by: 0))

            // The second read begins after that write, so it must see it.
            let second = cluster.read(by: 2)
            overlap.reach(if: !first.isOver)
            try await cluster.pass(3)
            for rule in late + pairing { rule.end() }
            for read in [first, second] { try await cluster.end(of: read, within: 40) }

            // Reads must also return while new writes keep arriving.
            try await cluster.expectReadsToEnd(whileWriting: 30)
            try await cluster.expect(Set(["a"] + (0..<30).map(String.init)))
        }
    }

    /// One replica is down. The others must switch to each other, write in one round trip again, and finish its open
    /// slots.
    ///
    /// The surviving replicas must finish the crashed replica's slots even under a constant load of writes.
    func testADeadReplica() {
        masters(Master.self, points: 2) { cluster in
            let replicas = 0..<cluster.size
            for dead in replicas {
                // A replica crashes after its write is accepted but before it learns that, which leaves its slot open.
                let answers = cluster.messages.drop(.replies(to: AcceptSlot.self, to: [dead]))
                _ = cluster.append("dead\(dead) ", by: dead)
                try await cluster.until("R\(dead)'s write is accepted") { answers.count > 0 }
                cluster.crash(dead)
                answers.end()

                // A survivor's first write may try the crashed replica. Its later writes must take one round trip, and
                // its read must return.
                for replica in replicas where replica != dead {
                    try await cluster.end(of: cluster.append("first\(dead)\(replica) ", by: replica), within: 12)
                    for _ in 0..<3 {
                        try await cluster.expectOneRoundTrip(cluster.append("next ", to: "y", by: replica))
                    }
                    try await cluster.end(of: cluster.read(by: replica), within: 30)
                }

                // The replica restarts and has time to catch up.
                cluster.start(dead)
                try await cluster.pass(20)
            }

            // No write may be lost, including those that the crashes interrupted.
            let all = replicas.flatMap { dead in
                ["dead\(dead)"] + replicas.filter { $0 != dead }.map { "first\(dead)\($0)" }
            }
            try await cluster.expect(Set(all))

            // Finally, R0 crashes with sixty open slots, which the others must finish under load.
            try await cluster.finishAmongWrites()
        }
    }

    /// A replica that is cut off must complete no write or read, while the other two continue. It must finish
    /// everything when it reconnects.
    ///
    /// Finally, the isolated replica's client tasks are cancelled during the outage, and the replica must still finish
    /// the open slot.
    func testAReplicaAlone() {
        masters(Master.self, points: 5) { cluster in
            let replicas = 0..<cluster.size
            for alone in replicas {
                // One replica is cut off.
                cluster.setLinks(of: alone, areUp: false)

                // Start the read long before the write, which would otherwise block a read that has stopped retrying.
                let reading = cluster.read(by: alone)
                try await cluster.pass(100)
                let stuck = cluster.append("alone\(alone) ", by: alone)

                // The other two are a majority, so their writes must return.
                for replica in replicas where replica != alone {
                    try await cluster.end(of: cluster.append("other\(alone)\(replica) ", by: replica), within: 40)
                }

                // The isolated replica's write and read must still be waiting.
                try await cluster.pass(60)
                guard !stuck.isOver, !reading.isOver else {
                    throw LabFailure(
                        stuck.isOver ? .returnedTooEarly : .readTooEarly, nodes: [alone],
                        section: stuck.isOver ? "step 1" : "step 3",
                        message: """
                            R\(alone) returned from a \(stuck.isOver ? "write" : "read") while it could reach no other \
                            replica.
                            """,
                        question: """
                            Does a write wait for another replica's vote? Does a read keep asking until another \
                            replica sends its view?
                            """)
                }

                // The network heals, and both must return.
                cluster.setLinks(of: alone, areUp: true)
                for call in [stuck, reading] { try await cluster.end(of: call, within: 60) }
            }

            // Every replica must have all the writes.
            let all = replicas.flatMap { alone in
                ["alone\(alone)"] + replicas.filter { $0 != alone }.map { "other\(alone)\($0)" }
            }
            try await cluster.expect(Set(all))

            // A replica must also finish a slot whose caller has given up.
            try await cluster.giveUp(at: cluster.random(below: cluster.size))
        }
    }

    /// Replicas restart in turn while clients write at all of them. No write may be lost, and no slot may be used
    /// twice.
    ///
    /// A replica's view must survive a crash too: at first, only R1 can pass R0's write on to R2. Finally, all replicas
    /// restart when every slot is decided, and must rebuild their stores.
    func testRestarts() {
        masters(Master.self, points: 6) { cluster in
            // Only R0 and R1 know of the first write. R1 restarts, and its own write must still depend on that one.
            let steering = try await cluster.pair([0: 1, 1: 2]) + [cluster.loseCommits()]
            try await cluster.end(of: cluster.append("a ", by: 0))
            cluster.crash(1)
            cluster.start(1)
            try await cluster.end(of: cluster.append("b ", by: 1))
            for rule in steering { rule.end() }

            // Each replica in turn crashes during a burst of writes. The writes at the others must return.
            for round in 0..<6 {
                let victim = round % cluster.size
                let calls = (0..<12).map { cluster.append("\(round).\($0) ", by: $0 % cluster.size) }
                try await cluster.world.sleep(for: .microseconds(500 * cluster.random(below: 30)))
                cluster.crash(victim)
                for call in calls where call.replica != victim { try await cluster.end(of: call) }
                cluster.start(victim)

                // The crashed replica's clients cannot know whether their writes took effect, so they retry elsewhere.
                for call in calls where !call.isOver {
                    try await cluster.end(of: cluster.ask(again: call, by: (victim + 1) % cluster.size))
                }
            }

            // Every write must appear exactly once.
            let all = Set(["a", "b"] + (0..<6).flatMap { round in (0..<12).map { "\(round).\($0)" } })
            try await cluster.expect(all)

            // All replicas restart, and must rebuild the same stores from their disks.
            for replica in 0..<cluster.size { cluster.crash(replica) }
            for replica in 0..<cluster.size { cluster.start(replica) }
            try await cluster.expect(all)
        }
    }

    /// A client gets no reply and retries the same write at another replica. The write must be applied exactly once.
    func testAskingElsewhere() {
        masters(Master.self, points: 6) { cluster in
            let size = cluster.size
            for round in 0..<6 {
                // A write is accepted, but its replica receives no reply. In the last rounds, that replica also
                // crashes.
                let first = round % size
                let second = (round + 1) % size
                let answers = cluster.messages.drop(.replies(to: AcceptSlot.self, to: [first]))
                let call = cluster.append("\(round) ", by: first)
                try await cluster.until("R\(first)'s write is accepted") { answers.count > 0 }
                if round >= size { cluster.crash(first) }

                // The client retries at the next replica, so the write is proposed in two columns.
                try await cluster.end(of: cluster.ask(again: call, by: second))

                // The first replica recovers, and can finish its own slot.
                answers.end()
                cluster.start(first)
                try await cluster.pass(Double(cluster.random(below: 12)))
            }

            // Each write must appear exactly once.
            try await cluster.expect(Set((0..<6).map(String.init)))
        }
    }

    /// Clients write and read at all replicas, under faults that the seed selects. Every invariant must hold.
    func testClients() {
        masters(Master.self, hasFaultProfile: true, points: 5) { try await $0.use(rounds: 20) }
    }

    /// Clients write and read while messages are lost and replicas are cut off one at a time. Every invariant must
    /// hold.
    func testPartitions() {
        masters(Master.self, isUnreliable: true, points: 5) { try await $0.use(rounds: 15, isCut: true) }
    }

    /// Clients write and read under message loss, duplication, reordering and crashes. Every invariant must hold.
    func testRandomSchedules() {
        masters(Master.self, points: 8) { cluster in
            // Messages are delayed, lost and duplicated, and replicas crash right after a reply or a save.
            let world = cluster.world
            world.setLatency(.milliseconds(1) ... .milliseconds(15))
            world.network.conditions.requestLoss = 0.07
            world.network.conditions.replyLoss = 0.07
            world.network.conditions.duplication = 0.06
            world.network.conditions.repliesOutliveServers = true
            world.nemesis.crashAfterReply = 0.01
            world.nemesis.crashAfterSave = 0.005

            // Clients write and read at random replicas. When the faults end, every write must return.
            try await cluster.use(rounds: 20)
        }
    }
}

extension MultiMasterCluster {
    /// R0 crashes after another replica has accepted sixty of its writes. The others are under constant load, but must
    /// finish those slots concurrently, or reads would block for a long time.
    fileprivate func finishAmongWrites() async throws {
        async let writes = load(clients: 1, for: 45)
        try await pass(5)
        let answers = messages.drop(.replies(to: AcceptSlot.self, to: [0]))
        for number in 0..<60 { append("\(number) ", to: "y", by: 0) }
        try await until("another replica accepts one of R0's writes") { answers.count > 0 }
        try await pass(2)
        crash(0)
        answers.end()
        try await end(of: read(by: 1), within: 40)
        _ = try await writes
        start(0)
    }

    /// Starts a write every 0.4 round trips, at each replica in turn. A read at each replica must return meanwhile.
    fileprivate func expectReadsToEnd(whileWriting writes: Int) async throws {
        var reads: [ClientCall] = []
        for number in 0..<writes {
            append("\(number) ", by: number % size)
            if number == 5 { reads = (0..<size).map { read(by: $0) } }
            try await pass(0.4)
        }
        world.enforces(Double(writes - 5) * 0.4, "round trips", .tooSlow)
        guard let stuck = reads.first(where: { !$0.isOver }) else { return }
        let roundTrips = ((now - stuck.start) / roundTrip).formatted(.number.precision(.fractionLength(0)))
        let failure = LabFailure(
            .tooSlow, nodes: [stuck.replica], section: "step 3",
            message: """
                a read at R\(stuck.replica) has not returned after \(roundTrips) round trips, during which clients \
                kept writing at all replicas.
                """,
            question: "Does a read wait for a fixed copy of the view, and not for a view that keeps growing?")
        try world.report(failure)
        for read in reads { try await end(of: read) }
    }
}
