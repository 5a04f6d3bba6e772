import KitSupport
import Harness

/// Figures 2 and 13 of the Raft paper. What an invariant finds in the faulty step is left out: for example a second
/// vote, a vote for an outdated log, or a commit without a majority.
enum PaperRules {
    // MARK: - Arguments

    /// If a request breaks this rule, the solution may number its entries in two ways, so the comparison ends.
    static let numbering: PaperRule<Sending> = PaperRule(
        "Figure 2, AppendEntries, arguments", step: 8, for: .safety,
        "prevLogIndex and the entries after it lie within the leader's log, whose first index is 1."
    ) { step in
        guard step.isLeaders(.appendEntries) else { return nil }
        let previous: Int = try step.request[.prevLogIndex]
        guard try previous < 0 || step.request.end > step.state.lastIndex else { return nil }
        return """
            sent \(step.request.to) prevLogIndex \(previous) and entries up to index \(try step.request.end), while \
            its \(word: .inspect) reported a log that ends at index \(step.state.lastIndex)
            """
    }

    static let sending: [PaperRule<Sending>] = [
        PaperRule(
            "Figure 2, arguments", step: 3, earlierStep: { $0.request.kind == .requestVote ? 2 : nil }, for: .safety,
            invariants: [.falseLeader],
            "A request carries the term in which its sender became a candidate or the leader."
        ) { step in
            let isVote: Bool = step.request.kind == .requestVote
            guard (isVote ? step.hasCampaigned : step.hasLed) == false else { return nil }
            return """
                sent \(step.request.kind.rawValue) with term \(step.request.term), although it had not been \
                \(isVote ? "a candidate" : "the leader") in that term
                """
        },
        PaperRule(
            "Figure 2, RequestVote, arguments", step: 9, for: .safety, harms: [.votedForOutdated, .incompleteLeader],
            isOftenHarmless: true,
            "lastLogIndex and lastLogTerm are the index and term of the candidate's last log entry."
        ) { step in
            let own: ServerState = step.state
            guard step.request.kind == .requestVote, own.role == .candidate, own.term == step.request.term,
                own.lastIndex > 0
            else { return nil }
            let (index, term): (Int, Int) = try (step.request[.lastLogIndex], step.request[.lastLogTerm])
            guard index != own.lastIndex || term != own.lastTerm else { return nil }
            return """
                requested votes with lastLogIndex \(index) and lastLogTerm \(term), but its last entry has index \
                \(own.lastIndex) and term \(own.lastTerm)
                """
        },
        PaperRule(
            "Figure 2, AppendEntries, arguments", step: 8, for: .safety,
            "prevLogTerm is the term of the entry at prevLogIndex, which immediately precedes the new entries."
        ) { step in
            guard step.isLeaders(.appendEntries) else { return nil }
            let (index, term): (Int, Int) = try (step.request[.prevLogIndex], step.request[.prevLogTerm])
            if step.state.holds(index, term: term) == false {
                return "sent prevLogIndex \(index) with prevLogTerm \(term), but \(step.state.words(at: index))"
            }
            return try step.request.firstEntry(notIn: step.state).map {
                "sent an entry of term \($0.term) for index \($0.index), but \(step.state.words(at: $0.index))"
            }
        },
        PaperRule(
            "Figure 2, AppendEntries, arguments", step: 8, for: .safety,
            onlyDelays: { (try? $0.request[.leaderCommit]) ?? 0 <= $0.state.commitIndex },
            "leaderCommit is the leader's commitIndex."
        ) { step in
            guard step.isLeaders(.appendEntries) else { return nil }
            let sent: Int = try step.request[.leaderCommit]
            guard try sent > step.state.commitIndex || sent < min(step.earlierCommitIndex, step.request.end) else {
                return nil
            }
            return "sent \(step.request.to) leaderCommit \(sent), but its commitIndex was \(step.state.commitIndex)"
        },
        PaperRule(
            "Figure 13, arguments", lab: 3, step: 6, for: .safety,
            "lastIncludedTerm is the term of the entry at lastIncludedIndex."
        ) { step in
            guard step.isLeaders(.installSnapshot) else { return nil }
            let (index, term): (Int, Int) = try (step.request.end, step.request[.lastIncludedTerm])
            guard step.state.holds(index, term: term) == false else { return nil }
            return
                "sent a snapshot up to index \(index) with lastIncludedTerm \(term), but \(step.state.words(at: index))"
        },
        PaperRule(
            "Figure 2, persistent state", step: 13, for: .durability,
            "currentTerm and votedFor are on stable storage, including a candidate's new term and its own vote."
        ) { step in
            guard step.request.kind == .requestVote, step.savedTerm < step.request.term else { return nil }
            return "requested votes in term \(step.request.term), but had saved nothing since it entered that term"
        },
    ]

    // MARK: - Receivers

    static let handling: [PaperRule<Handling>] = terms + requestVote + appendEntries + installSnapshot + saving

    private static let terms: [PaperRule<Handling>] = [
        PaperRule(
            "Figure 2, all servers", step: 2, for: .safety,
            "If a request contains a term T > currentTerm, set currentTerm = T and convert to follower."
        ) { step in
            guard step.request.term > step.before.term, !step.isDisregarded,
                step.after.term != step.request.term || step.after.role != .follower
            else { return nil }
            return """
                received \(step.request.kind.rawValue) of term \(step.request.term) in term \(step.before.term), and \
                was then a \(step.after.role.rawValue) in term \(step.after.term)
                """
        },
        PaperRule(
            "Figures 2 and 13, receivers, rule 1", step: 3, earlierStep: { $0.request.kind == .requestVote ? 2 : nil },
            for: .safety, invariants: [.termWentBack],
            "If term < currentTerm, reject the request and change nothing."
        ) { step in
            guard step.request.term < step.before.term else { return nil }
            let change: String? =
                step.after.role != step.before.role ? "role" : step.after.persistentDifference(from: step.before)
            guard change != nil || step.reply?.flag == true else { return nil }
            return """
                \(change.map { "changed its \($0) for" } ?? "accepted") \(step.request.from)'s \
                \(step.request.kind.rawValue) of term \(step.request.term), although it was in term \(step.before.term)
                """
        },
        PaperRule(
            "Figures 2 and 13, results", step: 2, for: .safety,
            // Only the term says whether a snapshot was refused.
            onlyDelays: { $0.request.kind != .installSnapshot }, isOftenHarmless: true,
            "A reply carries currentTerm, for the sender to update itself."
        ) { step in
            guard let term = try step.reply?[.term], term != step.after.term, term != step.before.term else {
                return nil
            }
            return """
                replied to \(step.request.from)'s \(step.request.kind.rawValue) with term \(term), although it was in \
                term \(step.after.term)
                """
        },
        PaperRule(
            "Figure 2, candidates", step: 4, brokenUntil: 4, for: .progress,
            "If a request arrives from the new leader, convert to follower."
        ) { step in
            guard step.after.role == .candidate, step.request.kind != .requestVote, step.request.term == step.after.term
            else { return nil }
            return """
                remained a candidate in term \(step.after.term) after \(step.request.from)'s \
                \(step.request.kind.rawValue) of that term
                """
        },
    ]

    private static let requestVote: [PaperRule<Handling>] = [
        PaperRule(
            "Figure 2, state", step: 2, for: .progress,
            "votedFor is a vote of the current term, so it is cleared when the term changes."
        ) { step in
            guard step.isCurrent(.requestVote), step.after.term > step.before.term, step.reply?.flag == false,
                step.before.votedFor != nil, step.after.votedFor == step.before.votedFor,
                // Otherwise the server has started an election in the same step.
                step.after.term == step.request.term
            else { return nil }
            return """
                entered term \(step.after.term) without clearing the votedFor of term \(step.before.term), and \
                refused its vote to \(step.request.from)
                """
        },
        PaperRule(
            "Figure 2, RequestVote, rule 2", step: 9,
            earlierStep: { $0.isRepeatedVote ? 6 : $0.stage == .election ? 2 : nil }, brokenUntil: 6, for: .progress,
            """
            If votedFor is null or the candidate, and the candidate's log is at least as up-to-date, grant the vote. \
            Lengths count only if the last terms are equal.
            """
        ) { step in
            let own: ServerState = step.before
            guard step.isCurrent(.requestVote), !step.isDisregarded, try step.isAccepted == false else { return nil }
            let vote: Int? = step.request.term > own.term ? nil : own.votedFor
            guard vote == nil || vote == step.sender else { return nil }
            let name: String = step.request.from
            let refusal: String = """
                refused its vote to \(name). It had \(vote == nil ? "not voted" : "voted for \(name)") in term \
                \(step.request.term), and
                """
            guard own.lastIndex > 0 else { return "\(refusal) its own log was empty, so no log is older" }
            let (index, term): (Int, Int) = try (step.request[.lastLogIndex], step.request[.lastLogTerm])
            if term > own.lastTerm {
                return "\(refusal) \(name)'s last term \(term) is newer than its own \(own.lastTerm)"
            }
            guard term == own.lastTerm, index >= own.lastIndex else { return nil }
            return "\(refusal) both logs end in term \(term): \(name)'s at index \(index), its own at \(own.lastIndex)"
        },
        PaperRule(
            "Figure 2, state", step: 2, for: .safety,
            "votedFor is the candidate that received the server's vote in the current term."
        ) { step in
            guard step.isCurrent(.requestVote), let isGranted = try step.isAccepted else { return nil }
            let isNoted: Bool = step.after.votedFor == step.sender
            if isGranted {
                guard !isNoted else { return nil }
                let grant: String = "granted its vote to \(step.request.from)"
                guard let other = step.after.votedFor else { return "\(grant) without setting votedFor" }
                let name: String = step.names.indices.contains(other) ? step.names[other] : "\(other)"
                if step.before.term == step.request.term, step.before.votedFor == other {
                    return "\(grant) in term \(step.request.term), although its votedFor already named \(name)"
                }
                return "\(grant), but its votedFor then named \(name)"
            }
            guard isNoted, step.before.votedFor != step.sender else { return nil }
            return "refused its vote to \(step.request.from), but set votedFor to that candidate"
        },
    ]

    private static let appendEntries: [PaperRule<Handling>] = [
        PaperRule(
            "Figure 2, AppendEntries, rule 2", step: 8, for: .safety, onlyDelays: { $0.reply?.flag == false },
            "Reply false if the log has no entry at prevLogIndex whose term is prevLogTerm, and otherwise true."
        ) { step in
            guard step.isCurrent(.appendEntries), let isConsistent = try step.isConsistent,
                try step.isAccepted == !isConsistent
            else { return nil }
            let index: Int = try step.request[.prevLogIndex]
            let isEmpty: Bool = (try? step.request.end) == index
            return """
                \(isConsistent ? "rejected" : "accepted") \(step.request.from)'s \(isEmpty ? "empty " : "")\
                AppendEntries with prevLogIndex \(index) and prevLogTerm \(try step.request[.prevLogTerm]), although \
                \(step.before.words(at: index))
                """
        },
        PaperRule(
            "Figure 2, AppendEntries, rule 3", step: 8, for: .safety,
            "If an existing entry conflicts with a new one, delete the existing entry and all that follow it."
        ) { step in
            guard step.isCurrent(.appendEntries), try step.isAccepted == true, let index = try step.conflict else {
                return nil
            }
            if step.after.term(at: index) == step.before.term(at: index) {
                return "accepted \(step.request.from)'s entries, but kept its own conflicting entry at index \(index)"
            }
            guard try step.after.lastIndex > step.request.end else { return nil }
            return """
                replaced its conflicting entry at index \(index), but kept later ones. The request ends at index \
                \(try step.request.end), and its log then ended at \(step.after.lastIndex)
                """
        },
        PaperRule(
            "Figure 2, AppendEntries, rule 3", step: 8, for: .safety, invariants: [.logMismatch, .commitWentBack],
            "Delete entries only from a conflict on: the same index, but different terms."
        ) { step in
            guard step.isCurrent(.appendEntries), let lost = step.before.firstIndex(notIn: step.after),
                try lost < (step.isConsistent == false ? 0 : step.conflict ?? .max)
            else { return nil }
            return "deleted its entry at index \(lost), which does not conflict with \(step.request.from)'s request"
        },
        PaperRule(
            "Figure 2, AppendEntries, rule 4", step: 8, for: .safety, "Append any new entries not already in the log."
        ) { step in
            guard step.isCurrent(.appendEntries), try step.isAccepted == true else { return nil }
            if let (index, term) = try step.request.firstEntry(notIn: step.after) {
                return "accepted an entry of term \(term) for index \(index), but then \(step.after.words(at: index))"
            }
            guard try step.after.lastIndex > max(step.before.lastIndex, step.request.end) else { return nil }
            return """
                accepted entries up to index \(try step.request.end), but its log grew from index \
                \(step.before.lastIndex) to \(step.after.lastIndex)
                """
        },
        PaperRule(
            "Figure 2, AppendEntries, rule 5", step: 8, for: .safety,
            onlyDelays: { $0.after.commitIndex == $0.before.commitIndex },
            "On success, if leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)."
        ) { step in
            guard step.isCurrent(.appendEntries) else { return nil }
            let (old, new): (Int, Int) = (step.before.commitIndex, step.after.commitIndex)
            if try step.isAccepted == false {
                return new > old ? "raised commitIndex from \(old) to \(new) for a request that it rejected" : nil
            }
            let (offered, end): (Int, Int) = try (step.request[.leaderCommit], step.request.end)
            // A follower may remember a higher leaderCommit, and what its snapshot covers is committed.
            let most: Int = max(old, step.before.snapshotIndex, min(max(offered, step.highestCommitIndex), end))
            guard new > most || step.reply != nil && max(new, step.before.snapshotIndex) < min(offered, end) else {
                return nil
            }
            return """
                \(new == old ? "left commitIndex at" : "changed commitIndex from \(old) to") \(new) for a request that \
                has leaderCommit \(offered) and ends at index \(end)
                """
        },
    ]

    private static let installSnapshot: [PaperRule<Handling>] = [
        PaperRule(
            "Figure 13, rule 6", lab: 3, step: 6, for: .safety,
            "If an existing entry has the index and term of the snapshot's last entry, retain the entries after it."
        ) { step in
            guard step.isCurrent(.installSnapshot), step.after.lastIndex < step.before.lastIndex,
                try step.before.holds(step.request.end, term: step.request[.lastIncludedTerm]) == true
            else { return nil }
            return """
                cut its log from index \(step.before.lastIndex) to \(step.after.lastIndex) for a snapshot up to index \
                \(try step.request.end), although it had the snapshot's last entry
                """
        },
        PaperRule("Figure 13, rules 5 and 7", lab: 3, step: 6, for: .safety, ruleOfInstallation) { step in
            guard step.isCurrent(.installSnapshot), step.after.snapshotIndex != step.before.snapshotIndex else {
                return nil
            }
            let (index, term): (Int, Int) = try (step.request.end, step.request[.lastIncludedTerm])
            guard step.before.holds(index, term: term) == false else { return nil }
            guard step.after.lastIndex != index || step.after.lastTerm != term else { return nil }
            return """
                installed a snapshot that ends with index \(index) of term \(term), which did not match its log. \
                Afterwards, its log ended with index \(step.after.lastIndex) of term \(step.after.lastTerm)
                """
        },
    ]

    private static let ruleOfInstallation: String =
        "If the log lacks the snapshot's last entry, save the snapshot and discard the entire log."

    /// A server may reply first, and install the snapshot once its service has taken it. So this rule is applied only
    /// after the run, to the snapshots that a server still lacks.
    static let installation: PaperRule<Handling> = PaperRule(
        "Figure 13, rules 5 and 7", lab: 3, step: 6, for: .progress, ruleOfInstallation
    ) { step in
        let (index, term): (Int, Int) = try (step.request.end, step.request[.lastIncludedTerm])
        guard step.before.holds(index, term: term) == false else { return nil }
        return """
            did not install a snapshot that ends with index \(index) of term \(term), although \
            \(step.before.words(at: index))
            """
    }

    // MARK: - Persistent state

    private static let saving: [PaperRule<Handling>] = [
        PaperRule(
            "Figure 2, persistent state", step: 13, for: .durability,
            "Update currentTerm, votedFor and the log on stable storage before responding."
        ) { step in
            guard step.reply != nil, !step.hasSaved else { return nil }
            return step.after.persistentDifference(from: step.before).map {
                "changed its \($0) and replied to \(step.request.from)'s \(step.request.kind.rawValue) without saving"
            }
        },
        PaperRule("Figure 13, rule 5", lab: 3, step: 6, for: .safety, "Save the snapshot.") { step in
            guard step.isCurrent(.installSnapshot), step.reply != nil, !step.hasSavedSnapshot,
                step.after.snapshotIndex > step.before.snapshotIndex
            else { return nil }
            return """
                installed a snapshot up to index \(step.after.snapshotIndex) and replied, but the snapshot on its disk \
                had not changed
                """
        },
    ]

    static let commit: [PaperRule<Commit>] = [
        PaperRule(
            "Figure 2, persistent state", step: 13, for: .durability, invariants: [.notDurable],
            "The log is on stable storage, so a leader's own copy of an entry counts only once it is saved."
        ) { step in
            let index: Int = step.leader.commitIndex
            guard index > step.savedIndex, let term = step.leader.term(at: index),
                step.followers.count(where: { $0.holds(index, term: term) != false }) == (step.followers.count + 1) / 2
            else { return nil }
            return """
                committed entry \(index), whose majority includes its own copy, but had saved nothing since its log \
                ended at index \(step.savedIndex)
                """
        }
    ]

    static let compaction: [PaperRule<Compaction>] = [
        PaperRule(
            "section 7", lab: 3, step: 6, for: .safety,
            "A snapshot preserves the index and term of the last entry that it replaces."
        ) { step in
            let index: Int = step.after.snapshotIndex
            guard let old = step.before.term(at: index), let new = step.after.snapshotTerm, new != old else {
                return nil
            }
            return """
                \(step.isRestart ? "restarted with a snapshot" : "compacted its log") up to index \(index). That entry \
                had term \(old), but \(inSwift: "logTerm(at:) showed that ")its log then had term \(new) there
                """
        }
    ]

    static let restart: [PaperRule<Restart>] = [
        PaperRule(
            "Figure 2, persistent state", step: 13, for: .safety,
            "A restart restores currentTerm, votedFor and the log."
        ) { step in
            guard let name = step.before.persistentDifference(from: step.after) else { return nil }
            // A server may abstain for the rest of the term.
            if name == "votedFor", step.after.votedFor == step.server { return nil }
            return "restarted with a different \(name) from the one that it had at its last reply and at its crash"
        }
    ]

    // MARK: - Candidates and leaders

    static let reaction: [PaperRule<Reaction>] = [
        PaperRule(
            "Figure 2, all servers", step: 5, brokenUntil: 5, for: .progress,
            "If a reply contains a term T > currentTerm, set currentTerm = T and convert to follower."
        ) { step in
            guard try step.reply[.term] > step.state.term, step.state.role != .follower else { return nil }
            return """
                received term \(try step.reply[.term]) in \(step.request.to)'s reply to \(step.request.kind.rawValue), \
                but remained a \(step.state.role.rawValue) in term \(step.state.term)
                """
        },
        PaperRule(
            "Figure 2, candidates", step: 2, for: .progress, "If votes are received from a majority, become leader."
        ) { step in
            guard let electors = step.electors, step.state.role == .candidate else { return nil }
            return """
                had received votes for term \(step.state.term) from \(electors.joined(separator: ", ")), which with \
                its own make a majority, but remained a candidate
                """
        },
        PaperRule(
            "Figure 2, leaders", step: 8, for: .progress, "If AppendEntries succeeds, update the follower's matchIndex."
        ) { step in
            guard let match = step.matchIndex, match < step.peer.promptlyAcknowledged, step.reply.flag == true,
                try step.request.end == step.peer.promptlyAcknowledged, match < step.state.lastIndex,
                step.state.term(at: step.peer.promptlyAcknowledged) == step.state.term
            else { return nil }
            return """
                learned that \(step.request.to) stores its log up to index \(step.peer.promptlyAcknowledged), but its \
                matchIndex for \(step.request.to) was then only \(match)
                """
        },
        PaperRule(
            "Figure 2, leaders", step: 7, for: .progress,
            "If a majority has matchIndex >= N > commitIndex, and log[N].term == currentTerm, set commitIndex = N."
        ) { step in
            guard step.majorityIndex > step.state.commitIndex, step.state.role == .leader,
                step.state.term(at: step.majorityIndex) == step.state.term
            else { return nil }
            return """
                learned that a majority, counting itself, stores entry \(step.majorityIndex) of its own term, but its \
                commitIndex stayed at \(step.state.commitIndex)
                """
        },
        PaperRule(
            "Figure 2, leaders", step: 9, brokenUntil: 9, for: .progress,
            "If AppendEntries fails because of log inconsistency, decrement nextIndex and retry."
        ) { step in
            guard step.peer.streak.count == 4, !step.peer.streak.isAccepted else { return nil }
            return """
                received the fourth rejection in a row from \(step.request.to) without having gone back: prevLogIndex \
                was still \(step.peer.streak.index)
                """
        },
        PaperRule(
            "Figure 2, leaders", step: 8, for: .progress,
            "After a success, update nextIndex. If the last log index >= nextIndex, send the entries from nextIndex on."
        ) { step in
            guard step.peer.streak.count == 6, step.peer.streak.isAccepted,
                step.peer.streak.index == step.peer.acknowledged
            else { return nil }
            return """
                received \(step.request.to)'s sixth acknowledgement in a row of an \(step.request.kind.rawValue) that \
                ends at index \(step.peer.streak.index), although its own log was longer
                """
        },
    ]

    static let bookkeeping: [PaperRule<Bookkeeping>] = [
        PaperRule(
            "Figure 2, state on leaders", step: 10, for: .safety, onlyDelays: { $0.new.match == $0.old?.match },
            "nextIndex and matchIndex are reinitialized after an election, so replies from earlier terms do not count."
        ) { step in
            guard let old = step.old, let term = step.answeredTerms.max(), term < step.leader.term,
                step.new.match != old.match || step.new.next ?? 0 < old.next ?? 0
            else { return nil }
            return """
                changed its \(step.new.match != old.match ? "matchIndex" : "nextIndex") for \(step.peer) in term \
                \(step.leader.term), on the reply to a request of term \(term)
                """
        },
        PaperRule(
            "Figure 2, state on leaders", step: 8, for: .safety,
            "matchIndex is the highest entry known to be replicated on the follower, and 0 after an election."
        ) { step in
            guard let match = step.new.match, match != step.old?.match, match > step.acknowledged,
                step.follower.term <= step.leader.term, match > step.follower.snapshotIndex,
                match > min(step.leader.lastIndex, step.follower.lastIndex)
                    || step.leader.term(at: match).map({ step.follower.holds(match, term: $0) }) == false
            else { return nil }
            return """
                \(step.old == nil ? "began term \(step.leader.term) with" : "set") matchIndex \(match) for \
                \(step.peer), whose log did not match its own that far
                """ + (step.acknowledged > 0 ? " and which had acknowledged index \(step.acknowledged)" : "")
        },
        PaperRule(
            "Figure 2, state on leaders", step: 8, for: .progress, isOftenHarmless: true,
            "matchIndex increases monotonically."
        ) { step in
            guard step.hasFixedMembers, let old = step.old?.match, let new = step.new.match, new < old else {
                return nil
            }
            return "lowered its matchIndex for \(step.peer) from \(old) to \(new)"
        },
        PaperRule(
            "Figure 2, state on leaders", step: 8, for: .progress,
            "After an election, nextIndex is initialized to the leader's last log index + 1."
        ) { step in
            guard step.old == nil, let next = step.new.next, next <= step.lastIndexAtElection else { return nil }
            return """
                began term \(step.leader.term) with nextIndex \(next) for \(step.peer), although its log ended at \
                index \(step.leader.lastIndex)
                """
        },
        PaperRule(
            "Figure 2, leaders", step: 9, for: .progress,
            "A rejection moves nextIndex back. If the follower's reply carries a hint, that must lead back too."
        ) { step in
            guard let (request, reply) = step.rejection, let next = step.new.next, let old = step.old?.next,
                next > max(old, step.leader.lastIndex + 1)
            else { return nil }
            return """
                received \(step.peer)'s rejection of prevLogIndex \(try request[.prevLogIndex]): \
                \(MessageFields.words(reply)). \(step.peer) held \(step.follower.wordsForLog). nextIndex then rose \
                from \(old) to \(next), past the leader's log
                """
        },
        PaperRule(
            "Figure 2, state on leaders", step: 10,
            earlierStep: { $0.mayFollowStaleRejection ? nil : $0.rejection == nil ? 8 : 9 }, for: .progress,
            "nextIndex is the next entry to send, so it lies above matchIndex, and at most one past the leader's log."
        ) { step in
            guard let next = step.new.next, next != step.old?.next else { return nil }
            let change: String = "set its nextIndex for \(step.peer) to \(next)"
            if next > step.leader.lastIndex + 1 { return "\(change), although \(step.leader.words(at: next))" }
            guard next <= step.new.match ?? 0 else { return nil }
            return change + (step.new.match.map { ", although matchIndex was \($0)" } ?? "")
        },
    ]

    // MARK: - Timers

    static let silence: [PaperRule<Silence>] = [
        PaperRule(
            "Figure 2, leaders", step: 3, brokenUntil: 3, for: .progress,
            "Send heartbeats to each server upon election, and repeat them to prevent election timeouts."
        ) { step in
            guard let peer = step.peer, step.duration > .milliseconds(300) else { return nil }
            return "was the leader, but had sent \(peer) nothing for \(step.duration.inMilliseconds) ms"
                + (step.awaitsReply ? ". No reply from \(peer) had arrived since its last request" : "")
        },
        PaperRule(
            "Figure 2, followers and candidates", step: 1, for: .progress,
            "If a timeout elapses without a request from the current leader or a granted vote, start an election."
        ) { step in
            // No timeout may be longer (2A.9).
            guard step.peer == nil, step.duration > .milliseconds(2500) else { return nil }
            return """
                had started no election for \(step.duration.inSeconds) s. In that time it received \
                \(counted(step.requests, "request")), none from a current leader, and granted no vote
                """
        },
    ]
}
