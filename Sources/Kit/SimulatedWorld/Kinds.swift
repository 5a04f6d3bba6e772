// The kinds of failure that any lab can have.

extension LabFailure.Kind {
    /// More bytes on a disk than allowed.
    public static let stateTooLarge = Self(rawValue: "stateTooLarge", severity: .efficiency)
    /// Fewer bytes on the disks than what was promised to clients takes.
    public static let stateTooSmall = Self(rawValue: "stateTooSmall", severity: .safety)
    /// A server knew after a crash what was not on its disk (Figure 2, persistent state).
    public static let stateOutsideDisk = Self(rawValue: "stateOutsideDisk", severity: .safety)
    /// A server forgot in a crash what it had told others (Figure 2, persistent state).
    public static let notDurable = Self(rawValue: "notDurable", severity: .safety)
    /// The cluster did not work again although every fault had ended.
    public static let notRecovered = Self(rawValue: "notRecovered")
    /// A server remembers more and more.
    public static let memoryGrows = Self(rawValue: "memoryGrows", severity: .efficiency)
    /// Something took longer than it may.
    public static let tooSlow = Self(rawValue: "tooSlow", severity: .efficiency)
    /// An operation ended that can't have ended.
    public static let unexpectedAnswer = Self(rawValue: "unexpectedAnswer", severity: .safety)
    /// More messages than allowed.
    public static let tooManyRPCs = Self(rawValue: "tooManyRPCs", severity: .efficiency)
    /// Fewer messages than possible.
    public static let tooFewRPCs = Self(rawValue: "tooFewRPCs")
    /// Fewer bytes than possible.
    public static let tooFewBytes = Self(rawValue: "tooFewBytes")
    /// More bytes than allowed.
    public static let tooManyBytes = Self(rawValue: "tooManyBytes", severity: .efficiency)
    /// `run()` threw an error.
    public static let runThrew = Self(rawValue: "runThrew")
    /// The kit was used in a way that can't work.
    public static let misuse = Self(rawValue: "misuse")
    /// The run blocked its thread, in real time.
    public static let blocked = Self(rawValue: "blocked")
    /// The code under test crashed the process.
    public static let crashed = Self(rawValue: "crashed")
    /// Two runs of one seed went differently.
    public static let nondeterminism = Self(rawValue: "nondeterminism")
    /// The test itself threw an error.
    public static let testError = Self(rawValue: "testError")
}
