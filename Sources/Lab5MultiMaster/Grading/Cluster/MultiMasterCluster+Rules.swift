import Harness
import LabKit
import LabRPC

// Checks the invariants on every message, replica and client call.

extension MultiMasterCluster: MessageWatcher {
    package func messageDidLeave(_ message: Message) {
        guard isReplica(message.sender) else { return }
        if let request = message.request(AcceptSlot.self) {
            record(request.slot, of: message.sender)
            check { (rules) throws(LabFailure) in try acceptDidLeave(request, message, &rules) }
        } else if !message.isReply, let request = message.request(CommitSlot.self) {
            record(request.slot, of: message.sender)
            check { (rules) throws(LabFailure) in
                try rules.replica(message.sender, treatsAsDecided: request.value, at: request.slot)
                try checkAnnouncedVote(of: message.sender, request.slot, &rules)
            }
        }
    }

    private func acceptDidLeave(
        _ request: AcceptSlot, _ message: Message, _ rules: inout MasterRules
    ) throws(LabFailure) {
        if !message.isReply {
            if !request.value.dependencies.contains(request.slot) {
                world.hint("R\(message.sender) proposed a slot whose dependencies do not include the slot itself.")
            }
            try checkVote(of: message.sender, "sent", request, rules)
            try rules.replica(message.sender, didAsk: message.receiver, request)
            try look(at: message.sender, request.slot, isDiskRead: true, &rules)
        } else if let reply = message.reply(to: AcceptSlot.self) {
            isBegun = true
            try checkVote(of: message.sender, "answered", request, rules)
            try rules.replica(message.sender, didAnswer: request, reply)
            try look(at: message.sender, request.slot, isDiskRead: true, &rules)
            try rules.replica(message.sender, didChoose: reply, for: request)
        }
    }

    /// Checks the origin of the vote that a replica holds as it sends or answers a request.
    private func checkVote(
        of replica: Int, _ action: String, _ request: AcceptSlot, _ rules: MasterRules
    ) throws(LabFailure) {
        guard let state = inspect(replica, request.slot) else { return }
        try rules.checkOrigin(
            of: state, of: replica, at: request.slot,
            seen: "when it \(action) AcceptSlot for ballot \(request.ballot.words)")
    }

    package func messageDidArrive(_ message: Message) {
        guard isReplica(message.receiver) else { return }
        if !message.isReply, let decision = message.request(CommitSlot.self) {
            return expect(message.receiver, toKnow: decision)
        }
        guard let request = message.request(AcceptSlot.self) else { return }
        if !message.isReply {
            guard let state = inspect(message.receiver, request.slot) else { return }
            rules.request(request, didReach: message.receiver)
            rules.replica(message.receiver, isAskedAbout: request.slot, knowing: state)
        } else if let reply = message.reply(to: AcceptSlot.self) {
            rules.answer(reply, to: request, didArriveFrom: message.sender)
        }
    }

    /// Checks that a replica records a decision it has received, before any replica would start to recover the slot.
    private func expect(_ replica: Int, toKnow decision: CommitSlot) {
        let life = replicas.running[replica]?.replica
        let roundTrips = 3
        world.enforces(roundTrips, "round trips", .tooSlow, citing: "5B.20")
        world.after(roundTrip * roundTrips) { [weak self] in
            guard let self, replicas.running[replica]?.replica === life,
                inspect(replica, decision.slot)?.isCommitted == false
            else { return }
            world.violate(
                LabFailure(
                    .tooSlow, nodes: [replica], section: "step 1",
                    message: """
                        R\(replica) received CommitSlot for \(decision.slot) with \(decision.value.oneLine), but three \
                        round trips later it has not recorded the decision.
                        """,
                    question: """
                        Does the replica handle CommitSlot whatever it has promised or accepted for the slot? Does \
                        inspect report the slot as committed?
                        """
                ).citing("5B.20"))
        }
    }

    private func isReplica(_ number: Int) -> Bool { (0..<size).contains(number) }

    /// Checks a replica's state for a slot, and the state that it would recover if it crashed now.
    private func look(
        at replica: Int, _ slot: Slot, isDiskRead: Bool, _ rules: inout MasterRules
    ) throws(LabFailure) {
        guard let state = inspect(replica, slot) else { return }
        record(slot, of: replica)
        try rules.look(at: replica, slot, state)
        guard isDiskRead, isTrialDue(rules.slotCount(of: replica)) else { return }
        let restored = replicas.tryStart(replica, on: replicas.disks[replica].storage) { trial, platform in
            world.visit(trial, on: platform) { $0.inspect(slot) }
        }
        try rules.checkDisk(of: replica, slot, restored, isTrial: true)
    }

    /// Checks a replica that has announced a decision. If its own vote decided the slot, that vote must be on disk.
    private func checkAnnouncedVote(of replica: Int, _ slot: Slot, _ rules: inout MasterRules) throws(LabFailure) {
        guard rules.replica(replica, didAnnounce: slot) else { return }
        try look(at: replica, slot, isDiskRead: true, &rules)
    }

    /// Whether to check the disk now. Large disks take longer to load, so they are checked less often.
    private func isTrialDue(_ slots: Int) -> Bool { slots <= 8 || trialChoices.chance(4 / Double(slots)) }

    /// Runs a check. Minor violations are reported, and a violated invariant ends the run.
    func check(_ body: (inout MasterRules) throws(LabFailure) -> Void) {
        do throws(LabFailure) { try body(&rules) } catch { world.fail(error) }
        for slip in rules.takeSlips() { world.violate(slip) }
    }
}

extension MultiMasterCluster: StepObserver, LifecycleObserver {
    /// Records an applied slot. The replica is inspected after its current step, so that a wrong decision is reported
    /// before the wrong order that results from it.
    func replica(_ replica: Int, didApply slot: Slot, _ write: Write?) {
        unseen[replica].append((slot, write))
        world.recorder?.didApply("\(slot) (\(write?.oneLine ?? "no write"))", on: replica)
        if let write {
            stores[replica].apply(write)
            if let call = calls[write.id], call.replica == replica { call.applied = call.applied ?? world.now }
        }
    }

    package func serverDidStep(_ server: Int) { checkApplied(by: server) }

    private func checkApplied(by server: Int) {
        guard !unseen[server].isEmpty else { return }
        let applied = unseen[server]
        unseen[server] = []
        check { (rules) throws(LabFailure) in
            for (slot, write) in applied {
                // The first replica to apply a slot may have decided the next slots of other columns without announcing
                // them yet.
                let heads = rules.order.isAhead(server) ? rules.turns.heads : []
                for slot in [slot] + heads { try look(at: server, slot, isDiskRead: false, &rules) }
                try rules.replica(server, didApply: slot, write)
            }
        }
    }

    /// Checks a returning call. If the replica lost power in this step, no client sees the result, so an invalid return
    /// is ignored instead of reported.
    /// - Returns: whether the call counts as returned.
    private func checkReturn(of master: Master, _ body: (inout MasterRules) throws(LabFailure) -> Void) -> Bool {
        guard !replicas.running.contains(where: { $0?.replica === master }) else {
            check(body)
            return true
        }
        var trial = rules
        // Enable all checks, so that a premature return is discarded even if this run's precursor checks are off.
        trial.checks = .all
        guard (try? body(&trial)) != nil else { return false }
        trial.checks = rules.checks
        rules = trial
        return true
    }

    /// Checks that a returning read sees everything that was written or read before it began.
    func didReach(_ goal: Reads.Goal, at replica: Int, _ master: Master) -> Bool {
        // The read may return in the step that applies its last slots.
        let isRunning: Bool = replicas.running[replica]?.replica === master
        if isRunning { checkApplied(by: replica) }
        return checkReturn(of: master) { (rules) throws(LabFailure) in
            do throws(LabFailure) {
                try rules.reads.replica(replica, didReach: goal, rules.order)
            } catch {
                throw isRunning && Task.isCancelled ? addingCancellation(to: error, at: replica) : error
            }
        }
    }

    /// The events mention the cancellation only now, because a note would change the digest of a run that passes.
    private func addingCancellation(to stale: LabFailure, at replica: Int) -> LabFailure {
        world.note("the test had cancelled this read, but synchronize() did not throw", by: replica)
        var failure: LabFailure = stale
        failure.message += " The test had cancelled this read, so it had to throw CancellationError."
        failure.question = """
            Cancellation also ends a `for await` loop, and makes a call return nil. Does synchronize() call \
            Task.checkCancellation() after each wait?
            """
        return failure
    }

    /// Checks that the position of a returning write is certain.
    func didReturn(_ write: Write, at replica: Int, _ master: Master) -> Bool {
        checkReturn(of: master) { (rules) throws(LabFailure) in
            // The replica may have just decided the slot without announcing it yet.
            for slot in rules.unsure(about: write) {
                try look(at: replica, slot, isDiskRead: false, &rules)
                try checkAnnouncedVote(of: replica, slot, &rules)
            }
            try rules.check(replica, didReturn: write)
            rules.order.didReturn(write)
        }
    }

    /// Checks that a restarted replica remembers everything that it has reported.
    package func serverDidStart(_ server: Int, isRestart: Bool) {
        rules.replicaDidStart(server)
        check { (rules) throws(LabFailure) in
            for slot in rules.slots(of: server) {
                guard let state = inspect(server, slot) else { return }
                record(slot, of: server)
                try rules.checkDisk(of: server, slot, state, isTrial: false)
            }
        }
    }
}
