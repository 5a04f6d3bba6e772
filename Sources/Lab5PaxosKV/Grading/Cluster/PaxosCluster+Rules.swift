import Harness
import LabKit
import LabRPC

// Checks the invariants on every message, and on the acceptor that sends it.

extension PaxosCluster: MessageWatcher {
    package func messageDidLeave(_ message: Message) {
        if let request = message.request(Prepare.self) {
            check { (rules) throws(LabFailure) in try prepareDidLeave(request, message, &rules) }
        } else if let request = message.request(Accept.self) {
            check { (rules) throws(LabFailure) in try acceptDidLeave(request, message, &rules) }
        }
    }

    package func messageDidArrive(_ message: Message) {
        if !message.isReply, isServer(message.receiver), let request = message.request(Accept.self) {
            rules.request(request, didReach: message.receiver)
        }
        guard message.isReply, let promise = message.reply(to: Prepare.self) else { return }
        rules.promise(promise, of: message.sender, didReach: message.receiver)
    }

    private func prepareDidLeave(
        _ request: Prepare, _ message: Message, _ rules: inout PaxosRules
    ) throws(LabFailure) {
        guard message.isReply else {
            if isServer(message.sender) { rules.server(message.sender, didAsk: request) }
            return
        }
        guard let promise = message.reply(to: Prepare.self) else { return }
        isBegun = true
        let isNews = promise.isGranted && request.ballot > .zero || rules.durability.isNews(promise, of: message.sender)
        try checkVotes(
            of: message.sender, at: request.instance, reported: promise.vote, answering: "Prepare", request.ballot,
            rules)
        try rules.acceptor(message.sender, didAnswer: request, promise)
        try look(at: message.sender, request.instance, isDiskRead: isNews, &rules)
    }

    private func acceptDidLeave(_ request: Accept, _ message: Message, _ rules: inout PaxosRules) throws(LabFailure) {
        guard message.isReply else {
            let own = isServer(message.sender) ? inspect(message.sender, request.instance) : nil
            return try rules.machine(message.sender, isServer: isServer(message.sender), didAsk: request, own: own)
        }
        guard let reply = message.reply(to: Accept.self) else { return }
        if !reply.isGranted, !isServer(message.receiver) { refusedScripts[request.instance] = message.sender }
        if !reply.isGranted, reply.promised <= request.ballot, needlessRefusals[request.instance] == nil {
            needlessRefusals[request.instance] = reply
        }
        try checkVotes(of: message.sender, at: request.instance, answering: "Accept", request.ballot, rules)
        try rules.acceptor(message.sender, didAnswer: request, reply)
        try look(at: message.sender, request.instance, isDiskRead: reply.isGranted, &rules)
    }

    private func isServer(_ number: Int) -> Bool { (0..<size).contains(number) }

    /// Checks the origin of the vote that an acceptor holds as it replies, and of the one that the reply reports.
    private func checkVotes(
        of acceptor: Int, at instance: Instance, reported: Vote? = nil, answering request: String, _ ballot: Ballot,
        _ rules: PaxosRules
    ) throws(LabFailure) {
        // Record the state first, so that the run's record shows a vote that fails these checks.
        stateRecord?.look(at: acceptor, instance)
        for case let vote? in [reported, inspect(acceptor, instance)?.vote] {
            try rules.checkOrigin(
                of: vote, by: acceptor, at: instance, seen: "when it answered \(request) for ballot \(ballot.oneLine)"
            ) { rules.possiblyChosen(of: instance.key, state: inspect).contains { $0 == (instance, vote.value) } }
        }
    }

    /// Checks an acceptor whose reply is leaving, and the state that it would recover if it crashed now.
    private func look(
        at acceptor: Int, _ instance: Instance, isDiskRead: Bool, _ rules: inout PaxosRules
    ) throws(LabFailure) {
        guard let state = inspect(acceptor, instance) else { return }
        try rules.look(at: acceptor, instance, state)
        guard isDiskRead, isTrialDue(rules.instanceCount(of: acceptor)) else { return }
        let restored = servers.tryStart(acceptor, on: servers.disks[acceptor].storage) { trial, platform in
            world.visit(trial, on: platform) { $0.inspect(instance) }
        }
        try rules.checkDisk(of: acceptor, instance, restored, isTrial: true)
    }

    /// Whether to check the disk now. Large disks take longer to load, so they are checked less often.
    private func isTrialDue(_ instances: Int) -> Bool {
        instances <= 12 || trialChoices.chance(4 / Double(instances))
    }

    /// The versions of a key with their chosen values, including values that unreported votes may have chosen.
    func possiblyChosen(of key: String) -> [(instance: Instance, value: PaxosValue)] {
        rules.possiblyChosen(of: key, state: inspect)
    }

    /// Whether a value with this content is chosen in an instance, or may have been chosen by unreported votes.
    package func mayBeChosen(_ content: String, at instance: Instance) -> Bool {
        possiblyChosen(of: instance.key).contains { $0.instance == instance && $0.value.content == content }
    }

    /// Checks the result of a proposal or read.
    /// - Parameter earlier: the value that was already chosen when the call began.
    func checkReturned(
        _ value: PaxosValue?, at instance: Instance, by server: Int, chosenBefore earlier: PaxosValue?
    ) throws(LabFailure) {
        if let value {
            if rules.chosen.value(at: instance) == value { return }
            if possiblyChosen(of: instance.key).contains(where: { $0 == (instance, value) }) { return }
            throw LabFailure(
                .returnedUnchosen, nodes: [server], section: "2.1",
                message: """
                    S\(server) returned '\(value.content)' for \(instance.oneLine), but no majority has accepted \
                    that value in one ballot.
                    """,
                question: """
                    Does the server return a value only after a majority has accepted it in one ballot? Does it return \
                    the value of that ballot, and not its own value or a vote that it saw earlier?
                    """
            ).about([instance.oneLine])
        }
        guard let earlier else { return }
        throw LabFailure(
            .missedValue, nodes: [server], section: "2.3",
            message: """
                S\(server) returned nil or threw an error for \(instance.oneLine), but '\(earlier.content)' was chosen \
                before the call began.
                """,
            question: """
                Does a read return nil only when a majority of acceptors report no vote? Does it count only replies to \
                requests that it sent after it began?
                """
        ).about([instance.oneLine])
    }

    /// Runs a check. Minor violations are reported, and a violated invariant ends the run.
    func check(_ body: (inout PaxosRules) throws(LabFailure) -> Void) {
        do throws(LabFailure) { try body(&rules) } catch { world.fail(error) }
        for slip in rules.takeSlips() { world.violate(slip) }
    }
}

extension PaxosCluster: LifecycleObserver {
    /// Checks that a restarted server remembers every promise and vote that it has reported.
    package func serverDidStart(_ server: Int, isRestart: Bool) {
        rules.acceptorDidStart(server)
        check { (rules) throws(LabFailure) in
            for instance in rules.instances(of: server) {
                guard let state = inspect(server, instance) else { return }
                stateRecord?.look(at: server, instance)
                try rules.checkDisk(of: server, instance, state, isTrial: false)
                try rules.look(at: server, instance, state)
            }
        }
    }
}
