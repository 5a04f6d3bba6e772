import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import LabKit

/// Lab 5A: single instances of Paxos, message by message. Scripted proposers set up the acceptors' state, and the tests
/// check the acceptors' replies and what a server concludes from them.
final class ScriptedPaxosTests: LabTestCase {
    /// Two scripted proposers use overlapping majorities. Every acceptor must reply correctly, and a final read must
    /// return the chosen value.
    func testAcceptorsInADuel() {
        paxos(PaxosServer.self, Clerk.self, points: 2) { cluster in
            let x = Instance(key: "x", version: 1)
            let script = cluster.makeScript()
            let first = ballot(1, 10)
            let second = ballot(2, 11)
            let third = ballot(3, 10)
            let hundred = cluster.value("100")
            let twoHundred = cluster.value("200")

            // The first ballot is promised by S0 and S1, and then the second by S1 and S2.
            try cluster.expect(try await script.prepare(first, x, at: [0, 1]), [nil, nil], after: [.zero, .zero])
            try cluster.expect(try await script.prepare(second, x, at: [1, 2]), [nil, nil], after: [first, .zero])

            // S0 must accept the first ballot's value. S1 must refuse it, and report its larger promise.
            let refused = try await script.accept(hundred, in: first, x, at: [0, 1])
            try cluster.expectGrants(refused.map(\.isGranted), [true, false], of: x)
            if refused[1].promised != second {
                try cluster.world.report(
                    LabFailure(
                        .impreciseReply, nodes: [1], section: "2.2",
                        message: """
                            S1 refused ballot \(first.oneLine) and reported a promise of \
                            \(refused[1].promised.oneLine), but it had promised \(second.oneLine).
                            """,
                        question: "Does a refusal report the larger ballot that the acceptor has promised?"))
            }

            // The second ballot's value is chosen by S1 and S2.
            let accepted = try await script.accept(twoHundred, in: second, x, at: [1, 2])
            try cluster.expectGrants(accepted.map(\.isGranted), [true, true], of: x)

            // A third ballot must learn of both votes. It proposes the one with the larger ballot, which must be
            // accepted.
            try cluster.expect(
                try await script.prepare(third, x, at: [0, 1]), [hundred, twoHundred], after: [first, second])
            let finished = try await script.accept(twoHundred, in: third, x, at: [0, 1])
            try cluster.expectGrants(finished.map(\.isGranted), [true, true], of: x)

            // A real proposer must read the chosen value.
            try await cluster.expect(cluster.read(x, by: 2), "200")
        }
    }

    /// A read finds two votes, neither of them chosen. It must get the vote with the larger ballot chosen before it
    /// returns that value.
    ///
    /// The ballots differ in their numbers, or only in their proposers. Two votes for one value in different ballots
    /// are not a majority either, because a third acceptor may have voted in between. In the last case, the first vote
    /// that the read finds is not the one that it must return.
    func testAReadFinishesAWrite() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let script = cluster.makeScript()
            for (content, smaller) in [("bar", ballot(2, 11)), ("bar", ballot(3, 9)), ("foo", ballot(2, 11))] {
                // S0 and S1 have votes in different ballots, so nothing is chosen. S0's ballot is the larger.
                let x = Instance(key: "beside \(content) in \(smaller.oneLine)", version: 1)
                let foo = cluster.value("foo")
                let other = content == "foo" ? foo : cluster.value(content)
                try await script.accept(foo, in: ballot(3, 10), x, at: [0])
                try await script.accept(other, in: smaller, x, at: [1])

                // A read that reaches these two acceptors must return S0's vote.
                let blocked = cluster.block(0, from: [2])
                try await cluster.expect(cluster.read(x, by: 0), "foo")
                for rule in blocked { rule.end() }

                // A read that cannot reach S0 must return the same value, which it finds only if the first read got it
                // chosen.
                let others = cluster.block(1, from: [0])
                try await cluster.expect(cluster.read(x, by: 1), "foo")
                for rule in others { rule.end() }
            }

            // In the last case, the query and the promises report different votes.
            try await cluster.finishAnotherWrite()
        }
    }

    /// An acceptor accepts a ballot whose `Prepare` it missed. It must then refuse a late `Accept` for a smaller
    /// ballot.
    func testALateAccept() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let x = Instance(key: "x", version: 1)
            let script = cluster.makeScript()
            let first = ballot(1, 10)
            let second = ballot(2, 11)

            // S0 promises the first ballot, and misses the second ballot's `Prepare`.
            try await script.prepare(first, x, at: [0, 1])
            try await script.prepare(second, x, at: [1, 2])

            // S0 and S1 accept the second ballot's value, so it is chosen.
            try await script.accept(cluster.value("v2"), in: second, x, at: [0, 1])

            // The first ballot's `Accept` arrives late. S0 must refuse it, because accepting also raised its promise.
            let late = try await script.accept(cluster.value("v1"), in: first, x, at: [0])
            try cluster.expectGrants(late.map(\.isGranted), [false], of: x)

            // A proposer that reaches only S0 and S2 must find the chosen value.
            cluster.block(2, from: [1])
            try await cluster.expect(cluster.propose("v3", at: x, by: 2), "v2")
        }
    }

    /// Promises report votes from different ballots. The proposer must adopt the vote with the largest ballot, in
    /// whatever order the replies arrive. The key of each case says which reply is late, and where the old vote is.
    ///
    /// The ballots differ in their numbers, or only in their proposers. A vote that a refusal reports does not count,
    /// even if its ballot is larger. An acceptor's later promise does not make its vote any newer.
    func testTheLargestVote() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let bothVotes = cluster.world.mark(
                "a proposer receives two votes, and the older comes with the larger promise")
            let script = cluster.makeScript()
            for (smaller, larger) in [(ballot(1, 11), ballot(2, 10)), (ballot(1, 10), ballot(1, 11))] {
                for (late, old) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
                    // One of S0 and S1 has an old vote for v1. The other two acceptors have chosen v2.
                    let x = Instance(key: "S\(late) late, S\(old) in \(smaller.oneLine)", version: 1)
                    try await script.accept(cluster.value("v1"), in: smaller, x, at: [old])
                    try await script.accept(cluster.value("v2"), in: larger, x, at: [1 - old, 2])

                    // The acceptor with the old vote has since promised a ballot above both.
                    try await script.prepare(ballot(100, 10), x, at: [old])
                    let oldVotes = cluster.messages.count(
                        .replies(to: Prepare.self, from: [old], to: [0]) { $1.isGranted && $1.promised > larger })

                    // S0 receives both votes, one of them late, and must adopt v2.
                    let delay = cluster.messages.delay(.replies(to: Prepare.self, from: [late]), by: cluster.latency)
                    let blocked = cluster.block(0, from: [2])
                    try await cluster.expect(cluster.propose("v3", at: x, by: 0), "v2")
                    bothVotes.reach(if: oldVotes.count > 0)
                    for rule in blocked + [delay] { rule.end() }
                }
            }

            // S0's own acceptor has a vote in a much larger ballot, so it refuses. Its reply arrives first.
            let x = Instance(key: "S0 refuses", version: 1)
            try await script.accept(cluster.value("v1"), in: ballot(1000, 10), x, at: [0])
            cluster.messages.delay(.replies(to: Prepare.self, from: [1, 2]), by: cluster.latency)
            // Either value may be returned, because the proposer may also retry with a larger ballot and complete v1.
            try await cluster.end(of: cluster.propose("v2", at: x, by: 0))
        }
    }

    /// A value is chosen in the smallest possible ballot. A later proposer must adopt it, although only one promise
    /// reports a vote.
    func testTheSmallestBallot() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let oneVote = cluster.world.mark("only one of the promises to a proposer reports a vote")
            let script = cluster.makeScript()
            for late in [1, 2] {
                // S0 and S1 choose a value in the smallest ballot.
                let x = Instance(key: "S\(late) late", version: 1)
                try await script.accept(cluster.value("v1"), in: ballot(1, 1), x, at: [0, 1])

                // S2 reaches only S1, which has the vote, and itself. It must adopt the vote, whichever reply arrives
                // first.
                let delay = cluster.messages.delay(.replies(to: Prepare.self, from: [late]), by: cluster.latency)
                let blocked = cluster.block(2, from: [0])
                let emptyPromises = cluster.messages.count(
                    .replies(to: Prepare.self) { $1.isGranted && $1.vote == nil })
                try await cluster.expect(cluster.propose("v2", at: x, by: 2), "v1")
                oneVote.reach(if: emptyPromises.count > 0)
                for rule in blocked + [delay] { rule.end() }
            }
        }
    }

    /// Acceptors have promised very different ballots. A refused proposer must retry above the largest one reported,
    /// not above the last one.
    ///
    /// The acceptor with the largest promise replies first. In a second instance, the refusal comes in phase 2.
    func testCatchingUp() {
        paxos(PaxosServer.self, Clerk.self, servers: 5, points: 1) { cluster in
            let refusal = cluster.world.mark("acceptors with different promises refuse a proposer")

            // A proposer may start above its own acceptor's promise, so that must not be the largest.
            let proposer = 3

            // It reaches three acceptors. Their refusals arrive in the order 5000, 500, 50.
            let x = Instance(key: "x", version: 1)
            let script = cluster.makeScript()
            for (acceptor, number) in [(0, 5000), (1, 500), (2, 50)] {
                try await script.prepare(ballot(number, 10), x, at: [acceptor])
                cluster.messages.delay(.replies(to: Prepare.self, from: [acceptor]), by: cluster.latency * acceptor)
            }
            cluster.block(proposer, from: [3, 4])

            // It proposes, and the test records each ballot that it uses.
            let ballots = Ballots()
            cluster.messages.count(
                .requests(Prepare.self, from: [proposer]) {
                    if $0.ballot > .zero { ballots.seen.insert($0.ballot) }
                    return true
                })
            try await cluster.expect(cluster.propose("v", at: x, by: proposer), "v")
            refusal.reach(if: ballots.seen.count > 1)

            // A proposer that jumps above the largest promise needs few ballots.
            let bound = 3
            cluster.world.enforces(bound, "ballots", .tooManyRPCs)
            if ballots.seen.count > bound {
                let failure = LabFailure(
                    .tooManyRPCs, nodes: [proposer], section: "2.4",
                    message: """
                        acceptors had promised ballot numbers up to 5000, and S\(proposer) needed \
                        \(ballots.seen.count) ballots to exceed them: \
                        \(ballots.seen.sorted().map(\.oneLine).joined(separator: ", ")).
                        """,
                    question: """
                        Is the next ballot above the largest ballot that any refusal reported, and not only above the \
                        last one?
                        """)
                try cluster.world.report(failure)
            }

            // It must also jump when the refusal answers an `Accept`.
            try await cluster.refuseAValue(of: proposer)
        }
    }

    /// A proposer sees a vote and is refused. Its next attempt must forget that vote and use only the new promises.
    ///
    /// If the new promises report no vote, a proposal uses its own value and a read returns nil. If they report a third
    /// value, both complete that value.
    func testOthersValuesAreForgotten() {
        paxos(PaxosServer.self, Clerk.self, points: 2) { cluster in
            let secondAttempt = cluster.world.mark(
                "a proposer that has adopted a vote gets promises without it")
            for (isRead, third) in [(false, nil), (true, nil), (false, "bar"), (true, "bar")] {
                // S1 finds a vote at S0 and proposes that value. Its `Accept` requests are held.
                let x = Instance(key: "\(isRead ? "read" : "written"), \(third ?? "nothing") at S2", version: 1)
                let script = cluster.makeScript()
                try await script.accept(cluster.value("foo"), in: ballot(1, 10), x, at: [0])
                let accepts = cluster.messages.hold(.requests(Accept.self, from: [1]))
                // Keep S1 from getting a larger ballot promised in the meantime, however it numbers its ballots.
                let prepares = cluster.messages.drop(.requests(Prepare.self, from: [1]) { _ in accepts.heldCount > 0 })
                let blocked = cluster.block(1, from: [2])
                let proposal = isRead ? cluster.read(x, by: 1) : cluster.propose("own", at: x, by: 1)
                try await cluster.until("S1 proposes what S0 has accepted") { accepts.heldCount > 0 }

                // All acceptors promise a larger ballot. In some cases, S2 also accepts a third value.
                let larger = ballot(try cluster.number(1000, abovePromiseOf: 0, x), 10)
                try await script.prepare(larger, x, at: [0, 1, 2])
                if let third { try await script.accept(cluster.value(third), in: larger, x, at: [2]) }

                // S1 is refused, and its next attempt reaches only itself and S2.
                for rule in blocked { rule.end() }
                let others = cluster.block(1, from: [0])
                accepts.end()
                // Completing "foo" when no promise reports a vote is safe, and has already been reported as
                // `borrowedValue`.
                let isBorrowed = try await cluster.end(of: proposal)?.content == "foo" && third == nil
                if !isBorrowed { try await cluster.expect(proposal, third ?? (isRead ? nil : "own")) }
                secondAttempt.reach(if: !isBorrowed)
                for rule in others + [prepares] { rule.end() }
            }
        }
    }

    /// A proposer's `Accept` requests are lost, and its next majority reports no vote. It must not propose a different
    /// value in the same ballot.
    func testASilentMajority() {
        paxos(PaxosServer.self, Clerk.self, points: 3) { cluster in
            let noVote = cluster.world.mark(
                "after its Accept is lost, a proposer gets promises without a vote")

            // Only S0 has a vote.
            let x = Instance(key: "x", version: 1)
            let script = cluster.makeScript()
            try await script.accept(cluster.value("foo"), in: ballot(1, 10), x, at: [0])

            // S1 finds that vote and proposes its value, but the `Accept` requests are lost.
            let accepts = cluster.messages.drop(.requests(Accept.self, from: [1]))
            let blocked = cluster.block(1, from: [2])
            let proposal = cluster.propose("own", at: x, by: 1)
            try await cluster.until("S1 proposes what S0 has accepted") { accepts.count > 0 }

            // S1 now reaches only itself and S2, which have no vote. An invariant checks that each ballot has one
            // value.
            let others = cluster.block(1, from: [0])
            let promises = cluster.messages.count(.replies(to: Prepare.self, from: [2], to: [1]) { $1.isGranted })
            for rule in blocked + [accepts] { rule.end() }
            // Either value may be returned, because the proposer may also resend "foo" in the same ballot.
            try await cluster.end(of: proposal)
            noVote.reach(if: promises.count > 0)

            // A read by S2 must return too.
            for rule in others { rule.end() }
            try await cluster.end(of: cluster.read(x, by: 2))
        }
    }
}

func ballot(_ number: Int, _ proposer: Int) -> Ballot { Ballot(number: number, proposer: proposer) }

extension PaxosCluster {
    /// S1's query finds a vote at S0, but the promises for its ballot report another value with a larger ballot. The
    /// read must complete and return that other value.
    fileprivate func finishAnotherWrite() async throws {
        let otherVote = world.mark("a read's query and its promises report different votes")
        let x = Instance(key: "found first", version: 1)
        let script = makeScript()
        try await script.accept(value("foo"), in: ballot(3, 10), x, at: [0])
        try await script.accept(value("bar"), in: ballot(4, 10), x, at: [2])
        let asked = messages.drop(.requests(Prepare.self, from: [1], to: [2]) { $0.ballot == .zero })
        let promised = messages.drop(.requests(Prepare.self, from: [1], to: [0]) { $0.ballot > .zero })
        try await expect(read(x, by: 1), "bar")
        otherVote.reach(if: asked.count > 0 && promised.count > 0)
        for rule in [asked, promised] { rule.end() }
    }

    /// A server's `Accept` is refused because of a much larger ballot. Its next attempt must be above that ballot.
    fileprivate func refuseAValue(of server: Int) async throws {
        let x = Instance(key: "refused", version: 1)
        let accepts = messages.hold(.requests(Accept.self, from: [server]))
        let proposal = propose("v", at: x, by: server)
        try await until("S\(server) sends Accept for its value") { accepts.heldCount > 0 }
        let larger = ballot(try number(5000, abovePromiseOf: 0, x), 10)
        try await makeScript().prepare(larger, x, at: [0, 1, 2])
        let refusals = messages.count(.replies(to: Accept.self, to: [server]) { !$1.isGranted })
        accepts.end()
        try await until("S\(server)'s value is refused") { refusals.count > 0 }
        // Sleep until just before the refusal arrives.
        try await world.sleep(for: latency - .microseconds(600))
        let late = messages.count(.requests(Prepare.self, from: [server]) { $0.ballot > .zero && $0.ballot < larger })
        try await expect(proposal, "v")
        guard late.count > 0 else { return }
        try world.report(
            LabFailure(
                .tooManyRPCs, nodes: [server], section: "2.4",
                message: """
                    acceptors refused S\(server)'s Accept and reported a promise of \(larger.oneLine), but its next \
                    attempt used a smaller ballot.
                    """,
                question: """
                    Does the proposer record the ballot that a refusal reports in phase 2, as well as in phase 1?
                    """))
    }

    /// Checks that the acceptors promise, and that they report these votes and these earlier promises.
    fileprivate func expect(_ promises: [Promise], _ expected: [PaxosValue?], after earlier: [Ballot]) throws {
        try expectGrants(promises.map(\.isGranted), promises.map { _ in true }, of: promises[0].instance)
        for (promise, ballot) in zip(promises, earlier) where promise.promised != ballot {
            let failure = LabFailure(
                .impreciseReply, nodes: [promise.from], section: "2.2",
                message: """
                    S\(promise.from) promised \(promise.ballot.oneLine) and reported \(promise.promised.oneLine) as \
                    its previous promise, but its previous promise was \(ballot.oneLine).
                    """,
                question: "Does the reply report the promise from before this request, and not the updated one?")
            try world.report(failure)
        }
        for (promise, value) in zip(promises, expected) where promise.vote?.value != value {
            throw LabFailure(
                .brokenPromise, nodes: [promise.from], section: "2.2",
                message: """
                    S\(promise.from) promised \(promise.ballot.oneLine) and reported \
                    \(promise.vote.map { "its vote for '\($0.value.content)'" } ?? "no vote"), but it has accepted \
                    \(value.map { "'\($0.content)'" } ?? "nothing").
                    """,
                question: "Does every promise report the acceptor's latest vote?")
        }
    }
}

/// The ballots that were seen. Used on the run's thread only.
private final class Ballots: @unchecked Sendable {
    var seen: Set<Ballot> = []
}
