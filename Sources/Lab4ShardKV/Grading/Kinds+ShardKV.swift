import Harness

extension LabFailure.Kind {
    /// A group stopped serving a shard that it still owns.
    public static let stoppedServing = Self(rawValue: "stoppedServing")
    /// A group skipped a configuration. Other checks detect any harm that results.
    public static let configurationSkipped = Self(rawValue: "configurationSkipped", severity: .convention)
    /// A group serves a shard that it does not own.
    public static let foreignShard = Self(rawValue: "foreignShard", severity: .safety)
    /// A group serves a shard that its previous owner has not stopped serving.
    public static let twoGroupsServe = Self(rawValue: "twoGroupsServe", severity: .safety)
}
