import GradePolicy
import Simulation

/// A failure of a run: what went wrong, on which servers, and when.
///
/// ```swift
/// throw LabFailure(.twoLeaders, nodes: [0, 3], term: 4, message: "S0 and S3 both lead term 4. …")
/// ```
public struct LabFailure: Error, Sendable, Equatable {
    /// The kind of a failure. Tools identify failures by kind, so the meaning of a name never changes.
    public struct Kind: RawRepresentable, Sendable, Hashable {
        /// The name in reports and in the results file, such as `twoLeaders`.
        public let rawValue: String
        /// How serious the failure is.
        public let severity: Severity
        /// Whether this violation can lead to harm but is not harm itself: a forgotten vote, say, and not a lost entry.
        package private(set) var isPrecursor: Bool = false

        /// Creates a kind with the severity `liveness`.
        /// - Parameter rawValue: the name. A hidden test can define its own kinds.
        public init(rawValue: String) { self.init(rawValue: rawValue, severity: .liveness) }

        /// - Parameters:
        ///   - rawValue: the name. A hidden test can define its own kinds.
        ///   - severity: how serious the failure is. A safety violation caps the score of its lab.
        public init(rawValue: String, severity: Severity) {
            self.rawValue = rawValue
            self.severity = severity
        }

        /// Creates a safety kind for something that the papers promise never happens, such as a lost committed entry.
        package init(harm name: String) { self.init(rawValue: name, severity: .safety) }

        /// Creates a safety kind for a mistake that can lead to harm, such as a forgotten vote.
        package init(precursor name: String) {
            self.init(rawValue: name, severity: .safety)
            isPrecursor = true
        }

        /// The same kind with `isPrecursor` cleared, for a check that has observed actual harm, such as a lost write.
        package var asHarm: Kind { Kind(harm: rawValue) }

        /// Kinds are equal if their names are.
        public static func == (left: Kind, right: Kind) -> Bool { left.rawValue == right.rawValue }

        /// Hashes the name alone.
        public func hash(into hasher: inout Hasher) { hasher.combine(rawValue) }
    }

    /// The kind of the failure.
    public let kind: Kind
    /// How serious the failure is.
    public var severity: Severity { kind.severity }
    /// The number of the requirement that was broken, if the check names one. Otherwise the rubric finds it.
    package var requirement: String?
    /// The machine numbers of the servers involved.
    public package(set) var nodes: [Int]
    /// The term involved, if any.
    public let term: Int?
    /// The log index involved, if any.
    public let index: Int?
    /// The key involved, if any.
    package var key: String?
    /// The number of the part of the key space that is involved, if the service divides its keys.
    package var keyRange: Int?
    /// When the failure was detected, in seconds of virtual time. The run sets this value.
    public package(set) var virtualTime: Double = 0
    /// Whether an invariant was violated. Otherwise, one of the test's own expectations failed.
    package var isOfRule = false
    /// What the report should show. Only a recorded run has its messages and operations.
    package var evidence: RecordedEvidence = RecordedEvidence()
    /// The assertion that failed, if one did.
    package var assertion: SourceLine?
    /// The time of the last event that matters, if that is before the failure was detected. Reports end there.
    package var lastEvent: VirtualTime?
    /// When the problem began, if it was detected much later: for example, the start of a wait that timed out. It is
    /// nil if the problem was detected immediately.
    public package(set) var since: VirtualTime?
    /// The relevant section of the lab's paper, such as "5.4.1", if any.
    public let section: String?
    /// What happened. The report prints it under "Problem".
    public package(set) var message: String
    /// What the student should check, if anything. The report prints it under "Check".
    public package(set) var question: String?
    /// The lines of a text diagram that illustrates the failure, such as a timeline.
    public let picture: [String]

    /// - Parameters:
    ///   - kind: the kind of the failure.
    ///   - nodes: the machine numbers of the servers involved.
    ///   - term: the term involved.
    ///   - index: the log index involved.
    ///   - since: when the problem began, if it was detected much later. You can omit it for a failure that is thrown
    ///     right after a `World.wait` of a second or more has timed out.
    ///   - section: the relevant section of the lab's paper.
    ///   - message: what happened.
    ///   - question: what the student should check.
    ///   - picture: the lines of a text diagram, which are printed unchanged.
    public init(
        _ kind: Kind, nodes: [Int] = [], term: Int? = nil, index: Int? = nil, since: VirtualTime? = nil,
        section: String? = nil, message: String, question: String? = nil, picture: [String] = []
    ) {
        self.kind = kind
        self.nodes = nodes
        self.term = term
        self.index = index
        self.since = since
        self.section = section
        self.message = message
        self.question = question
        self.picture = picture
    }

    package init(_ failure: SimulationFailure) {
        self.init(
            Kind(rawValue: failure.kind.rawValue), nodes: (failure.machine ?? -1) < 0 ? [] : [failure.machine!],
            message: failure.message)
    }

    /// The same failure, citing a requirement. Use it where a test checks two requirements with the same kind.
    package func citing(_ requirement: String?) -> LabFailure {
        var failure = self
        failure.requirement = requirement
        return failure
    }

    /// Whether a server gave up. Unlike a trap, that leaves a run that can be shrunk and drawn.
    package var isOfRun: Bool { kind == .runThrew || kind == .recoveryFailed || kind == .needlessStop }

    /// Whether the code crashed, blocked, misused the kit or was unreadable. An unfinished lab does not explain that.
    package var isMisbehaviour: Bool {
        switch SimulationFailure.Kind(rawValue: kind.rawValue) {
        case .timeLimit, .asleep: false
        case nil: isOfRun || [.misuse, .blocked, .crashed, .nondeterminism, .testError, .notJudged].contains(kind)
        default: true
        }
    }
}
