import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import LabKit

/// Lab 5A: one instance of Paxos, message by message. Here proposers of the test have acceptors promise and accept what
/// a scenario needs: what must an acceptor answer, and what must a server make of such answers?
final class ScriptedPaxosTests: LabTestCase {
    /// The acceptors' part of a duel: proposers of the test have promises of overlapping majorities. The first is
    /// refused by the acceptor that they have in common, and must finish what the second has had chosen.
    func testAcceptorsInADuel() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let (x, script) = (Instance(key: "x", version: 1), cluster.makeScript())
            let (first, second, third) = (ballot(1, 10), ballot(2, 11), ballot(3, 10))
            let (hundred, twoHundred) = (cluster.value("100"), cluster.value("200"))
            try cluster.expect(try await script.prepare(first, x, at: [0, 1]), [nil, nil], after: [.zero, .zero])
            try cluster.expect(try await script.prepare(second, x, at: [1, 2]), [nil, nil], after: [first, .zero])
            let refused = try await script.accept(hundred, in: first, x, at: [0, 1])
            try cluster.expectGrants(refused.map(\.isGranted), [true, false], of: x)
            if refused[1].promised != second {
                try cluster.world.report(
                    LabFailure(
                        .impreciseReply, nodes: [1], section: "2.2",
                        message: """
                            S1 refuses \(first.oneLine), and says that it promised \(refused[1].promised.oneLine); it \
                            promised \(second.oneLine).
                            """,
                        question: "Which ballot does a refusal report?"))
            }
            let accepted = try await script.accept(twoHundred, in: second, x, at: [1, 2])
            try cluster.expectGrants(accepted.map(\.isGranted), [true, true], of: x)
            try cluster.expect(
                try await script.prepare(third, x, at: [0, 1]), [hundred, twoHundred], after: [first, second])
            let finished = try await script.accept(twoHundred, in: third, x, at: [0, 1])
            try cluster.expectGrants(finished.map(\.isGranted), [true, true], of: x)
            try await cluster.expect(cluster.read(x, by: 2), "200")
        }
    }

    /// A read finds two votes, of which none is chosen, and finishes the one of the larger ballot before it returns it,
    /// so that the next reader finds the same elsewhere. The ballots differ in their numbers, or in the proposers
    /// alone; and two votes for one value, in two ballots, are no majority either, for a third acceptor may have voted
    /// between. At last the vote that it finds first is not the one that it must finish, and return.
    func testAReadFinishesAWrite() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let script = cluster.makeScript()
            for (content, smaller) in [("bar", ballot(2, 11)), ("bar", ballot(3, 9)), ("foo", ballot(2, 11))] {
                let x = Instance(key: "beside \(content) in \(smaller.oneLine)", version: 1)
                let foo = cluster.value("foo")
                let other = content == "foo" ? foo : cluster.value(content)
                try await script.accept(foo, in: ballot(3, 10), x, at: [0])
                try await script.accept(other, in: smaller, x, at: [1])
                let blocked = cluster.block(0, from: [2])
                try await cluster.expect(cluster.read(x, by: 0), "foo")
                let votes = (0..<cluster.size).compactMap { cluster.inspect($0, x)?.vote }
                    .filter { $0.ballot > ballot(3, 10) }
                guard votes.count >= 2, votes.allSatisfy({ $0.value == foo && $0.ballot == votes[0].ballot }) else {
                    throw cluster.wrongDecision(
                        """
                        S0 has returned 'foo', which no majority has accepted in a ballot of its own. \
                        \(cluster.situation(of: x))
                        """, nodes: [0])
                }
                for rule in blocked { rule.end() }
                let others = cluster.block(1, from: [0])
                try await cluster.expect(cluster.read(x, by: 1), "foo")
                for rule in others { rule.end() }
            }
            try await cluster.finishAnotherWrite()
        }
    }

    /// An Accept of a smaller ballot comes late to an acceptor that has accepted in a larger one, without having
    /// promised it. It did promise the smaller one; that must not undo what it has accepted.
    func testALateAccept() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let (x, script) = (Instance(key: "x", version: 1), cluster.makeScript())
            let (first, second) = (ballot(1, 10), ballot(2, 11))
            try await script.prepare(first, x, at: [0, 1])
            try await script.prepare(second, x, at: [1, 2])
            try await script.accept(cluster.value("v2"), in: second, x, at: [0, 1])
            let late = try await script.accept(cluster.value("v1"), in: first, x, at: [0])
            try cluster.expectGrants(late.map(\.isGranted), [false], of: x)
            cluster.block(2, from: [1])
            try await cluster.expect(cluster.propose("v3", at: x, by: 2), "v2")
        }
    }

    /// The vote of the largest ballot counts, in whatever order the answers come: a value is chosen in it, and an
    /// acceptor of the majority that a proposer hears voted in a smaller one. That has a smaller number, or the same
    /// and a smaller proposer. What an acceptor tells that refuses counts for nothing, though its ballot is larger
    /// still.
    func testTheLargestVote() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let script = cluster.makeScript()
            for (smaller, larger) in [(ballot(1, 11), ballot(2, 10)), (ballot(1, 10), ballot(1, 11))] {
                for (late, old) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
                    let x = Instance(key: "S\(late) late, S\(old) in \(smaller.oneLine)", version: 1)
                    try await script.accept(cluster.value("v1"), in: smaller, x, at: [old])
                    try await script.accept(cluster.value("v2"), in: larger, x, at: [1 - old, 2])
                    let delay = cluster.messages.delay(.replies(to: Prepare.self, from: [late]), by: cluster.latency)
                    let blocked = cluster.block(0, from: [2])
                    try await cluster.expect(cluster.propose("v3", at: x, by: 0), "v2")
                    for rule in blocked + [delay] { rule.end() }
                }
            }
            let x = Instance(key: "S0 refuses", version: 1)
            try await script.accept(cluster.value("v1"), in: ballot(1000, 10), x, at: [0])
            cluster.messages.delay(.replies(to: Prepare.self, from: [1, 2]), by: cluster.latency)
            // Who begins again in a larger ballot finishes v1, and does right.
            try await cluster.end(of: cluster.propose("v2", at: x, by: 0))
        }
    }

    /// A vote of the smallest ballot of all is a vote: a value is chosen in it. A proposer hears of it from one
    /// acceptor, and nothing from the other, before or after.
    func testTheSmallestBallot() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let script = cluster.makeScript()
            for late in [1, 2] {
                let x = Instance(key: "S\(late) late", version: 1)
                try await script.accept(cluster.value("v1"), in: ballot(1, 1), x, at: [0, 1])
                let delay = cluster.messages.delay(.replies(to: Prepare.self, from: [late]), by: cluster.latency)
                let blocked = cluster.block(2, from: [0])
                try await cluster.expect(cluster.propose("v2", at: x, by: 2), "v1")
                for rule in blocked + [delay] { rule.end() }
            }
        }
    }

    /// A proposer that is refused goes on above the largest ballot that it has heard of, not above the last: acceptors
    /// have promised very different ballots, and the one that has promised most answers first. In another instance it
    /// hears of a large one when its value is refused.
    func testCatchingUp() {
        paxos(PaxosServer.self, Clerk.self, servers: 5, points: 3) { cluster in
            let (x, script) = (Instance(key: "x", version: 1), cluster.makeScript())
            for (acceptor, number) in [(0, 5000), (1, 500), (2, 50)] {
                try await script.prepare(ballot(number, 10), x, at: [acceptor])
                cluster.messages.delay(.replies(to: Prepare.self, from: [acceptor]), by: cluster.latency * acceptor)
            }
            cluster.block(0, from: [3, 4])
            let ballots = Ballots()
            cluster.messages.count(
                .requests(Prepare.self, from: [0]) {
                    if $0.ballot > .zero { ballots.seen.insert($0.ballot) }
                    return true
                })
            try await cluster.expect(cluster.propose("v", at: x, by: 0), "v")
            let bound = 3
            cluster.world.enforces(bound, "ballots", .tooManyRPCs)
            if ballots.seen.count > bound {
                let failure = LabFailure(
                    .tooManyRPCs, nodes: [0], section: "2.4",
                    message: """
                        acceptors had promised numbers up to 5000, and S0 attempted \(ballots.seen.count) ballots \
                        until it was above them: \(ballots.seen.sorted().map(\.oneLine).joined(separator: ", ")).
                        """,
                    question: """
                        Of all the promised ballots that the refusals report, above which does the next attempt begin?
                        """)
                try cluster.world.report(failure)
            }
            try await cluster.refuseAValue(of: 0)
        }
    }

    /// What an attempt saw is forgotten with it: a proposer sees another's vote, is refused, and has a majority the
    /// next time that has seen none, or a third one's. Then it proposes its own value, and a reader finds nothing; or
    /// both finish the third one's.
    func testOthersValuesAreForgotten() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            for (isRead, third) in [(false, nil), (true, nil), (false, "bar"), (true, "bar")] {
                let x = Instance(key: "\(isRead ? "read" : "written"), \(third ?? "nothing") at S2", version: 1)
                let script = cluster.makeScript()
                try await script.accept(cluster.value("foo"), in: ballot(1, 10), x, at: [0])
                let accepts = cluster.messages.hold(.requests(Accept.self, from: [1]))
                // Meanwhile S1 has no larger ballot promised than the test knows, whatever its numbers are.
                let prepares = cluster.messages.drop(.requests(Prepare.self, from: [1]) { _ in accepts.heldCount > 0 })
                let blocked = cluster.block(1, from: [2])
                let proposal = isRead ? cluster.read(x, by: 1) : cluster.propose("own", at: x, by: 1)
                try await cluster.until("S1 proposes what S0 has accepted") { accepts.heldCount > 0 }
                let larger = ballot((cluster.inspect(0, x)?.promised.number ?? 0) + 1000, 10)
                try await script.prepare(larger, x, at: [0, 1, 2])
                if let third { try await script.accept(cluster.value(third), in: larger, x, at: [2]) }
                for rule in blocked { rule.end() }
                let others = cluster.block(1, from: [0])
                accepts.end()
                // Finishing "foo" when nobody reports a vote is safe, and an invariant has reported that slip.
                let isBorrowed = try await cluster.end(of: proposal)?.content == "foo" && third == nil
                if !isBorrowed { try await cluster.expect(proposal, third ?? (isRead ? nil : "own")) }
                for rule in others + [prepares] { rule.end() }
            }
        }
    }

    /// A ballot has one value, also if it was met with silence: a proposer sees another's vote and hears nothing more,
    /// and has a majority the next time that has seen none. Nobody has refused it; still it may not propose another
    /// value in the same ballot.
    func testASilentMajority() {
        paxos(PaxosServer.self, Clerk.self, points: 3) { cluster in
            let (x, script) = (Instance(key: "x", version: 1), cluster.makeScript())
            try await script.accept(cluster.value("foo"), in: ballot(1, 10), x, at: [0])
            let accepts = cluster.messages.drop(.requests(Accept.self, from: [1]))
            let blocked = cluster.block(1, from: [2])
            let proposal = cluster.propose("own", at: x, by: 1)
            try await cluster.until("S1 proposes what S0 has accepted") { accepts.count > 0 }
            let others = cluster.block(1, from: [0])
            for rule in blocked + [accepts] { rule.end() }
            // Who asks for foo again, in the ballot in which it did, is right too.
            try await cluster.end(of: proposal)
            for rule in others { rule.end() }
            try await cluster.end(of: cluster.read(x, by: 2))
        }
    }
}

func ballot(_ number: Int, _ proposer: Int) -> Ballot { Ballot(number: number, proposer: proposer) }

extension PaxosCluster {
    /// S1 reads, and finds a vote at S0 when it only asks. Those who promise it a ballot have accepted another value,
    /// in a larger ballot: that one it must finish, and return.
    fileprivate func finishAnotherWrite() async throws {
        let (x, script) = (Instance(key: "found first", version: 1), makeScript())
        try await script.accept(value("foo"), in: ballot(3, 10), x, at: [0])
        try await script.accept(value("bar"), in: ballot(4, 10), x, at: [2])
        let asked = messages.drop(.requests(Prepare.self, from: [1], to: [2]) { $0.ballot == .zero })
        let promised = messages.drop(.requests(Prepare.self, from: [1], to: [0]) { $0.ballot > .zero })
        try await expect(read(x, by: 1), "bar")
        for rule in [asked, promised] { rule.end() }
    }

    /// A server has promises, and its value is refused for a much larger ballot: the next attempt is above that.
    fileprivate func refuseAValue(of server: Int) async throws {
        let x = Instance(key: "refused", version: 1)
        let accepts = messages.hold(.requests(Accept.self, from: [server]))
        let proposal = propose("v", at: x, by: server)
        try await until("S\(server) asks for its value to be accepted") { accepts.heldCount > 0 }
        let larger = ballot((inspect(server, x)?.promised.number ?? 0) + 5000, 10)
        try await makeScript().prepare(larger, x, at: [0, 1, 2])
        let refusals = messages.count(.replies(to: Accept.self, to: [server]) { !$1.isGranted })
        accepts.end()
        try await until("S\(server)'s value is refused") { refusals.count > 0 }
        // Until just before the refusal is there.
        try await world.sleep(for: latency - .microseconds(600))
        let late = messages.count(.requests(Prepare.self, from: [server]) { $0.ballot > .zero && $0.ballot < larger })
        try await expect(proposal, "v")
        guard late.count > 0 else { return }
        try world.report(
            LabFailure(
                .tooManyRPCs, nodes: [server], section: "2.4",
                message: """
                    acceptors refused S\(server)'s value, for they had promised \(larger.oneLine), and said so. Its \
                    next attempt was in a smaller ballot.
                    """,
                question: "What does a proposer learn from a refusal, in the first phase and in the second?"))
    }

    /// These acceptors must promise, and tell these votes, and which ballots they had promised before.
    fileprivate func expect(_ promises: [Promise], _ expected: [PaxosValue?], after earlier: [Ballot]) throws {
        try expectGrants(promises.map(\.isGranted), promises.map { _ in true }, of: promises[0].instance)
        for (promise, ballot) in zip(promises, earlier) where promise.promised != ballot {
            let failure = LabFailure(
                .impreciseReply, nodes: [promise.from], section: "2.2",
                message: """
                    S\(promise.from) promises \(promise.ballot.oneLine) and says that the largest ballot that it had \
                    promised before was \(promise.promised.oneLine); it was \(ballot.oneLine).
                    """,
                question: "Is the answer made of what the acceptor knew before this request, or of what it knows now?")
            try world.report(failure)
        }
        for (promise, value) in zip(promises, expected) where promise.vote?.value != value {
            throw LabFailure(
                .brokenPromise, nodes: [promise.from], section: "2.2",
                message: """
                    S\(promise.from) promises \(promise.ballot.oneLine) and tells \
                    \(promise.vote.map { "its vote for '\($0.value.content)'" } ?? "no vote"), but it has accepted \
                    \(value.map { "'\($0.content)'" } ?? "nothing").
                    """,
                question: "A promise tells what the acceptor accepted last.")
        }
    }
}

/// Ballots that were seen; used on the run's thread only.
private final class Ballots: @unchecked Sendable {
    var seen: Set<Ballot> = []
}
