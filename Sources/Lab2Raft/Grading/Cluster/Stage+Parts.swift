extension Stage {
    /// What Raft must do by the end of a part, such as `Lab2A`. Whole labs and later labs need all of it.
    init(reachedIn part: String?) {
        switch part {
        case "Lab2A", "MIT3A": self = .election
        case "Lab2B", "MIT3B": self = .replication
        default: self = .persistence
        }
    }
}
