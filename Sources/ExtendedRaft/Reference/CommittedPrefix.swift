/// Checks the precondition that the rest of Raft relies on: committed entries stay in the log (section 5.4).
///
/// A correct cluster never violates it. A real one can, for example if several servers lose their disks and elect one
/// of themselves. The last server with the entries should then stop, not overwrite them.
struct CommittedPrefix {
    /// A violation of the precondition.
    struct Violation: Error, CustomStringConvertible {
        /// The index of the committed entry that the log lacks.
        let index: Int

        var description: String {
            """
            the committed entry at index \(index) would be missing from the log, so the log was not saved. Either \
            other servers have lost their data, or Raft has a bug
            """
        }
    }

    /// The index and term of the last committed entry. If the log has it, it has all earlier ones too (section 5.3).
    private var index: Int = 0
    private var term: Int? = 0
    /// Nil if the log had all committed entries at the last check.
    private(set) var violation: Violation?

    /// Checks that the log still has the entries that were committed before, and those that are committed now.
    mutating func check(_ log: Log, commitIndex: Int) {
        if index > log.snapshotIndex, log.term(at: index) != term {
            violation = Violation(index: index)
        } else if commitIndex > log.lastIndex {
            violation = Violation(index: commitIndex)
        } else {
            violation = nil
            if commitIndex > index { (index, term) = (commitIndex, log.term(at: commitIndex)) }
        }
    }
}
