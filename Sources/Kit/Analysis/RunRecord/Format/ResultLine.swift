import GradePolicy

/// A line of the results file: what came of one (test, seed), as an object of JSON.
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
    /// What was wrong; nil if it passed.
    package let failure: Failure?
    /// The findings that do not decide the test; nil if there are none.
    package var warnings: [Failure]?
    /// Whether the run reached each situation that its test is about; nil if the test marks none.
    package var marks: [String: Bool]?
    /// The profile and its version, such as `standard 1`.
    package var profile: String?
    /// Of a run that was ordered and earns its points (`RunOrder`).
    package let proof: String?

    /// What was wrong.
    package struct Failure: Codable, Sendable {
        package let kind: String
        package let nodes: [Int]
        package let term: Int?
        package let index: Int?
        /// Seconds.
        package let virtualTime: Double
        /// Of the lab's paper.
        package let section: String?
        package let message: String
        package let question: String?
        package var severity: Severity?
        /// The number of the requirement that was broken, and its sentence.
        package var requirement, requirementText: String?
        /// For a precursor of harm that does not end its test: what followed, and whether the run earns its points.
        package var afterwards: String?
        package var keepsPoints: Bool?

        /// A line without a severity counts as a failure of liveness.
        package var citation: Citation {
            Citation(kind: kind, severity: severity ?? .liveness, requirement: requirement, sentence: requirementText)
        }

        package init(
            kind: String, nodes: [Int], term: Int?, index: Int?, virtualTime: Double, section: String?, message: String,
            question: String?
        ) {
            (self.kind, self.nodes, self.term, self.index) = (kind, nodes, term, index)
            (self.virtualTime, self.section, self.message, self.question) = (virtualTime, section, message, question)
        }
    }

    package init(
        test: String, seed: UInt64, passed: Bool, points: Int, virtualSeconds: Double, servers: Int, rpcs: Int,
        bytes: Int, commits: Int, digest: String, wallMilliseconds: Double, failure: Failure?, proof: String?
    ) {
        (self.test, self.seed, self.passed, self.points) = (test, seed, passed, points)
        (self.virtualSeconds, self.servers, self.rpcs, self.bytes) = (virtualSeconds, servers, rpcs, bytes)
        (self.commits, self.digest, self.wallMilliseconds) = (commits, digest, wallMilliseconds)
        (self.failure, self.proof) = (failure, proof)
    }

    /// Whether the run counts towards its test's points.
    package var earnsPoints: Bool { passed || failure?.keepsPoints == true }

    /// The failure, or else the first warning.
    package var finding: Failure? { failure ?? warnings?.first }

    /// Whether lab code took the process down with this run, so that no test after it ran there.
    package var endedProcess: Bool { ["crashed", "blocked"].contains(failure?.kind) }
}
