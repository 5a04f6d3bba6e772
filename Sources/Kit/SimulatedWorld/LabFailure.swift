import GradePolicy
import Simulation

/// Something that was wrong with a run: which rule was broken, by whom, where and when.
///
/// ```swift
/// throw LabFailure(.twoLeaders, nodes: [0, 3], term: 4, message: "S0 and S3 both lead term 4. …")
/// ```
public struct LabFailure: Error, Sendable, Equatable {
    /// Which rule was broken. Tools tell failures apart by it, so a name never changes its meaning.
    public struct Kind: RawRepresentable, Sendable, Hashable {
        /// The name in reports and in the results file, such as `twoLeaders`.
        public let rawValue: String
        /// How much harm it does.
        public let severity: Severity

        /// A kind that counts as a failure of liveness.
        /// - Parameter rawValue: the name; a hidden test may have kinds of its own.
        public init(rawValue: String) { self.init(rawValue: rawValue, severity: .liveness) }

        /// - Parameters:
        ///   - rawValue: the name; a hidden test may have kinds of its own.
        ///   - severity: how much harm it does. A safety violation caps the points of its lab.
        public init(rawValue: String, severity: Severity) {
            self.rawValue = rawValue
            self.severity = severity
        }

        /// Kinds are equal if their names are.
        public static func == (left: Kind, right: Kind) -> Bool { left.rawValue == right.rawValue }

        /// Hashes the name alone.
        public func hash(into hasher: inout Hasher) { hasher.combine(rawValue) }
    }

    /// Which rule was broken.
    public let kind: Kind
    /// How much harm it does.
    public var severity: Severity { kind.severity }
    /// The number of the requirement that was broken, if the check names one. Otherwise the rubric finds it.
    package var requirement: String?
    /// The numbers of the servers involved.
    public package(set) var nodes: [Int]
    /// The term in question, where there is one.
    public let term: Int?
    /// The log index in question, where there is one.
    public let index: Int?
    /// When it was noticed, in seconds of virtual time; filled in by the run.
    public package(set) var virtualTime: Double = 0
    /// Whether it is a rule that holds at every step, whatever a test does; else the test expected something else.
    package var isOfRule = false
    /// When the last event happened that has to do with it; nil if that is when it was noticed.
    package var lastEvent: VirtualTime?
    /// Since when it was wrong, if that was noticed much later: a wait that was in vain began, or a term that nobody
    /// should have begun. Nil if it was noticed at once.
    public package(set) var since: VirtualTime?
    /// Where the lab's paper has the rule, for example "5.4.1"; nil if it has none.
    public let section: String?
    /// What was wrong, in a tutor's words.
    public package(set) var message: String
    /// What a tutor would ask next; nil if the message says all.
    public package(set) var question: String?
    /// A picture of it, line by line, for example a timeline.
    public let picture: [String]

    /// - Parameters:
    ///   - kind: which rule was broken.
    ///   - nodes: the numbers of the servers involved.
    ///   - term: the term in question.
    ///   - index: the log index in question.
    ///   - since: since when it was wrong, if that was noticed much later. A failure that is thrown when
    ///     `World.wait` has waited in vain for a second or more needn't say it.
    ///   - section: where the lab's paper has the rule.
    ///   - message: what was wrong, in a tutor's words.
    ///   - question: what a tutor would ask next.
    ///   - picture: lines that show it, as they are to be printed.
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

    /// Whether it is about how code behaved on its machine, which nothing that is unwritten excuses.
    package var isOfConduct: Bool {
        switch SimulationFailure.Kind(rawValue: kind.rawValue) {
        case .timeLimit, .asleep: false
        case nil: [.misuse, .runThrew, .blocked, .crashed, .nondeterminism, .testError].contains(kind)
        default: true
        }
    }
}
