import GradePolicy

/// A line of the results file: the result of one test with one seed, as a JSON object.
package struct ResultLine: Codable, Sendable {
    /// `Target.Class/method`.
    package let test: String
    /// A number that may exceed 2^53: read it as a 64-bit integer.
    package let seed: UInt64
    package let passed: Bool
    /// What the test is worth; earned if `earnsPoints` holds for all its seeds.
    package let points: Int
    package let virtualSeconds: Double
    package let servers: Int
    package let rpcs: Int
    package let bytes: Int
    package let commits: Int
    package let digest: String
    package let wallMilliseconds: Double
    /// The reason why the run failed; nil if it passed.
    package let failure: Failure?
    /// The findings that do not affect the verdict; nil if there are none.
    package var warnings: [Failure]?
    /// Whether the run reached each situation that its test is about; nil if the test marks none.
    package var marks: [String: Bool]?
    /// The `Work.absence`, if the run did not show its test's work. A test earns nothing if all its runs have one.
    package var missingWork: String?
    /// The profile, such as `standard`.
    package var profile: String?
    /// The run's secret from `RunOrder`. Nil unless `labs grade` requested the run and it earns its points.
    package let proof: String?

    /// A failure or a warning.
    package struct Failure: Codable, Sendable {
        package let kind: String
        package let nodes: [Int]
        package let term: Int?
        package let index: Int?
        /// The time of detection, in seconds.
        package let virtualTime: Double
        /// The relevant section of the lab's paper.
        package let section: String?
        package let message: String
        package let question: String?
        package var severity: Severity?
        /// The number and text of the violated requirement.
        package var requirement, requirementText: String?
        /// How the rest of the run went, if it continued after a violation that had done no harm yet, such as a
        /// forgotten vote.
        package var afterwards: String?
        package var keepsPoints: Bool?
        /// The later finding that cost the points of such a run.
        package var cause: Citation?
        /// The kind of harm that the run showed, either as this failure or afterwards.
        package var harm: String?

        /// A line without a severity counts as a failure of liveness.
        package var citation: Citation {
            Citation(kind: kind, severity: severity ?? .liveness, requirement: requirement, sentence: requirementText)
        }

        package init(
            kind: String, nodes: [Int], term: Int?, index: Int?, virtualTime: Double, section: String?, message: String,
            question: String?
        ) {
            self.kind = kind
            self.nodes = nodes
            self.term = term
            self.index = index
            self.virtualTime = virtualTime
            self.section = section
            self.message = message
            self.question = question
        }
    }

    package init(
        test: String, seed: UInt64, passed: Bool, points: Int, virtualSeconds: Double, servers: Int, rpcs: Int,
        bytes: Int, commits: Int, digest: String, wallMilliseconds: Double, failure: Failure?, proof: String?
    ) {
        self.test = test
        self.seed = seed
        self.passed = passed
        self.points = points
        self.virtualSeconds = virtualSeconds
        self.servers = servers
        self.rpcs = rpcs
        self.bytes = bytes
        self.commits = commits
        self.digest = digest
        self.wallMilliseconds = wallMilliseconds
        self.failure = failure
        self.proof = proof
    }

    /// Whether the run counts towards its test's points.
    package var earnsPoints: Bool { passed || failure?.keepsPoints == true }

    /// The failure, or else the first warning.
    package var finding: Failure? { failure ?? warnings?.first }

    /// Whether lab code crashed or blocked the process in this run, so that the process ran no further tests.
    package var endedProcess: Bool { Citation.fatalKinds.contains { $0 == failure?.kind } }
}
