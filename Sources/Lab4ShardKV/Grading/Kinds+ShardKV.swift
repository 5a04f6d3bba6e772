import Harness

extension LabFailure.Kind {
    /// A group does not serve a shard that stays with it.
    public static let stoppedServing = Self(rawValue: "stoppedServing")
    /// A group went from one configuration to another that is not the next. If that does harm, other checks find it.
    public static let configurationSkipped = Self(rawValue: "configurationSkipped", severity: .convention)
    /// A group serves a shard that belongs to another.
    public static let foreignShard = Self(rawValue: "foreignShard", severity: .safety)
    /// A group serves a shard that another has not stopped serving.
    public static let twoGroupsServe = Self(rawValue: "twoGroupsServe", severity: .safety)
}
