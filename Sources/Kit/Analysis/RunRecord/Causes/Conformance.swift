/// A step in which a server did not do what its lab's paper prescribes. It is an observation, and never a verdict.
package struct Departure: Encodable, Sendable {
    /// In nanoseconds of virtual time.
    package let time: UInt64
    package let machine: String
    /// What happened and when, with the rule's place in the paper.
    package let fact: String
    /// What the paper prescribes. In a record, it also says where that is taught.
    package let rule: String
    /// The lab, such as `Lab2`, and the step on its page that teach the rule.
    package let lesson: Lesson?
    /// Labelled lines with the state before, the messages, and the state after.
    package let details: [String]
    /// Whether it is in the violating step, or began with the delay. Records do not keep this.
    let isInvolved: Bool
    /// Whether correct code departs like this until its lesson. Records do not keep this.
    package let isOmission: Bool

    package init(
        time: UInt64, machine: String, fact: String, rule: String, details: [String], isInvolved: Bool,
        lesson: Lesson? = nil, isOmission: Bool = false
    ) {
        self.isOmission = isOmission
        self.lesson = lesson
        self.time = time
        self.machine = machine
        self.fact = fact
        self.rule = rule
        self.details = details
        self.isInvolved = isInvolved
    }

    package var paragraphs: [String] { [fact] + details + ["Rule: \(rule)"] }

    private enum CodingKeys: CodingKey { case time, machine, fact, rule, details }
}

/// A step on a lab's page.
package struct Lesson: Codable, Equatable, Sendable {
    package let lab: String
    package let step: Int

    package init(lab: String, step: Int) {
        self.lab = lab
        self.step = step
    }
}

/// A server that had stopped making progress when its run failed.
package struct Stall: Sendable {
    /// The numbers of its machine and of the one that it depends on.
    package let machines: [Int]
    package let since: UInt64
    package let fact: String
    /// The request and reply that repeat, if any.
    package let exchange: String?

    package init(machines: [Int], since: UInt64, fact: String, exchange: String?) {
        self.machines = machines
        self.since = since
        self.fact = fact
        self.exchange = exchange
    }
}

/// The result of comparing a run's steps with its lab's paper.
package struct Conformance: Sendable {
    /// If this environment variable is 1, the records of runs that pass have the result too.
    package static let variable: String = "QUORUM_CHECK_STEPS"
    /// If this environment variable names a part, such as `Lab2A`, the rules of later parts are not applied.
    package static let partVariable: String = "QUORUM_CHECKED_PART"
    /// How many departures are shown for a failure.
    package static let mostShown: Int = 3

    /// The first from each rule. Those that are involved most directly come first.
    package private(set) var departures: [Departure]
    /// The departures from rules that the student has not reached yet.
    package private(set) var postponed: [Departure] = []
    /// Sentences about what could not be compared.
    package let gaps: [String]
    package let stall: Stall?

    package init(departures: [Departure], gaps: [String], stall: Stall? = nil) {
        var seen: Set<String> = []
        self.departures = departures.sorted { ($0.isInvolved ? 0 : 1, $0.time) < ($1.isInvolved ? 0 : 1, $1.time) }
            .filter { seen.insert("\($0.lesson?.step ?? 0) \($0.rule)").inserted }
        self.gaps = gaps.filter { seen.insert($0).inserted }
        self.stall = stall
    }

    /// Combines the results of several groups of servers; nil if there are none.
    package init?(merging parts: [Conformance]) {
        guard !parts.isEmpty else { return nil }
        self.init(
            departures: parts.flatMap(\.departures), gaps: parts.flatMap(\.gaps),
            stall: parts.compactMap(\.stall).min { $0.since < $1.since })
    }

    /// Reads a record's last line; nil if the run was not compared.
    package init?(verdict: RecordValue?) {
        guard let value = verdict?["conformance"] else { return nil }
        departures = (value["departures"]?.list ?? []).map {
            Departure(
                time: UInt64(clamping: $0["t"]?.number ?? 0), machine: $0["on"]?.text ?? "",
                fact: $0["fact"]?.text ?? "", rule: $0["rule"]?.text ?? "",
                details: $0["details"]?.list?.compactMap(\.text) ?? [], isInvolved: false)
        }
        gaps = value["gaps"]?.list?.compactMap(\.text) ?? []
        stall = nil
    }

    package mutating func postpone(where isLater: (Departure) -> Bool) {
        postponed += departures.filter(isLater)
        departures.removeAll(where: isLater)
    }

    /// - Parameter reference: the sentence that leads the student to a lesson.
    package func recordValue(reference: (Lesson) -> String? = { _ in nil }) -> RecordValue {
        let steps: [RecordValue] = (departures + postponed).map {
            .fields([
                ("t", .number(Int($0.time))), ("on", .text($0.machine)), ("fact", .text($0.fact)),
                ("rule", .text($0.rule + ($0.lesson.flatMap(reference).map { " " + $0 } ?? ""))),
                ("details", .list($0.details.map(RecordValue.text))),
            ])
        }
        return .fields([
            ("departures", .list(steps)), ("gaps", .list(gaps.map(RecordValue.text))),
            ("stall", .list([stall?.fact, stall?.exchange].compactMap(\.self).map(RecordValue.text))),
        ])
    }
}
