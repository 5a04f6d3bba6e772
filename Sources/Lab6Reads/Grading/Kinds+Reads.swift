import Harness

extension LabFailure.Kind {
    /// A get returned what had been overwritten before it began.
    public static let staleRead = Self(rawValue: "staleRead", severity: .safety)
    /// A server started an election while a lease that it may have confirmed could still last.
    public static let leasePromiseBroken = Self(rawValue: "leasePromiseBroken", severity: .safety)
    /// A get left an entry in the log that it didn't need.
    public static let readInLog = Self(rawValue: "readInLog", severity: .efficiency)
    /// Leadership was not handed over.
    public static let notHandedOver = Self(rawValue: "notHandedOver")
}
