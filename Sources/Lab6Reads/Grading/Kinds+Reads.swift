import Harness

extension LabFailure.Kind {
    /// A get returned a value that had been overwritten before the get began.
    public static let staleRead = Self(rawValue: "staleRead", severity: .safety)
    /// A server started an election while a lease that it may have confirmed could still last.
    public static let leasePromiseBroken = Self(rawValue: "leasePromiseBroken", severity: .safety)
    /// A get appended a log entry that it did not need.
    public static let readInLog = Self(rawValue: "readInLog", severity: .efficiency)
    /// A leadership transfer did not complete.
    public static let notHandedOver = Self(rawValue: "notHandedOver")
}
