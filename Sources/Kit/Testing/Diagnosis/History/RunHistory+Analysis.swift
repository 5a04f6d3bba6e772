import SimulatedWorld

// What follows from the observations, once the run is over.
extension RunHistory {
    /// Call it after each replay.
    func prepare(shards: (any ShardedService)?, answersThroughLog: Bool) {
        self.shards = shards
        let all: [ServerHistory] = groups.flatMap(\.servers)
        // A variable that grew too large would seem to have been removed.
        for sample in all.flatMap(\.samples) where !unread.isEmpty { sample.state = sample.state.omitting(unread) }
        for server in all { server.steps = zip(server.samples, server.samples.dropFirst()).map(Transition.init) }
        tallies = findTallies()
        for step in all.flatMap(\.steps) { step.changes.removeAll { tallies.contains($0.property) } }
        let ofFollowers: [Transition] = all.flatMap(\.steps).filter { $0.isOfFollower && !$0.isRestoration }
        // Other services rightly keep tables outside the log, such as a witness's record.
        let local: [Change] = answersThroughLog ? [] : ofFollowers.filter(\.indexes.isEmpty).flatMap(\.changes)
        let writes: [Change] = ofFollowers.flatMap(\.changes).filter { $0.new != nil && !$0.isInspected }
        writtenByFollowers = Set(writes.map(\.property)).subtracting(local.map(\.property))
        let keys: Set<String> = Set(operations.compactMap { $0.key.map { "[\"\($0)\"]" } })
        func isReplicated(_ change: Change) -> Bool {
            Sample.replicated.contains { change.path.starts(with: $0) }
                || change.path.contains(where: keys.contains) && change.new?.string != nil
        }
        let firstWrites: [Transition] = all.compactMap { $0.steps.first { $0.changes.contains(where: isReplicated) } }
            .filter { !$0.isRestoration }
        lag = Lag(of: all) { step in
            step.changes.contains { ($0.isInspected || writtenByFollowers.contains($0.property)) && isReplicated($0) }
        }
        isDelayed = 2 * firstWrites.count(where: \.indexes.isEmpty) > firstWrites.count
        stoppedServices = all.compactMap { StoppedService($0, in: self) }.sorted { $0.step.to.time < $1.step.to.time }
        columns = shards.map { ShardColumns(count: $0.numberOfShards, in: self) }
    }

    /// The tables that count requests by key or client: equal copies of one request set a row to different numbers.
    private func findTallies() -> Set<[String]> {
        var found: Set<[String]> = []
        for operation in operations.suffix(300) where operation.entries.count > 1 && !isDelayed {
            let own: Focus = Focus(
                key: operation.version == nil ? operation.key : nil, clients: identifiers(of: operation))
            let copies: [Entry] = operation.entries.prefix(50).filter {
                operation.attempt(of: $0)?.request === operation.attempts[0].request
            }
            let steps: [Transition] = copies.compactMap(application).filter {
                $0.to.time <= operation.end ?? horizon && $0.from.status.serves == $0.to.status.serves
                    && ($0.indexes.count == 1 || $0.isExact)
            }
            var numbers: [[String]: Int] = [:]
            for change in steps.flatMap(\.changes) where own.row(in: change.path)?.dropLast() == change.property[...] {
                guard own.row(in: change.path) == change.path, let new = Int(change.new?.text ?? "") else { continue }
                if numbers.updateValue(new, forKey: change.path) ?? new != new { found.insert(change.property) }
            }
        }
        return found
    }

    /// Whether the server must have applied all that it had committed.
    func isSettled(_ sample: Sample) -> Bool {
        !sample.isInterrupted && lag.hasCaughtUp(sample)
            && (!isDelayed || sample.time - sample.since >= Sampler.interval * 2)
    }

    /// The steps in which a group first applied each entry, and those in which its leader applied none.
    func progress(of group: GroupHistory) -> [Transition] {
        var reached: Int = 0
        let steps: [Transition] = group.servers.flatMap(\.steps).filter { $0.to.time <= horizon && !$0.isRestoration }
        return steps.sorted { $0.to.time < $1.to.time }.filter { step in
            defer { reached = max(reached, step.to.index) }
            return step.to.index > reached
                || step.indexes.isEmpty && step.to.status.isLeader && step.to.index == reached
        }
    }

    /// The first step that applied an entry; nil if that is unknown.
    func application(of entry: Entry) -> Transition? {
        guard entry.isCommitted(by: horizon), !isDelayed, let time = entry.commitTime else { return nil }
        let steps: [Transition] = entry.server.group.servers.compactMap { server in
            server.steps.suffix { $0.to.time >= time }.first { $0.to.index >= entry.index }
        }
        func rank(_ step: Transition) -> (Int, VirtualTime) {
            (step.to.server.status(at: time).index >= entry.index ? 0 : 1, step.to.time)
        }
        return steps.filter { $0.indexes.contains(entry.index) && !lag.isBehind($0.from) && !lag.isBehind($0.to) }
            .min { rank($0) < rank($1) }
    }

    /// The values in an operation's requests that no other machine sends, such as a clerk's ID.
    func identifiers(of operation: Operation) -> [String] {
        operation.longValues.filter { identifiers[$0]?.count == 1 }
    }
}

extension Array {
    func firstOfEach<Key: Hashable>(_ key: (Element) -> Key) -> [Element] {
        var seen: Set<Key> = []
        return filter { seen.insert(key($0)).inserted }
    }

    /// The elements from the first that meets a condition, which all later ones must meet too.
    func suffix(where isIncluded: (Element) -> Bool) -> ArraySlice<Element> {
        var range: Range<Int> = indices
        while !range.isEmpty {
            let middle: Int = range.lowerBound + range.count / 2
            range = isIncluded(self[middle]) ? range.lowerBound..<middle : middle + 1..<range.upperBound
        }
        return self[range.lowerBound...]
    }
}
