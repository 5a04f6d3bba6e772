import GradePolicy

// The kinds of failure that any lab can have.

extension LabFailure.Kind {
    /// A disk holds more bytes than the test allows.
    public static let stateTooLarge = Self(rawValue: "stateTooLarge", severity: .efficiency)
    /// The disks hold too few bytes to contain the data that was acknowledged to clients.
    ///
    /// Sound because the values are random letters and digits, which cannot be compressed to five bits a character. The
    /// check requires only a majority's copies, and counts every byte on the disks.
    public static let stateTooSmall = Self(precursor: "stateTooSmall")
    /// After a crash, a server had state that was not on its disk (Figure 2, persistent state).
    ///
    /// Sound because the check compares two servers created from identical disks, before either has run or received
    /// anything.
    public static let stateOutsideDisk = Self(precursor: "stateOutsideDisk")
    /// A crash made a server lose state that others rely on, or would do so (Figure 2, persistent state).
    ///
    /// Sound because the check inspects only servers, or copies of them, that were restarted from disk. In a lab with a
    /// log, it fails only if a leader's votes or a committed entry are not durable on a quorum, or a saved entry was
    /// removed without a conflict. Merely sending a message before a save produces only a hint.
    public static let notDurable = Self(precursor: "notDurable")
    /// The cluster did not recover after all faults had ended.
    public static let notRecovered = Self(rawValue: "notRecovered")
    /// A server's memory use grows without bound.
    public static let memoryGrows = Self(rawValue: "memoryGrows", severity: .efficiency)
    /// An operation took longer than the test allows.
    public static let tooSlow = Self(rawValue: "tooSlow", severity: .efficiency)
    /// An operation completed when it could not correctly have done so.
    ///
    /// Sound because the scenario had cut the client off from every quorum or group that could decide the operation.
    public static let unexpectedAnswer = Self(precursor: "unexpectedAnswer")
    /// The servers sent more RPCs than the test allows.
    public static let tooManyRPCs = Self(rawValue: "tooManyRPCs", severity: .efficiency)
    /// The servers sent fewer RPCs than any correct solution needs.
    public static let tooFewRPCs = Self(rawValue: "tooFewRPCs")
    /// The servers sent fewer bytes than any correct solution needs.
    public static let tooFewBytes = Self(rawValue: "tooFewBytes")
    /// The servers sent more bytes than the test allows.
    public static let tooManyBytes = Self(rawValue: "tooManyBytes", severity: .efficiency)
    /// `run()` threw an error.
    public static let runThrew = Self(rawValue: "runThrew")
    /// A server that was restarted refused to recover from its files.
    package static let recoveryFailed: Self = Self(rawValue: "recoveryFailed")
    /// A server stopped itself although no sync had failed.
    package static let needlessStop: Self = Self(rawValue: "needlessStop")
    /// The code used the kit incorrectly.
    public static let misuse = Self(rawValue: "misuse")
    /// The kit could not read the solution's state.
    package static let notJudged: Self = Self(rawValue: Citation.notJudgedKind)
    /// The code blocked the simulator's thread in real time.
    public static let blocked = Self(rawValue: "blocked")
    /// The code under test crashed the process.
    public static let crashed = Self(rawValue: "crashed")
    /// Two runs with the same seed differed.
    public static let nondeterminism = Self(rawValue: "nondeterminism")
    /// The test itself threw an error, or passed an invalid argument.
    public static let testError = Self(rawValue: "testError")
}
