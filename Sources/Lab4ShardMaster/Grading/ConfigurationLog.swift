import Harness
import KitSupport
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

/// Every configuration observed in a run, checked against the invariants of Lab 4A.
///
/// The configurations form one sequence. Each follows from the previous one by one request, executed once, and a
/// rebalancing is even and moves as few shards as possible.
package struct ConfigurationLog: Sendable {
    private(set) var known: [Int: ShardConfig] = [:]
    /// Where each configuration was first observed. Configuration 0 has no source, because the contract defines it.
    private var sources: [Int: (words: String, nodes: [Int])] = [:]
    /// The requests that have not produced a configuration yet.
    private var outstanding: [Int: ShardRequest] = [:]
    /// The requests that have produced a configuration but have not returned yet.
    private var executed: [Int: ShardRequest] = [:]
    private var requestCount = 0
    /// The lowest configuration number that a query for the latest configuration may return.
    private(set) var floor = 0
    /// Findings that leave the log consistent, so that a run can go on after them.
    private var findings: [LabFailure] = []
    /// The numbers of the configurations that a join or a leave left unbalanced.
    package private(set) var unbalanced: Set<Int> = []

    init(shards: Int) {
        known[0] = ShardConfig(shards: shards)
    }

    /// A configuration that has already been observed.
    package subscript(number: Int) -> ShardConfig? { known[number] }

    /// The latest configuration observed so far.
    package var latest: ShardConfig { known[known.keys.max()!]! }

    /// The requests that have not returned.
    var pending: [ShardRequest] { Array(outstanding.values) + executed.values }

    /// Returns and clears the non-fatal findings.
    mutating func takeFindings() -> [LabFailure] {
        defer { findings = [] }
        return findings
    }

    // MARK: - Requests

    /// Records the start of an administrator's request.
    /// - Returns: the number to pass to `end`.
    mutating func begin(_ request: ShardRequest) -> Int {
        requestCount += 1
        outstanding[requestCount] = request
        return requestCount
    }

    /// Records that a request has returned, and checks that some configuration shows its effect.
    /// - Parameters:
    ///   - since: the value of `floor` when the request began.
    /// - Throws: `lostCommand`.
    mutating func end(_ number: Int, _ request: ShardRequest, since: Int) throws(LabFailure) {
        // This request can have no further effect. Equal requests are indistinguishable, so if its change was
        // attributed to another one, that one becomes outstanding again.
        executed[number] = nil
        if outstanding.removeValue(forKey: number) != nil,
            let twin = executed.keys.filter({ executed[$0] == request }).min()
        {
            outstanding[twin] = executed.removeValue(forKey: twin)
        }
        let numbers = known.keys.filter { $0 >= since }.sorted()
        let first =
            numbers.first { request.isVisible(in: known[$0]!) }
            ?? numbers.first { request.hasAllJoinedGroups(in: known[$0]!) }
        if let first {
            floor = max(floor, first)
            return
        }
        throw LabFailure(
            .lostCommand, index: latest.number,
            message: """
                the \(request.descriptionWithServers) returned, but no configuration from number \(since) to the \
                latest, number \(latest.number), shows its effect. The latest is \(describe(latest)).
                """,
            question: """
                Does the clerk return only after its command has been executed, and does each change add a \
                configuration? Is a new clerk's first command mistaken for a duplicate? Does the leader decide that \
                there is nothing to do before it has executed its whole log?
                """
        )
    }

    // MARK: - Answers

    /// Checks the result of a query.
    /// - Parameters:
    ///   - number: the requested number; nil for the latest configuration.
    ///   - floor: the value of `floor` when the query began.
    ///   - source: the words that name the answer in a message.
    mutating func answer(
        _ config: ShardConfig, to number: Int?, since floor: Int, nodes: [Int],
        by source: @autoclosure () -> String = "an answer"
    ) throws(LabFailure) {
        try record(config, seenAt: nodes, by: source())
        if let number, number <= floor {
            guard config.number != number else { return }
            throw LabFailure(
                .wrongValue, nodes: nodes, index: number,
                message: """
                    query(\(number)) returned configuration \(config.number), although configuration \(number) exists.
                    """,
                question: "Does a query return the latest configuration only for -1 and for numbers that are too large?"
            ).citing("4A.4")
        }
        guard config.number >= floor else {
            let stale = """
                returned configuration \(config.number), although configuration \(floor) existed before the query \
                began.
                """
            if let number {
                throw LabFailure(
                    .wrongValue, nodes: nodes, index: config.number,
                    message: "query(\(number)) \(stale)",
                    question: "Does a query return the latest configuration for -1 and for a number that is too large?"
                ).citing("4A.4")
            }
            throw LabFailure(
                .notLinearizable, nodes: nodes, index: config.number, section: "8",
                message: "a query for the latest configuration \(stale)",
                question: """
                    Does every such query go through the log? Could a deposed leader have answered it, or a new leader \
                    that had not executed all committed entries?
                    """
            ).citing("4A.5")
        }
        self.floor = max(self.floor, config.number)
    }

    // MARK: - Invariants

    /// Records and checks an observed configuration.
    /// - Parameters:
    ///   - config: the configuration.
    ///   - nodes: the machines that have it.
    ///   - source: where it was observed; this begins the message "… shows configuration 7".
    package mutating func record(
        _ config: ShardConfig, seenAt nodes: [Int], by source: @autoclosure () -> String
    ) throws(LabFailure) {
        try checkCount(of: config, nodes, source())
        if let other = known[config.number] {
            guard other != config else { return }
            throw difference(of: config, from: other, nodes, source())
        }
        // The tests look up to two numbers ahead.
        guard config.number > .min, config.number < .max - 1 else {
            throw ReportedNumber(config.number, as: "a configuration's number", from: source()).misuse(nodes: nodes)
        }
        sources[config.number] = (source(), nodes)
        checkOwners(of: config, nodes)
        known[config.number] = config
        if let former = known[config.number - 1] { try checkStep(from: former, to: config, nodes) }
        if let next = known[config.number + 1] { try checkStep(from: config, to: next, nodes) }
    }

    private func difference(
        of config: ShardConfig, from other: ShardConfig, _ nodes: [Int], _ source: String
    ) -> LabFailure {
        let earlier: String = sources[config.number].map { "earlier \($0.words) showed it as" } ?? "it must be"
        var details: String = serversThatDiffer(in: config, from: other)
        // Some descriptions omit the owners.
        if describe(config) == describe(other),
            let shard = config.shards.indices.first(where: { config.shards[$0] != other.shards[$0] })
        {
            details += " Shard \(shard) has the owner \(config.shards[shard]) instead of \(other.shards[shard])."
        }
        var question: String = """
            Does every server compute a configuration when it applies the command, and not before start()? Does any \
            command modify an existing configuration?
            """
        if config.number == 0 {
            question = "Does configuration 0 have no groups and no owners? Does any command modify it?"
        } else if config.groups == other.groups {
            question += " Only the owners differ. Do they depend on the order of a dictionary's keys?"
        }
        return LabFailure(
            .configurationsDiffer, nodes: (nodes + (sources[config.number]?.nodes ?? [])).uniqued(),
            index: config.number,
            message: """
                \(source) shows configuration \(config.number) as \(describe(config)), but \(earlier) \
                \(describe(other)).\(details)
                """,
            question: question)
    }

    private func checkCount(
        of config: ShardConfig, _ nodes: [Int], _ source: @autoclosure () -> String
    ) throws(LabFailure) {
        let count = known[0]!.shards.count
        guard config.shards.count != count else { return }
        throw LabFailure(
            .wrongValue, nodes: nodes, index: config.number,
            message: """
                \(source()) shows configuration \(config.number) with \(config.shards.count) shards instead of \
                \(count).
                """,
            question: Limitation.extrasOfLab4.applies
                ? "Is NShards still 10?"
                : "Does every configuration use the number of shards that was passed to init, instead of a constant?"
        ).citing("4A.4")
    }

    private mutating func checkOwners(of config: ShardConfig, _ nodes: [Int]) {
        // MIT does not say who owns a shard while there are no groups.
        if config.groups.isEmpty, Limitation.extrasOfLab4.applies { return }
        let orphan = config.shards.indices.first { shard in
            let owner = config.shards[shard]
            return config.groups.isEmpty ? owner != ShardConfig.nobody : config.groups[owner] == nil
        }
        guard let orphan else { return }
        let owner = config.shards[orphan]
        let words =
            owner == ShardConfig.nobody
            ? "no group, although there are groups"
            : """
            group \(owner), which is not in that configuration
            """
        findings.append(
            LabFailure(
                .shardWithoutOwner, nodes: nodes, index: config.number,
                message: """
                    in configuration \(config.number), shard \(orphan) belongs to \(words): \
                    \(describe(config)).\(origin(of: config))
                    """,
                question: """
                    Are all shards of a leaving group reassigned? Does the first group to join get the unowned shards? \
                    Does a move check that its group is present when it is executed, not when it arrives?
                    """))
    }

    private mutating func checkStep(
        from former: ShardConfig, to config: ShardConfig, _ nodes: [Int]
    ) throws(LabFailure) {
        let asked = outstanding.sorted { $0.key < $1.key }
        let cause =
            asked.first { $0.value.leads(to: config, from: former) }
            ?? asked.first { $0.value.mayLead(to: config, from: former) }
        guard let (number, request) = cause else {
            let pending: [ShardRequest] = (asked + executed).sorted { $0.key < $1.key }.map(\.value)
            let isCopy: Bool = former.groups == config.groups && former.shards == config.shards
            let change: String =
                isCopy
                ? "was added, with the same groups and owners as configuration \(former.number)"
                : "is \(describe(config)), and configuration \(former.number) was \(describe(former))"
            throw LabFailure(
                .unexpectedCommit.asHarm, nodes: nodes, index: config.number,
                message: """
                    configuration \(config.number) \(change). No pending request explains this \
                    \(isCopy ? "configuration" : "change").\(serversThatDiffer(in: config, from: former)) \
                    Pending: \(describe(pending)).\(executed.isEmpty ? "" : " A request can explain only one change.")\
                    \(origin(of: config))
                    """,
                question: """
                    Was a request executed twice, after a lost reply or a late duplicate? Does a join, leave or move \
                    change exactly what it names? Does a query leave the configurations unchanged?
                    """)
        }
        // Nothing has changed. Any request without an effect could be the cause, so all of them stay outstanding.
        guard former.groups != config.groups || former.shards != config.shards else { return }
        // If several different requests could have caused the change, all of them stay outstanding.
        if !asked.contains(where: { $0.value != request && $0.value.leads(to: config, from: former) }) {
            executed[number] = outstanding.removeValue(forKey: number)
        }
        if case .move = request { return }
        // A change that keeps the groups could come from any redundant request, or from a late copy of an earlier one.
        let isCertain: Bool = request.leads(to: config, from: former) && executed[number] != nil
        let change: String = isCertain ? "the \(request)" : "the change from configuration \(former.number)"
        checkBalance(of: config, after: change, nodes)
        checkMoves(from: former, to: config, after: change, nodes)
    }

    private mutating func checkBalance(of config: ShardConfig, after change: String, _ nodes: [Int]) {
        guard !config.groups.isEmpty else { return }
        let counts = config.groups.keys.sorted().map { group in (group, config.shards.count { $0 == group }) }
        guard let most = counts.max(by: { $0.1 < $1.1 }), let fewest = counts.min(by: { $0.1 < $1.1 }),
            most.1 - fewest.1 > 1
        else { return }
        unbalanced.insert(config.number)
        findings.append(
            LabFailure(
                .unbalanced, nodes: nodes, index: config.number,
                message: """
                    after \(change), configuration \(config.number) gives \(most.1) shards to group \(most.0) and \
                    \(fewest.1) to group \(fewest.0), but two groups may differ by at most one. The configuration is \
                    \(describe(config)).
                    """,
                question: """
                    Does every join and leave move shards until the largest and the smallest group differ by at most \
                    one?
                    """))
    }

    private mutating func checkMoves(
        from former: ShardConfig, to config: ShardConfig, after change: String, _ nodes: [Int]
    ) {
        let moved = zip(former.shards, config.shards).count { $0 != $1 }
        let needed = Self.fewestMoves(of: former.shards, among: Set(config.groups.keys))
        guard moved > needed else { return }
        findings.append(
            LabFailure(
                .needlessMoves, nodes: nodes, index: config.number,
                message: """
                    \(change) moved \(moved) of \(config.shards.count) shards, but \(needed) would have been \
                    enough. Configuration \(config.number) is \(describe(config)), and configuration \(former.number) \
                    was \(describe(former)).
                    """,
                question: """
                    Does a shard move only if its group has left or has more than its share? Do the larger shares go \
                    to the groups that already have the most shards?
                    """))
    }

    /// The smallest number of shards that must move so that the groups differ by at most one.
    static func fewestMoves(of shards: [Int], among groups: Set<Int>) -> Int {
        guard !groups.isEmpty else { return shards.count { $0 != ShardConfig.nobody } }
        let (share, rest) = shards.count.quotientAndRemainder(dividingBy: groups.count)
        let owned = groups.map { group in shards.count { $0 == group } }
        // Every group keeps up to `share` shards, and `rest` of the groups can keep one more.
        let kept = owned.reduce(0) { $0 + min($1, share) } + min(rest, owned.count { $0 > share })
        return shards.count - kept
    }

    // MARK: - Descriptions

    /// Says where a configuration was first observed, in a sentence with a leading space.
    private func origin(of config: ShardConfig) -> String {
        sources[config.number].map { " Configuration \(config.number) was first shown by \($0.words)." } ?? ""
    }

    /// Describes the first few groups that are new or have different servers. Each sentence has a leading space.
    private func serversThatDiffer(in config: ShardConfig, from former: ShardConfig) -> String {
        config.groups.sorted { $0.key < $1.key }.filter { former.groups[$0.key] != $0.value }.prefix(3).map {
            " Group \($0.key) has the servers \($0.value)\(former.groups[$0.key].map { ", and had \($0)" } ?? "")."
        }.joined()
    }

    private func describe(_ requests: [ShardRequest]) -> String {
        guard !requests.isEmpty else { return "nothing" }
        let first = requests.prefix(3).map { "the \($0.descriptionWithServers)" }.joined(separator: "; ")
        return requests.count > 3 ? "\(first); and \(requests.count - 3) more" : first
    }

    private func describe(_ config: ShardConfig) -> String {
        guard !config.groups.isEmpty else { return "without groups" }
        guard config.shards.count <= 20 else { return "of \(config.groups.count) groups" }
        return "[\(config.shards.map(String.init).joined(separator: " "))] among "
            + config.groups.keys.sorted().map(String.init).joined(separator: ", ")
    }
}
