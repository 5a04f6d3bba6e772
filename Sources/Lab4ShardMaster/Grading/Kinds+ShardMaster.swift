import Harness

extension LabFailure.Kind {
    /// Two different configurations have the same number.
    ///
    /// Sound because servers reported or returned both configurations as executed, and the contract says that
    /// configurations are numbered consecutively and never change.
    public static let configurationsDiffer = Self(harm: "configurationsDiffer")
    /// A shard belongs to a group that is not in its configuration, or has no owner although there are groups.
    public static let shardWithoutOwner = Self(rawValue: "shardWithoutOwner")
    /// The shards are not divided evenly.
    public static let unbalanced = Self(rawValue: "unbalanced", severity: .efficiency)
    /// More shards moved than necessary.
    public static let needlessMoves = Self(rawValue: "needlessMoves", severity: .efficiency)
}
