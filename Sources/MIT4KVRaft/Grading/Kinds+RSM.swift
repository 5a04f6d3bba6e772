import Harness

extension LabFailure.Kind {
    /// Two servers executed different requests at the same position, or one server did so before and after a restart.
    ///
    /// Sound because the counter reports each call of `execute` itself, with the number of requests that its own state
    /// reflects. Only committed requests may be executed, and Raft commits one sequence. Calls on a crashed machine are
    /// ignored.
    public static let replicasDiverge = Self(harm: "replicasDiverge")
    /// One request occurs twice in the sequence that the servers execute.
    ///
    /// Sound because every call of `submit` gets a request with a new number, also when the test retries.
    public static let executedTwice = Self(harm: "executedTwice")
    /// `submit` returned the response to another request.
    ///
    /// Sound because the counter copies each request's number into its response, and no two requests share a number.
    public static let wrongResponse = Self(harm: "wrongResponse")
    /// A connected server did not execute the requests that others had executed.
    public static let replicaLags = Self(rawValue: "replicaLags")
    /// A put without contention, on a network without faults, returned `maybe`.
    public static let needlessRetry = Self(rawValue: "needlessRetry", severity: .efficiency)
}
