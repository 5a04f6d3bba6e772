/// What a scenario runs against: servers, clients and their invariants.
///
/// Each lab defines one, with the checks that its scenarios call.
package protocol Cluster: AnyObject, Sendable {
    /// The options that a test chooses, such as the number of servers.
    associatedtype Setup: Sendable

    /// Whether the solution, and not the harness, provides the service that applies entries.
    static var hasOwnService: Bool { get }

    /// Whether clients' requests and the log are enough to explain a failure, without the messages within a group.
    static var answersThroughLog: Bool { get }

    static var rubric: Rubric { get }

    /// The setup's number of servers, which `labs shrink` may lower; nil if the tests need all of them.
    static var serversOfSetup: WritableKeyPath<Setup, Int>? { get }

    /// Creates the cluster without starting its servers.
    init(_ setup: Setup, in world: World)

    /// Starts the servers and the background faults.
    func start()

    /// Called after the scenario. Ends all faults, and waits until the service works again.
    /// - Throws: a `LabFailure` if it does not recover.
    func recover() async throws

    /// A failure that says what was still pending when the run reached its time limit; nil if that is not known.
    var timeLimitFailure: LabFailure? { get }

    /// A failure that can be detected only after the run, such as a history that is not linearizable.
    var verdict: LabFailure? { get }

    /// Whether the run, which has passed, showed an effect of the work that the rubric names for the test.
    func hasShown(_ work: Work) -> Bool

    /// Whether the run gave a correct solution a reason to do that work.
    func hasNeeded(_ work: Work) -> Bool

    var figures: Figures { get }
}

extension Cluster {
    package static var answersThroughLog: Bool { false }
    package static var rubric: Rubric { .kit }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { nil }
    package var timeLimitFailure: LabFailure? { nil }
    package var verdict: LabFailure? { nil }
    package func hasShown(_ work: Work) -> Bool { true }
    package func hasNeeded(_ work: Work) -> Bool { true }
}

/// What a run's report says about its cluster.
package struct Figures: Sendable {
    package let servers: Int
    /// The number of applied entries, or the lab's own measure of progress.
    package let commits: Int
    /// The paper whose sections failures cite.
    package let paper: String
    /// The parts that a solution must implement, in order.
    package let parts: [Beginning]
    /// The parts that the student has started, as shown by their effects in this run.
    let begun: Set<Beginning>
    /// Whether the test is part of the course, so that its report can recommend `labs`.
    package var isCourseTest: Bool = true

    package init(
        servers: Int, commits: Int, paper: String, parts: [Beginning] = [],
        begun: Set<Beginning> = []
    ) {
        self.servers = servers
        self.commits = commits
        self.paper = paper
        self.parts = parts
        self.begun = begun
    }
}
