import Harness

extension LabFailure.Kind {
    /// A client's operation did not return.
    public static let unanswered = Self(rawValue: "unanswered")
    /// A client read a value that the key cannot have.
    public static let wrongValue = Self(rawValue: "wrongValue", severity: .safety)
    /// The clients' history is not linearizable.
    public static let notLinearizable = Self(rawValue: "notLinearizable", severity: .safety)
    /// The checker could not decide whether the history is linearizable.
    public static let undecided = Self(rawValue: "undecided")
}
