import Harness
import LabKit
import LabRPC

// Whatever a scenario does, every message, every replica and every client is held to the rules.

extension MultiMasterCluster: MessageWatcher {
    package func messageDidLeave(_ message: Message) {
        guard isReplica(message.sender) else { return }
        if let request = message.request(AcceptSlot.self) {
            check { (rules) throws(LabFailure) in try acceptDidLeave(request, message, &rules) }
        } else if !message.isReply, let request = message.request(CommitSlot.self) {
            check { (rules) throws(LabFailure) in
                try rules.replica(message.sender, takesForDecided: request.value, at: request.slot)
                try lookAtVote(of: message.sender, request.slot, &rules)
            }
        }
    }

    private func acceptDidLeave(
        _ request: AcceptSlot, _ message: Message, _ rules: inout MasterRules
    ) throws(LabFailure) {
        if !message.isReply {
            try rules.replica(message.sender, didAsk: message.receiver, request)
            try look(at: message.sender, request.slot, isDiskRead: true, &rules)
        } else if let reply = message.reply(to: AcceptSlot.self) {
            isBegun = true
            try rules.replica(message.sender, didAnswer: request, reply)
            try look(at: message.sender, request.slot, isDiskRead: true, &rules)
            try rules.replica(message.sender, didChoose: reply, for: request)
        }
    }

    package func messageDidArrive(_ message: Message) {
        guard isReplica(message.receiver) else { return }
        if !message.isReply, let decision = message.request(CommitSlot.self) {
            return expect(message.receiver, toKnow: decision)
        }
        guard let request = message.request(AcceptSlot.self) else { return }
        if !message.isReply {
            guard let state = inspect(message.receiver, request.slot) else { return }
            rules.replica(message.receiver, isAskedAbout: request.slot, knowing: state)
        } else if let reply = message.reply(to: AcceptSlot.self) {
            rules.answer(reply, to: request, didArriveFrom: message.sender)
        }
    }

    /// What is decided nobody refuses to hear: before anybody would finish the slot the replica must know it.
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
                    .tooSlow, nodes: [replica], section: "rule 5",
                    message: """
                        R\(replica) was told that \(decision.slot) is decided as \(decision.value.oneLine), and three \
                        round trips later it doesn't know that.
                        """,
                    question: """
                        CommitSlot has no ballot, and is never refused: does it matter what the replica had promised \
                        or accepted there?
                        """
                ).citing("5B.20"))
        }
    }

    private func isReplica(_ number: Int) -> Bool { (0..<size).contains(number) }

    /// Looks at what a replica knows of a slot, and at what would be left of it if it crashed now.
    private func look(
        at replica: Int, _ slot: Slot, isDiskRead: Bool, _ rules: inout MasterRules
    ) throws(LabFailure) {
        guard let state = inspect(replica, slot) else { return }
        try rules.look(at: replica, slot, state)
        guard isDiskRead, isTrialDue(rules.slotCount(of: replica)) else { return }
        let restored = replicas.tryStart(replica, on: replicas.disks[replica].storage) { trial, platform in
            world.visit(trial, on: platform) { $0.inspect(slot) }
        }
        try rules.lookAtDisk(of: replica, slot, restored, isTrial: true)
    }

    /// A replica has told somebody that a slot is decided. If its own vote has decided it, that must be on its disk.
    private func lookAtVote(of replica: Int, _ slot: Slot, _ rules: inout MasterRules) throws(LabFailure) {
        guard rules.replica(replica, didTellOf: slot) else { return }
        try look(at: replica, slot, isDiskRead: true, &rules)
    }

    /// Whether to read a disk: the less often the more is on it, since that is how long it takes.
    private func isTrialDue(_ slots: Int) -> Bool { slots <= 8 || trialChoices.chance(4 / Double(slots)) }

    /// Reports slips, and ends the run if any other rule is broken.
    func check(_ body: (inout MasterRules) throws(LabFailure) -> Void) {
        do throws(LabFailure) { try body(&rules) } catch { world.fail(error) }
        for slip in rules.takeSlips() { world.violate(slip) }
    }
}

extension MultiMasterCluster: StepObserver, LifeObserver {
    /// A replica hands over a slot. It is in the middle of a step, so it is looked at when that is over: what was
    /// decided wrongly shows before the order does that follows from it.
    func replica(_ replica: Int, didApply slot: Slot, _ write: Write?) {
        unseen[replica].append((slot, write))
        world.simulator.lookAfterThisStep()
        if let write {
            stores[replica].apply(write)
            if let call = calls[write.id], call.replica == replica { call.applied = call.applied ?? world.now }
        }
    }

    package func serverDidStep(_ server: Int, isIsolated: Bool) {
        guard !unseen[server].isEmpty else { return }
        let applied = unseen[server]
        unseen[server] = []
        check { (rules) throws(LabFailure) in
            for (slot, write) in applied {
                // Who is the first to apply it may have decided other heads itself, and not told anybody yet.
                let heads = rules.order.isAhead(server) ? rules.turns.heads : []
                for slot in [slot] + heads { try look(at: server, slot, isDiskRead: false, &rules) }
                try rules.replica(server, didApply: slot, write)
            }
        }
    }

    /// A write has returned: its place must be certain.
    func didReturn(_ write: Write, at replica: Int) {
        check { (rules) throws(LabFailure) in
            // Who has just decided it may not have told anybody yet.
            for slot in rules.unsure(about: write) {
                try look(at: replica, slot, isDiskRead: false, &rules)
                try lookAtVote(of: replica, slot, &rules)
            }
            try rules.check(replica, didReturn: write)
            rules.order.didReturn(write)
        }
    }

    /// A replica was created from its disk: it must know all that it has told.
    package func serverDidStart(_ server: Int, isRestart: Bool) {
        rules.replicaDidStart(server)
        check { (rules) throws(LabFailure) in
            for slot in rules.slots(of: server) {
                guard let state = inspect(server, slot) else { return }
                try rules.lookAtDisk(of: server, slot, state, isTrial: false)
            }
        }
    }
}
