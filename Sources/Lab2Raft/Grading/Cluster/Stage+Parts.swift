import RunRecord

extension Stage {
    /// What Raft must do by the end of a part, such as `Lab2A`. Whole labs and later labs need all of it.
    init(reachedIn part: String?) {
        switch part {
        case "Lab2A", "MIT3A": self = .election
        case "Lab2B", "MIT3B": self = .replication
        default: self = .persistence
        }
    }

    /// Whether a lesson has been taught by the end of this stage. Lab 2A ends with step 6, and 2B with step 12.
    /// - Parameter lesson: is not evaluated for the last stage, so that ordinary reports take no longer.
    func includes(_ lesson: @autoclosure () -> Lesson) -> Bool {
        self == .persistence || lesson().lab == "Lab2" && lesson().step <= (self == .election ? 6 : 12)
    }
}
