import Harness

/// The bounds that the requirements state.
private enum Limit {
    static let job: Duration = .seconds(120)
    static let jobAfterFaults: Duration = .seconds(60)
    static let exit: Duration = .seconds(20)
}

extension MapReduceCluster {
    // MARK: - Running the job

    /// Waits until the coordinator says that the job is done. No faults happen.
    public func finishJob() async throws {
        try await expectDone(
            within: Limit.job, of: "the start", citing: "MIT1.1",
            question: """
                Does each worker report every task that it completes, and then ask for another? Does the coordinator \
                go on to the reduce tasks, and does isDone() return true after the last one?
                """)
    }

    /// Like `finishJob`, while workers crash or are slow in the application's functions for up to a minute.
    public func finishJobWithCrashes() async throws {
        faults.beginInApplication()
        try await wait(for: .seconds(60)) { doneTime != nil }
        try await endFaultsAndFinish()
    }

    /// Like `finishJob`, while workers crash or stall in file operations. The faults last for three timeouts.
    func finishJobUnderAttack() async throws {
        if world.rareFault == .longOutage { try await faults.stallAllWorkers() }
        faults.beginSearch()
        try await wait(for: .seconds(35)) { doneTime != nil }
        // A stalled worker can resume before or after the coordinator exits.
        if doneTime != nil, world.random.chance(0.5) { try await wait(for: .seconds(2)) { false } }
        try await endFaultsAndFinish()
        try await expectWorkersToExit()
    }

    private func endFaultsAndFinish() async throws {
        faults.end()
        try await expectDone(
            within: Limit.jobAfterFaults, of: "the end of the faults", citing: "MIT1.8",
            question: """
                Does the coordinator assign a task again if it is not complete after ten seconds, in both phases and \
                as often as necessary? Can a late or repeated report confuse its record of the completed tasks?
                """)
    }

    private func expectDone(within limit: Duration, of start: String, citing requirement: String, question: String)
        async throws
    {
        world.enforces(limit, .jobUnfinished, citing: requirement)
        try await wait(for: limit) { doneTime != nil }
        guard doneTime == nil else { return }
        let unfinished: (fact: String, call: ApplicationCalls.Call?)? = unmappedInput ?? unreducedKey
        let state: String = unfinished?.fact ?? monitor.problem ?? "The output is complete."
        let assignment: SentMessage? = unfinished?.call.flatMap { call in
            world.recorder?.sent.last { $0.receiver == call.machine && $0.time <= call.time }
        }
        throw LabFailure(
            .jobUnfinished, nodes: [coordinatorMachine], since: (calls.reduces.last ?? calls.maps.last)?.time,
            message: "isDone() did not return true within \(limit.inSeconds) s of \(start). \(state)",
            question: question
        ).about([unfinished?.call?.subject]).showing(messages: [assignment?.number].compactMap(\.self)).citing(
            requirement)
    }

    /// Describes an input file for which no map call has returned; nil if there is none.
    private var unmappedInput: (fact: String, call: ApplicationCalls.Call?)? {
        let mapped: [String] = calls.maps.filter(\.hasReturned).map(\.subject)
        guard let name = job.inputs.map(\.name).first(where: { !mapped.contains($0) }) else { return nil }
        let call: ApplicationCalls.Call? = calls.maps.last { $0.subject == name }
        return call.map {
            ("The last map call for '\(name)', by \(world.names[$0.machine]) at \($0.time), never returned.", $0)
        }
            ?? ("No worker has called map for '\(name)'.", nil)
    }

    /// Describes the last unfinished reduce call for a key that was never reduced; nil if there is none.
    private var unreducedKey: (fact: String, call: ApplicationCalls.Call?)? {
        let reduced: Set<String> = Set(calls.reduces.filter(\.hasReturned).map(\.subject))
        guard let call = calls.reduces.last(where: { !reduced.contains($0.subject) }) else { return nil }
        let worker: String = world.names[call.machine]
        return ("The last reduce call for '\(call.subject)', by \(worker) at \(call.time), never returned.", call)
    }

    /// Waits until all workers have exited, or the time limit for exiting has passed.
    func waitForWorkers() async throws {
        guard let doneTime else { return }
        let deadline: VirtualTime = doneTime + Limit.exit
        if world.now < deadline { try await wait(for: deadline - world.now) { faults.workers.isEmpty } }
    }

    /// Unlike `World.wait`, this lasts its full time in a shrunk run, where a correct job would otherwise seem stuck.
    private func wait(for limit: Duration, until isOver: () -> Bool) async throws {
        let deadline: VirtualTime = world.now + limit
        while world.now < deadline, !isOver() {
            try await world.sleep(for: min(deadline - world.now, .seconds(1)))
            // `isDone()` may become true as time passes, without a step of the coordinator.
            pollCoordinator()
        }
    }

    // MARK: - Expectations

    /// Every worker must exit soon after the job is done.
    public func expectWorkersToExit() async throws {
        world.enforces(Limit.exit, .workerStays)
        try await waitForWorkers()
        guard let machine = faults.workers.first else { return }
        throw LabFailure(
            .workerStays, nodes: [machine], since: doneTime,
            message: "\(world.names[machine]) was still running \(Limit.exit.inSeconds) s after the job was done.",
            question: """
                Does run() return when the coordinator says that the job is done, and also when a call returns nil? A \
                slow worker may call only after the coordinator has exited.
                """)
    }

    /// Checks that at least one map call began while another worker was running a map call.
    package func expectParallelMaps() throws {
        try expect(calls.maps, of: "map", toOverlap: 1, citing: "MIT1.3")
    }

    /// Checks that at least two reduce calls began while another worker was running a reduce call.
    package func expectParallelReduces() throws {
        try expect(calls.reduces, of: "reduce", toOverlap: 2, citing: "MIT1.4")
    }

    private func expect(_ calls: [ApplicationCalls.Call], of name: String, toOverlap least: Int, citing number: String)
        throws
    {
        let unit: String = "\(name) call\(least == 1 ? "" : "s")"
        world.enforces(least, unit, .notParallel, citing: number)
        let count: Int = calls.count(where: \.isParallel)
        guard count < least else { return }
        let callers: [String] = calls.map { "\(world.names[$0.machine]) at \($0.time)" }
        try world.report(
            LabFailure(
                .notParallel, since: calls.first?.time, section: "3.1",
                message: """
                    \(count) of \(counted(calls.count, "\(name) call")) began while another worker was in one, but at \
                    least \(least) must. The first calls were by \(callers.prefix(4).joined(separator: ", ")).
                    """,
                question: """
                    Does the coordinator assign a \(name) task while another is in progress? Do idle workers ask again \
                    within a second?\(name == "map" ? "" : " Are the keys spread over the reduce tasks?")
                    """
            ).citing(number))
    }

    /// No input file may have been mapped twice.
    package func expectOneMapForEachInput() throws {
        for input in job.inputs {
            let maps: [ApplicationCalls.Call] = calls.maps.filter { $0.subject == input.name }
            guard maps.count > 1 else { continue }
            let callers: [String] = maps.prefix(2).map { "by \(world.names[$0.machine]) at \($0.time)" }
            var failure: LabFailure = LabFailure(
                .taskRepeated, nodes: maps.prefix(2).map(\.machine).uniqued(),
                message: """
                    map was called for '\(input.name)' \(callers.joined(separator: " and again ")), although no worker \
                    crashed and no call took more than 5 s.
                    """,
                question: "Does the coordinator wait ten seconds, from when it assigns a task, before it does so again?"
            )
            failure.lastEvent = maps[1].time
            return try world.report(failure)
        }
    }
}
