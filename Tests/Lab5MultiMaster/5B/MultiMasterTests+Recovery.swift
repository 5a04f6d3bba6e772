import Foundation
import Lab5MultiMasterGrading
import Lab5MultiMasterSolution
import LabKit

// Somebody doesn't finish what it has begun, and others must.
extension MultiMasterTests {
    /// Who hears nothing from one replica asks the other, in a new ballot. R1 has accepted R0's write, but R0 doesn't
    /// hear it, and asks R2, which has seen more. R0 decides that, and crashes before anybody else knows. R1 and R2,
    /// each with another vote for the slot, must find out which one was decided: first R2 must ask R1, for nobody hears
    /// what R1 asks, then the other way round.
    func testAskingTheOther() {
        masters(Master.self, points: 7) { cluster in
            var all: Set<String> = []
            for (unheard, mark) in [(1, ""), (2, "2")] {
                for rule in try await cluster.pair([0: 1]) { rule.end() }
                let commits = cluster.loseCommits()
                let other = cluster.hold("c\(mark) ")
                _ = cluster.append("c\(mark) ", by: 2)
                try await cluster.until("R2 asks for its write to be accepted") { other.heldCount > 0 }
                let answers = cluster.messages.drop(.replies(to: AcceptSlot.self, from: [1], to: [0]))
                let ballots = Ballots()
                cluster.messages.count(
                    .requests(AcceptSlot.self, from: [0]) {
                        if $0.value.write?.value == "a\(mark) " { ballots.used.append($0.ballot) }
                        return true
                    })
                let call = cluster.append("a\(mark) ", by: 0)
                try await cluster.end(of: call)
                let slot = cluster.ownSlot(of: call)
                let questions = cluster.messages.hold(
                    .requests(AcceptSlot.self, from: [unheard]) { $0.slot == slot })
                cluster.crash(0)
                for rule in [answers, commits, other] { rule.end() }
                // An invariant finds one ballot that goes to two replicas, which is unsafe.
                if ballots.used.count < 2 || ballots.used != Set(ballots.used).sorted() {
                    try cluster.world.report(sameBallot(ballots.used))
                }
                all.formUnion(["a\(mark)", "c\(mark)"])
                try await cluster.expect(all, by: [1, 2])
                questions.lose()
                questions.end()
                cluster.start(0)
                try await cluster.expect(all)
            }
        }
    }

    /// A slot that nobody but its crashed owner knows is filled, and the owner's write gets another: R1 hears of R0's
    /// second write, and never of its first, when R0 crashes. The others fill the hole and go on; R0 comes back, and
    /// its first write is done after all, once. A third one, which nobody has heard of when it restarts again, R0 must
    /// finish itself before its store can be read.
    func testAHole() {
        masters(Master.self, points: 7) { cluster in
            try await cluster.pair([0: 1])
            let lost = cluster.messages.drop(.requests(AcceptSlot.self) { $0.value.write?.value == "a1 " })
            _ = cluster.append("a1 ", by: 0)
            try await cluster.until("R0 asks for its write to be accepted") { lost.count > 0 }
            let answers = cluster.messages.drop(.replies(to: AcceptSlot.self, to: [0]))
            _ = cluster.append("a2 ", by: 0)
            try await cluster.until("R1 accepts R0's second write") { answers.count > 0 }
            cluster.crash(0)
            answers.end()
            let call = cluster.append("b ", by: 1)
            try await cluster.end(of: call, within: 30)
            try await cluster.expect(["a2", "b"], by: [1, 2])
            lost.end()
            cluster.start(0)
            try await cluster.until("R0's first write is done, which it had taken on before its crash", within: 60) {
                cluster.stored(by: 1).contains("a1")
            }
            try await cluster.expect(["a1", "a2", "b"])

            let unheard = cluster.messages.drop(.requests(AcceptSlot.self, from: [0]))
            _ = cluster.append("a3 ", by: 0)
            try await cluster.until("R0 asks for its third write to be accepted") { unheard.count > 0 }
            cluster.crash(0)
            unheard.end()
            cluster.start(0)
            try await cluster.end(of: cluster.read(by: 0), within: 60)
            // Another may have found the slot meanwhile, and left it empty.
            try await cluster.until("R0's third write is done, which it had taken on before its crash", within: 60) {
                cluster.stored(by: 0).contains("a3")
            }
            try await cluster.expect(["a1", "a2", "a3", "b"])
        }
    }

    /// A slot's owner and another replica settle it at the same time: R1 knows of a hole in R0's column and proposes to
    /// leave it empty, while R0 asks for its write to be accepted there. One of them wins, and the write is done once.
    /// R1 leaves R0 four round trips for it, and not more than fifteen.
    ///
    /// Then nobody hears what the others ask, who have only written down that the slot is empty: R0's write stands
    /// there after all. In the last two rounds R0 is too late: its write gets another slot, and doesn't return before
    /// that is decided. At last R1 restarts when it has accepted R0's write, and still leaves R0 its time.
    func testARaceForASlot() {
        masters(Master.self, points: 6) { cluster in
            for round in 0..<6 {
                let pairing = try await cluster.pair([0: round % 2 + 1])
                let held = cluster.hold("a\(round) ")
                let first = cluster.append("a\(round) ", by: 0)
                try await cluster.until("R0 asks for its write to be accepted") { held.heldCount > 0 }
                let slot = cluster.ownSlot(of: first)
                let (isSpared, isLost) = (2..<4 ~= round, round >= 4)
                let unheard = cluster.messages.hold(
                    .requests(AcceptSlot.self, from: [1, 2], to: isLost ? [0] : [0, 1, 2]) {
                        (isSpared || isLost) && $0.slot == slot
                    })
                let news = cluster.messages.count(.requests(CommitSlot.self, to: [0]) { $0.slot == slot })
                let second = cluster.append("A\(round) ", by: 0)
                let rivals = cluster.messages.count(.requests(AcceptSlot.self, from: [1, 2]) { $0.slot == slot })
                try await cluster.until("another replica finishes \(slot?.description ?? "R0's slot")", within: 16) {
                    rivals.count > 0
                }
                try cluster.expectPatience(with: second)
                if isLost {
                    try await cluster.until("R0 hears what was decided for its slot") { news.count > 0 }
                    try await cluster.pass(1)
                } else if isSpared {
                    // So that both others have begun, and hear R0's last request alone.
                    try await cluster.pass(8)
                    held.lose(held.heldCount - 1)
                } else {
                    try await cluster.world.sleep(for: .microseconds(500 * cluster.random(below: 12)))
                }
                held.end()
                // So that R0's write is accepted before the others are heard.
                if isSpared { try await cluster.pass(2) }
                unheard.lose()
                for rule in pairing + [unheard] { rule.end() }
                for call in [first, second] { try await cluster.end(of: call) }
            }
            try await cluster.expectPatienceAfterARestart()
            try await cluster.expect(Set((0..<6).flatMap { ["a\($0)", "A\($0)"] } + ["patience"]))
        }
    }

    /// A write that has lost its slot is proposed anew, after all that its replica has seen by then. R0 hears late that
    /// the others have left its slot empty, and has accepted a write of R2's meanwhile. R1, which it asks next, has
    /// heard nothing of that. Another write loses its second slot, too, and gets a third.
    func testALostSlot() {
        masters(Master.self, points: 5) { cluster in
            try await cluster.pair([0: 1])
            let held = cluster.hold("a1 ")
            let first = cluster.append("a1 ", by: 0)
            try await cluster.until("R0 asks for its write to be accepted") { held.heldCount > 0 }
            let slot = cluster.ownSlot(of: first)
            let unheard = cluster.messages.drop(.requests(AcceptSlot.self, to: [0]) { $0.slot == slot })
            let news = cluster.messages.hold(.requests(CommitSlot.self, to: [0]) { $0.slot == slot })
            let second = cluster.append("a2 ", by: 0)
            try await cluster.until("the others settle R0's slot, and tell it") { news.heldCount > 0 }
            cluster.world.network.setLink(from: 2, to: 1, isUp: false)
            try await cluster.end(of: cluster.append("c ", by: 2))
            for rule in [held, unheard, news] { rule.end() }
            for call in [first, second] { try await cluster.end(of: call) }
            cluster.world.network.setLink(from: 2, to: 1, isUp: true)
            try await cluster.loseTwoSlots()
            try await cluster.expect(["a1", "a2", "c", "twice", "next1", "next2"])
        }
    }

    /// An answer comes when its ballot is over. R2 has accepted R0's write, and its answer is on the way when R0
    /// accepts what R1 asks for, in a larger ballot: the test plays R1, which is down. Now the answer comes. It decides
    /// nothing any more, for R0 has promised not to accept in that ballot. The first time R1's ballot is larger only by
    /// its proposer, and R1 asks twice, which changes nothing, though R0 has seen more by then. The second time R1 asks
    /// in a smaller ballot, too. At last the answer that comes too late is a refusal.
    func testAnAnswerTooLate() {
        masters(Master.self, points: 6) { cluster in
            cluster.crash(1)
            for round in 1...2 {
                let other = cluster.hold("c\(round) ")
                let late = cluster.append("c\(round) ", by: 2)
                let ballots = Ballots()
                let answers = cluster.messages.hold(
                    .replies(to: AcceptSlot.self, from: [2], to: [0]) { request, _ in
                        guard request.value.write?.value == "a\(round) " else { return false }
                        ballots.used.append(request.ballot)
                        return true
                    })
                try await cluster.until("R2 asks for its write to be accepted") { other.heldCount > 0 }
                let call = cluster.append("a\(round) ", by: 0)
                try await cluster.until("R2 accepts R0's write") { answers.heldCount > 0 }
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
                for rule in [answers, other] { rule.end() }
                for call in [call, late] { try await cluster.end(of: call) }
            }
            try await cluster.refuseLate()
            cluster.start(1)
            try await cluster.expect(["a1", "c1", "a2", "c2", "late"])
        }
    }

    /// Who has missed a decision asks, and hears what was decided, not what has been seen since: R2 hears of none, and
    /// must ask about each slot when it reads.
    func testWhatIsDecidedStays() {
        masters(Master.self, points: 5) { cluster in
            try await cluster.pair([0: 1, 1: 0])
            let commits = cluster.messages.drop(.requests(CommitSlot.self, to: [2]))
            for number in 0..<3 {
                for replica in [0, 1] {
                    try await cluster.end(of: cluster.append("\(number).\(replica) ", by: replica))
                }
            }
            try await cluster.end(of: cluster.read(by: 2), within: 40)
            commits.end()
            try await cluster.expect(["0.0", "0.1", "1.0", "1.1", "2.0", "2.1"])
        }
    }

    /// A replica knows what is decided without having voted, and then a request comes that was sent long before: R0's
    /// slot was finished while R0 was down, as R1 had accepted it. R2, which has seen more, had asked R0 first.
    func testALateQuestion() {
        masters(Master.self, points: 4) { cluster in
            try await cluster.pair([0: 1])
            let answers = cluster.messages.drop(.replies(to: AcceptSlot.self, from: [1], to: [0]))
            let call = cluster.append("a ", by: 0)
            try await cluster.until("R1 accepts R0's write") { answers.count > 0 }
            cluster.crash(0)
            answers.end()
            let slot = cluster.ownSlot(of: call)
            let late = cluster.messages.hold(.requests(AcceptSlot.self, from: [2], to: [0]) { $0.slot == slot })
            let news = cluster.messages.hold(.requests(CommitSlot.self, to: [0]) { $0.slot == slot })
            let others = cluster.messages.drop(.requests(AcceptSlot.self, to: [1, 2]) { $0.slot == slot })
            try await cluster.end(of: cluster.append("c ", by: 2), within: 40)
            try await cluster.until("R2 asks R0 about its slot, since R1 is silent") { late.heldCount > 0 }
            others.end()
            try await cluster.expect(["a", "c"], by: [1, 2])
            cluster.start(0)
            for rule in [news, late] {
                try await cluster.pass(0.1)
                rule.end()
            }
            try await cluster.expect(["a", "c"])
        }
    }

    /// What a single other replica has accepted is kept when the owner is gone: R1 has said so, and R0 crashes before
    /// it hears that. Nobody can know that it wasn't decided. R2, which has seen more, must find that out, for nobody
    /// hears what R1 asks about that slot; and R1 refuses R2's first ballot, for it has promised itself a larger one.
    func testAcceptedByOneOnly() {
        masters(Master.self, points: 6) { cluster in
            try await cluster.pair([0: 1])
            let answers = cluster.messages.hold(.replies(to: AcceptSlot.self, from: [1], to: [0]))
            let call = cluster.append("a ", by: 0)
            try await cluster.until("R1 accepts R0's write") { answers.heldCount > 0 }
            cluster.crash(0)
            answers.lose()
            answers.end()
            let slot = cluster.ownSlot(of: call)
            let questions = cluster.messages.hold(.requests(AcceptSlot.self, from: [1]) { $0.slot == slot })
            try await cluster.until("R1 begins to finish R0's slot", within: 16) { questions.count > 0 }
            try await cluster.end(of: cluster.append("b ", by: 2), within: 40)
            try await cluster.expect(["a", "b"], by: [1, 2])
            questions.lose()
            questions.end()
            cluster.start(0)
            try await cluster.expect(["a", "b"])
        }
    }
}

extension MultiMasterCluster {
    /// R0, which asks R1 only, is not heard, and the others leave its write's slot empty, since a later write tells of
    /// it. They tell R0. For the next slot R1 accepts that, and R2 doesn't hear it: R0 finds out itself what it has
    /// lost.
    fileprivate func loseTwoSlots() async throws {
        let (held, unheard) = (hold("twice "), messages.drop(.requests(AcceptSlot.self, to: [0])))
        let call = append("twice ", by: 0)
        for count in 1...2 {
            try await until("R0 asks for its write to be accepted in slot number \(count) of its") {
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
                try await until("R1 accepts that \(slot) is empty") { (inspect(1, slot)?.voted ?? .zero) > .zero }
                rules.append(messages.hold(.requests(AcceptSlot.self, from: [2])))
                held.lose()
                held.end()
            }
            try await until("R0 knows what is decided for \(slot)") { inspect(0, slot)?.isCommitted ?? false }
            for rule in rules {
                rule.lose()
                rule.end()
            }
        }
        unheard.end()
        try await end(of: call)
    }

    /// R2 has promised R1, which the test plays, a larger ballot for a slot of R0's, and refuses. While its answer is
    /// on the way R0 accepts in a ballot of R1's that is larger still: what the refusal tells is old then.
    fileprivate func refuseLate() async throws {
        let held = hold("late ")
        let call = append("late ", by: 0)
        try await until("R0 asks for its write to be accepted") { held.heldCount > 0 }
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
        // What R0 asks next is held up again, so that nothing is decided yet.
        held.release()
        try await until("R2 refuses R0's request") { refusals.heldCount > 0 }
        try await expect(mayAccept: true, whenAsking: 0, for: request(2000))
        refusals.end()
        try await pass(0.6)
        try await expect(mayAccept: false, whenAsking: 0, for: request(1999))
        held.end()
        try await end(of: call)
    }

    /// R1 has accepted R0's write, and restarts before R0 hears of it. R0 asks again when it has waited long enough.
    fileprivate func expectPatienceAfterARestart() async throws {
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

    /// Somebody has just begun to finish a slot before this call's: others may have heard of it when the call began, at
    /// the earliest.
    fileprivate func expectPatience(with call: ClientCall) throws {
        let roundTrips = (now - call.start) / roundTrip
        world.enforces(4, "round trips", .finishedTooEarly)
        guard roundTrips < 4 else { return }
        let failure = LabFailure(
            .finishedTooEarly, section: "rule 9",
            message: """
                a slot of R\(call.replica)'s had been open for \
                \(roundTrips.formatted(.number.precision(.fractionLength(0...1)))) round trips when another replica \
                began to finish it.
                """,
            question: """
                Its owner is probably waiting for an answer, and has to begin again if another promises a larger \
                ballot. How long is it left in peace?
                """)
        try world.report(failure)
    }
}

private func sameBallot(_ ballots: [Ballot]) -> LabFailure {
    LabFailure(
        .tooManyRPCs, nodes: [0], section: "rule 2",
        message: """
            R1 did not answer, and R0 asked for its write to be accepted in the ballots \
            \(ballots.map(\.words).joined(separator: ", ")).
            """,
        question: """
            After a silence, does the replica ask the third one, in a larger ballot, instead of repeating its request?
            """)
}

/// Ballots that were used; used on the run's thread only.
private final class Ballots: @unchecked Sendable {
    var used: [Ballot] = []
}
