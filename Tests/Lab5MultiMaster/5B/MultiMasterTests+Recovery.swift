import Foundation
import Lab5MultiMasterGrading
import Lab5MultiMasterSolution
import LabKit

// Tests in which one replica leaves a slot unfinished, and the others must finish it.
extension MultiMasterTests {
    /// A replica that gets no reply must ask the third replica in a new ballot, so that the others can later find the
    /// decided value.
    ///
    /// R1 accepts R0's write, but its reply is lost. R0 asks R2, which has a larger view, decides that value, and
    /// crashes before it announces it. R1 and R2 now have different votes. In the first round only R2's requests
    /// arrive, and in the second only R1's.
    func testAskingTheOther() {
        masters(Master.self, points: 7) { cluster in
            let twoVotes = cluster.world.mark(
                "the surviving replicas have different votes for a decided slot")
            var all: Set<String> = []
            for (blockedReplica, mark) in [(1, ""), (2, "2")] {
                // R0 learns to ask R1 first. R2 starts a write that no other replica receives, so its view is larger.
                for rule in try await cluster.pair([0: 1]) { rule.end() }
                let commits = cluster.loseCommits()
                let other = cluster.hold("c\(mark) ")
                _ = cluster.append("c\(mark) ", by: 2)
                try await cluster.until("R2 sends AcceptSlot for its write") { other.heldCount > 0 }

                // R1's replies to R0 are lost, so R0's write can return only with R2's vote. Record the ballots that R0
                // uses.
                let answers = cluster.messages.drop(.replies(to: AcceptSlot.self, from: [1], to: [0]))
                let ballots = Ballots()
                cluster.messages.count(
                    .requests(AcceptSlot.self, from: [0]) {
                        if $0.value.write?.value == "a\(mark) " { ballots.used.append($0.ballot) }
                        return true
                    })
                let call = cluster.append("a\(mark) ", by: 0)
                try await cluster.end(of: call)

                // R0 crashes before any `CommitSlot` arrives. Only one of the other two can ask about its slot.
                let slot = cluster.ownSlot(of: call)
                let questions = cluster.messages.hold(
                    .requests(AcceptSlot.self, from: [blockedReplica]) { $0.slot == slot })
                cluster.crash(0)
                twoVotes.reach(
                    if: slot.map { cluster.inspect(1, $0)?.value != cluster.inspect(2, $0)?.value } ?? false)
                for rule in [answers, commits, other] { rule.end() }

                // R0 must use increasing ballots. An invariant separately catches the unsafe case, in which one ballot
                // is sent to two replicas.
                if ballots.used.count < 2 || ballots.used != Set(ballots.used).sorted() {
                    try cluster.world.report(sameBallot(ballots.used))
                }

                // R1 and R2 must recover the value that R0 decided.
                all.formUnion(["a\(mark)", "c\(mark)"])
                try await cluster.expect(all, by: [1, 2])

                // R0 restarts, and must agree with them.
                questions.lose()
                questions.end()
                cluster.start(0)
                try await cluster.expect(all)
            }
        }
    }

    /// A replica crashes and leaves a hole in its column. The others must fill the hole, and the lost write must get a
    /// new slot after the restart.
    ///
    /// R1 receives R0's second write but never its first. Later, R0 restarts with a third write that no other replica
    /// knows of, and must finish it before its store can be read. Finally, R2 fills a hole with the vote of its owner,
    /// which has a smaller view.
    func testAHole() {
        masters(Master.self, points: 7) { cluster in
            // R0's first write reaches no other replica.
            try await cluster.pair([0: 1])
            let lost = cluster.messages.drop(.requests(AcceptSlot.self) { $0.value.write?.value == "a1 " })
            _ = cluster.append("a1 ", by: 0)
            try await cluster.until("R0 sends AcceptSlot for its write") { lost.count > 0 }

            // R1 accepts the second write, and R0 crashes before it learns that.
            let answers = cluster.messages.drop(.replies(to: AcceptSlot.self, to: [0]))
            _ = cluster.append("a2 ", by: 0)
            try await cluster.until("R1 accepts R0's second write") { answers.count > 0 }
            cluster.crash(0)
            answers.end()

            // R1's own write depends on both slots, so the survivors must leave the first empty and finish the second.
            let call = cluster.append("b ", by: 1)
            try await cluster.end(of: call, within: 30)
            try await cluster.expect(["a2", "b"], by: [1, 2])

            // R0 restarts, and must propose its first write in a new slot.
            lost.end()
            cluster.start(0)
            try await cluster.until("R0's first write, which it received before its crash, is applied", within: 60) {
                cluster.stored(by: 1).contains("a1")
            }
            try await cluster.expect(["a1", "a2", "b"])

            // R0 crashes with a third write that is only on its own disk.
            let blockedRequests = cluster.messages.drop(.requests(AcceptSlot.self, from: [0]))
            _ = cluster.append("a3 ", by: 0)
            try await cluster.until("R0 sends AcceptSlot for its third write") { blockedRequests.count > 0 }
            cluster.crash(0)
            blockedRequests.end()

            // After the restart, R0 must finish that slot before a read can return.
            cluster.start(0)
            try await cluster.end(of: cluster.read(by: 0), within: 60)

            // Allow extra time: if another replica has left the slot empty, the write needs a new slot.
            try await cluster.until("R0's third write, which it received before its crash, is applied", within: 60) {
                cluster.stored(by: 0).contains("a3")
            }
            try await cluster.expect(["a1", "a2", "a3", "b"])

            // A filled hole must depend on all that either of its voters knows.
            try await cluster.fillAHoleWithItsOwner()
        }
    }

    /// A slot's owner and another replica compete to decide it. The other replica must wait long enough first, and the
    /// write must be applied once.
    ///
    /// R1 knows of a hole in R0's column and proposes to leave it empty, while R0 proposes its write there. In the next
    /// two rounds the others' requests are lost, so they have only recorded the empty value, and R0's write wins. In
    /// the last two rounds R0 is too late: its write needs another slot, and must not return before that is decided.
    /// Finally, R1 restarts after it has accepted R0's write, and must still give R0 time.
    func testARaceForASlot() {
        masters(Master.self, points: 2) { cluster in
            let victory = cluster.world.mark(
                "a write keeps a slot that another replica has begun to fill")
            let defeat = cluster.world.mark("a write loses its slot to an empty value")
            for round in 0..<6 {
                // R0's first write is held, which leaves a hole in its column.
                let pairing = try await cluster.pair([0: round % 2 + 1])
                let held = cluster.hold("a\(round) ")
                let first = cluster.append("a\(round) ", by: 0)
                try await cluster.until("R0 sends AcceptSlot for its write") { held.heldCount > 0 }

                // Choose the winner: in some rounds, the other replicas' requests for that slot are held.
                let slot = cluster.ownSlot(of: first)
                let isSpared = 2..<4 ~= round
                let isLost = round >= 4
                let blockedRequests = cluster.messages.hold(
                    .requests(AcceptSlot.self, from: [1, 2], to: isLost ? [0] : [0, 1, 2]) {
                        (isSpared || isLost) && $0.slot == slot
                    })
                let news = cluster.messages.count(.requests(CommitSlot.self, to: [0]) { $0.slot == slot })

                // R0's second write reveals the hole. Another replica must try to fill it, but not too early.
                let second = cluster.append("A\(round) ", by: 0)
                let rivals = cluster.messages.count(.requests(AcceptSlot.self, from: [1, 2]) { $0.slot == slot })
                try await cluster.until("another replica finishes \(slot?.description ?? "R0's slot")", within: 16) {
                    rivals.count > 0
                }
                try cluster.expectPatience(with: second)

                // R0's request is released after the slot is decided, while the others are blocked, or at a random
                // moment.
                if isLost {
                    try await cluster.until("the decision for R0's slot is sent to R0") { news.count > 0 }
                    try await cluster.pass(1)
                } else if isSpared {
                    // Give the other two replicas time to start finishing the slot. Then deliver only
                    // R0's last request.
                    try await cluster.pass(8)
                    held.lose(held.heldCount - 1)
                } else {
                    try await cluster.world.sleep(for: .microseconds(500 * cluster.random(below: 12)))
                }
                held.end()

                // Let R0's write be accepted before the others' requests arrive.
                if isSpared { try await cluster.pass(2) }

                // The faults end. Both writes must return, whichever value won the slot.
                blockedRequests.lose()
                for rule in pairing + [blockedRequests] { rule.end() }
                for call in [first, second] { try await cluster.end(of: call) }
                victory.reach(if: cluster.slots(of: first).count == 1)
                defeat.reach(if: cluster.slots(of: first).count > 1)
            }

            // A restart must not shorten the wait either. In the end, each write must appear exactly once.
            try await cluster.expectNoEarlyTakeoverAfterRestart()
            try await cluster.expect(Set((0..<6).flatMap { ["a\($0)", "A\($0)"] } + ["patience"]))
        }
    }

    /// A write that loses its slot must be proposed again, with the replica's current view as its dependencies.
    ///
    /// R0 learns late that its slot was left empty, and has accepted one of R2's writes in the meantime. R1, which it
    /// asks next, does not know that write. Finally, a new write loses two slots in a row, and needs a third.
    func testALostSlot() {
        masters(Master.self, points: 5) { cluster in
            let newSlot = cluster.world.mark(
                "a write is proposed again after its replica's view has grown")

            // R0's first write is held.
            try await cluster.pair([0: 1])
            let held = cluster.hold("a1 ")
            let first = cluster.append("a1 ", by: 0)
            try await cluster.until("R0 sends AcceptSlot for its write") { held.heldCount > 0 }

            // Its second write reveals the hole. The others leave the slot empty, but R0 does not learn that yet.
            let slot = cluster.ownSlot(of: first)
            let blockedRequests = cluster.messages.drop(.requests(AcceptSlot.self, to: [0]) { $0.slot == slot })
            let news = cluster.messages.hold(.requests(CommitSlot.self, to: [0]) { $0.slot == slot })
            let second = cluster.append("a2 ", by: 0)
            try await cluster.until("the others decide R0's slot and send it CommitSlot") { news.heldCount > 0 }

            // R2 cannot reach R1, so it decides a write with R0's vote. R0's view grows.
            cluster.world.network.setLink(from: 2, to: 1, isUp: false)
            try await cluster.end(of: cluster.append("c ", by: 2))

            // R0 learns of the lost slot. Its first write must return from a new slot, which depends on R2's write.
            for rule in [held, blockedRequests, news] { rule.end() }
            for call in [first, second] { try await cluster.end(of: call) }
            newSlot.reach(if: cluster.slots(of: first).count > 1)
            cluster.world.network.setLink(from: 2, to: 1, isUp: true)

            // A write must also survive the loss of two slots, and each write must appear exactly once.
            try await cluster.loseTwoSlots()
            try await cluster.expect(["a1", "a2", "c", "twice", "next1", "next2"])
        }
    }

    /// A reply arrives after the proposer has promised a larger ballot. That reply must not decide the slot or lower
    /// the promise.
    ///
    /// R2's vote is in flight when R0 accepts a larger ballot from R1, which the test impersonates. In the first round,
    /// that ballot has the same number but a larger proposer ID, and the request is repeated after R0's view has grown.
    /// In the second round, a smaller ballot follows it. Finally, the late reply is a refusal.
    func testAnAnswerTooLate() {
        masters(Master.self, points: 2) { cluster in
            let lateVote = cluster.world.mark(
                "a vote arrives after its proposer has promised a larger ballot")

            // R1 is down, so that the test can send requests in its name.
            cluster.crash(1)
            for round in 1...2 {
                // R2 starts a write that is held, so its view is larger. It then accepts R0's write, but the reply is
                // held too.
                let other = cluster.hold("c\(round) ")
                let late = cluster.append("c\(round) ", by: 2)
                let ballots = Ballots()
                let answers = cluster.messages.hold(
                    .replies(to: AcceptSlot.self, from: [2], to: [0]) { request, _ in
                        guard request.value.write?.value == "a\(round) " else { return false }
                        ballots.used.append(request.ballot)
                        return true
                    })
                try await cluster.until("R2 sends AcceptSlot for its write") { other.heldCount > 0 }
                let call = cluster.append("a\(round) ", by: 0)
                try await cluster.until("R2 accepts R0's write") { answers.heldCount > 0 }

                // R0 receives larger ballots that would leave the slot empty. After ballot 1000, it must refuse ballot
                // 999.
                guard let slot = cluster.ownSlot(of: call), let ballot = ballots.used.last else { return }
                var frontier = Frontier()
                frontier.insert(slot)
                for number in round == 1 ? [ballot.number, ballot.number] : [1000, 999] {
                    let request = AcceptSlot(
                        slot: slot, ballot: Ballot(number: number, proposer: 2),
                        value: SlotValue(write: nil, dependencies: frontier), voted: .zero)
                    try await cluster.expect(mayAccept: number != 999, whenAsking: 0, for: request)
                    cluster.append("more ", to: "more", by: 0)
                }

                // R2's vote finally arrives, for a ballot that R0 has promised not to accept. Both writes must still
                // return.
                lateVote.reach(
                    if: cluster.inspect(0, slot).map { !$0.isCommitted && max($0.promised, $0.voted) > ballot } ?? false
                )
                for rule in [answers, other] { rule.end() }
                for call in [call, late] { try await cluster.end(of: call) }
            }

            // A late refusal must not lower the promise either. R1 then restarts, and all replicas must agree.
            try await cluster.refuseLate()
            cluster.start(1)
            try await cluster.expect(["a1", "c1", "a2", "c2", "late"])
        }
    }

    /// A replica misses every `CommitSlot` and asks about each slot. It must receive the decided values, with no newer
    /// dependencies added.
    func testWhatIsDecidedStays() {
        masters(Master.self, points: 5) { cluster in
            let question = cluster.world.mark(
                "a replica is asked to accept a slot that it knows to be decided")

            // R0 and R1 decide six writes between them, and R2 learns of none.
            try await cluster.pair([0: 1, 1: 0])
            let commits = cluster.messages.drop(.requests(CommitSlot.self, to: [2]))
            for number in 0..<3 {
                for replica in [0, 1] {
                    try await cluster.end(of: cluster.append("\(number).\(replica) ", by: replica))
                }
            }

            // A read makes R2 ask about each slot, although the other replicas' views have grown since they decided it.
            let decisions = cluster.messages.count(
                .replies(to: AcceptSlot.self, to: [2]) { if case .committed = $1 { true } else { false } })
            try await cluster.end(of: cluster.read(by: 2), within: 40)
            question.reach(if: decisions.count > 0)

            // R2 must end up with the same writes as the others.
            commits.end()
            try await cluster.expect(["0.0", "0.1", "1.0", "1.1", "2.0", "2.1"])
        }
    }

    /// A replica learns a decision without having voted, and then receives an old request for that slot. The decision
    /// must not change.
    ///
    /// While R0 is down, the others decide its slot with R1's vote. The old request to R0 comes from R2, which
    /// has a larger view.
    func testALateQuestion() {
        masters(Master.self, points: 4) { cluster in
            let oldRequest = cluster.world.mark(
                "an old request reaches a replica that has learned the decision")

            // R1 accepts R0's write, and R0 crashes before it learns that.
            try await cluster.pair([0: 1])
            let answers = cluster.messages.drop(.replies(to: AcceptSlot.self, from: [1], to: [0]))
            let call = cluster.append("a ", by: 0)
            try await cluster.until("R1 accepts R0's write") { answers.count > 0 }
            cluster.crash(0)
            answers.end()

            // R2's write makes it finish R0's slot. R1 does not receive the request, so R2 asks R0, and that request is
            // held.
            let slot = cluster.ownSlot(of: call)
            let late = cluster.messages.hold(.requests(AcceptSlot.self, from: [2], to: [0]) { $0.slot == slot })
            let news = cluster.messages.hold(.requests(CommitSlot.self, to: [0]) { $0.slot == slot })
            let others = cluster.messages.drop(.requests(AcceptSlot.self, to: [1, 2]) { $0.slot == slot })
            try await cluster.end(of: cluster.append("c ", by: 2), within: 40)
            try await cluster.until("R2 asks R0 about R0's slot, after R1 has not replied") { late.heldCount > 0 }

            // R1 and R2 decide the slot without R0.
            others.end()
            try await cluster.expect(["a", "c"], by: [1, 2])

            // R0 restarts, and receives first the decision and then the old request. It must keep the decided value.
            cluster.start(0)
            for rule in [news, late] {
                try await cluster.pass(0.1)
                oldRequest.reach(if: slot.flatMap { cluster.inspect(0, $0)?.isCommitted } ?? false)
                rule.end()
            }
            try await cluster.expect(["a", "c"])
        }
    }

    /// Only one replica has accepted a write when its owner crashes. The write may be decided, so the others must keep
    /// it unchanged.
    ///
    /// R1's requests for the slot are held, so R2, which has a larger view, must finish it. R1 refuses R2's first
    /// ballot, because it has promised itself a larger one.
    func testAcceptedByOneOnly() {
        masters(Master.self, points: 6) { cluster in
            let adoption = cluster.world.mark(
                "a replica without a vote finishes a slot that another has accepted")

            // R1 accepts R0's write, and R0 crashes before it learns that.
            try await cluster.pair([0: 1])
            let answers = cluster.messages.hold(.replies(to: AcceptSlot.self, from: [1], to: [0]))
            let call = cluster.append("a ", by: 0)
            try await cluster.until("R1 accepts R0's write") { answers.heldCount > 0 }
            cluster.crash(0)
            answers.lose()
            answers.end()

            // R1 tries to finish the slot, and so promises itself a larger ballot. Its requests are held.
            let slot = cluster.ownSlot(of: call)
            let questions = cluster.messages.hold(.requests(AcceptSlot.self, from: [1]) { $0.slot == slot })
            try await cluster.until("R1 begins to finish R0's slot", within: 16) { questions.count > 0 }

            // R2's write makes it finish the slot instead. It must adopt R1's vote.
            try await cluster.end(of: cluster.append("b ", by: 2), within: 40)
            try await cluster.expect(["a", "b"], by: [1, 2])
            adoption.reach(if: slot.flatMap { cluster.inspect(1, $0)?.voted.proposer } == 3)

            // R0 restarts, and must agree with the others.
            questions.lose()
            questions.end()
            cluster.start(0)
            try await cluster.expect(["a", "b"])
        }
    }
}

extension MultiMasterCluster {
    /// Makes a write lose two slots. R0's requests are held, and the others, which know of the slot from a later write,
    /// leave it empty and announce that. For the second slot, R1 accepts the empty value but its reply to R2 is held,
    /// so R0 must discover the loss itself.
    fileprivate func loseTwoSlots() async throws {
        let thirdSlot = world.mark("a write loses two slots in a row")
        let held = hold("twice ")
        let blockedRequests = messages.drop(.requests(AcceptSlot.self, to: [0]))
        let call = append("twice ", by: 0)
        for count in 1...2 {
            try await until("R0 sends AcceptSlot for its write in \(count) different slots") {
                slots(of: call).count >= count
            }
            guard let slot = slots(of: call).last else { return }
            var rules: [MessageRule] = []
            if count == 2 {
                rules.append(messages.hold(.requests(AcceptSlot.self, from: [1])))
                rules.append(messages.hold(.replies(to: AcceptSlot.self, to: [2])))
            }
            append("next\(count) ", by: 0)
            if count == 2 {
                try await until("R1 accepts an empty value for \(slot)") { (inspect(1, slot)?.voted ?? .zero) > .zero }
                rules.append(messages.hold(.requests(AcceptSlot.self, from: [2])))
                held.lose()
                held.end()
            }
            try await until("R0 knows the decision for \(slot)") { inspect(0, slot)?.isCommitted ?? false }
            for rule in rules {
                rule.lose()
                rule.end()
            }
        }
        blockedRequests.end()
        try await end(of: call)
        thirdSlot.reach(if: slots(of: call).count > 2)
    }

    /// R2 refuses R0's request, because it has promised a larger ballot to R1, which the test plays. While the refusal
    /// is in flight, R0 accepts an even larger ballot, so the refusal is out of date when it arrives.
    fileprivate func refuseLate() async throws {
        let lateRefusal = world.mark(
            "a refusal arrives after its proposer has promised a still larger ballot")
        let held = hold("late ")
        let call = append("late ", by: 0)
        try await until("R0 sends AcceptSlot for its write") { held.heldCount > 0 }
        guard let slot = ownSlot(of: call) else { return }
        let refusals = messages.hold(
            .replies(to: AcceptSlot.self, from: [2], to: [0]) { request, _ in request.slot == slot })
        var frontier = Frontier()
        frontier.insert(slot)
        func request(_ number: Int) -> AcceptSlot {
            AcceptSlot(
                slot: slot, ballot: Ballot(number: number, proposer: 2),
                value: SlotValue(write: nil, dependencies: frontier), voted: .zero)
        }
        try await expect(mayAccept: true, whenAsking: 2, for: request(1000))
        // R0's next request is held again, so the slot stays undecided.
        held.release()
        try await until("R2 refuses R0's request") { refusals.heldCount > 0 }
        try await expect(mayAccept: true, whenAsking: 0, for: request(2000))
        refusals.end()
        lateRefusal.reach()
        try await pass(0.6)
        try await expect(mayAccept: false, whenAsking: 0, for: request(1999))
        held.end()
        try await end(of: call)
    }

    /// R1 accepts R0's write and restarts, and its reply is lost. R1 must leave R0 time to retry.
    fileprivate func expectNoEarlyTakeoverAfterRestart() async throws {
        let pairing = try await pair([0: 1])
        let answers = messages.drop(.replies(to: AcceptSlot.self, from: [1], to: [0]))
        let call = append("patience ", by: 0)
        try await until("R1 accepts R0's write") { answers.count > 0 }
        let slot = ownSlot(of: call)
        crash(1)
        start(1)
        let rivals = messages.count(.requests(AcceptSlot.self, from: [1]) { $0.slot == slot })
        try await world.wait(within: roundTrip * 3) { rivals.count > 0 }
        if rivals.count > 0 { try expectPatience(with: call) }
        for rule in pairing + [answers] { rule.end() }
        try await end(of: call)
    }

    /// Checks that a replica waited four round trips before taking over another's slot. The wait is measured from the
    /// start of `call`, the earliest moment at which the replica could have known of the slot.
    fileprivate func expectPatience(with call: ClientCall) throws {
        let roundTrips = (now - call.start) / roundTrip
        world.enforces(4, "round trips", .finishedTooEarly)
        guard roundTrips < 4 else { return }
        let failure = LabFailure(
            .finishedTooEarly, section: "step 4",
            message: """
                a slot of R\(call.replica) had been open for only \
                \(roundTrips.formatted(.number.precision(.fractionLength(0...1)))) round trips when another replica \
                began to finish it.
                """,
            question: """
                Does a replica leave an open slot to its owner for at least four round trips, even just after a \
                restart?
                """)
        try world.report(failure)
    }
}

private func sameBallot(_ ballots: [Ballot]) -> LabFailure {
    LabFailure(
        .tooManyRPCs, nodes: [0], section: "step 1",
        message: """
            R1 did not reply, and R0 sent AcceptSlot for its write in these ballots: \
            \(ballots.map(\.words).joined(separator: ", ")).
            """,
        question: """
            After a timeout, does the replica ask the third replica in a larger ballot, instead of repeating its \
            request?
            """)
}

/// The ballots that were used. Used on the run's thread only.
private final class Ballots: @unchecked Sendable {
    var used: [Ballot] = []
}
