import Harness

extension LabFailure.Kind {
    /// A group stopped serving a shard that it still owns.
    public static let stoppedServing = Self(rawValue: "stoppedServing")
    /// A group skipped a configuration. Other checks detect any harm that results.
    public static let configurationSkipped = Self(rawValue: "configurationSkipped", severity: .convention)
    /// A group waits for a shard whose data no server has any more.
    ///
    /// Sound because the shard never arrives, every group's leader has committed its whole log, and no server's
    /// variables hold a completed write. Earlier in the run, the same search found a shard that had been set aside.
    public static let shardDestroyed = Self(harm: "shardDestroyed")
    /// A group serves a shard that it does not own.
    ///
    /// Sound because one call of `inspect()` reported both the configuration and the shard that it assigns to another
    /// group.
    public static let foreignShard = Self(precursor: "foreignShard")
    /// A group serves a shard that its previous owner has not stopped serving.
    ///
    /// Sound because the new owner can learn of a hand-over only from a message, and every sender is inspected before
    /// its message arrives. No server of the previous owner had given the shard up by then.
    public static let twoGroupsServe = Self(precursor: "twoGroupsServe")
}
