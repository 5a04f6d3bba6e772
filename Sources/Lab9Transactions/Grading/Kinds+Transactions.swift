import Harness

extension LabFailure.Kind {
    /// A get returned a value that nobody had put at its key, or a committed transaction missed its own put.
    ///
    /// Sound because the tests record each put before the clerk sees it, and compare bytes.
    package static let impossibleValue: Self = Self(harm: "impossibleValue")
    /// The committed transactions do not have snapshot isolation.
    ///
    /// Sound because the check uses only the reads of committed transactions, and the report shows the proof. A
    /// transaction with an unknown result counts only if a committed one read its write. For values other than lists,
    /// the check tries every order.
    package static let notIsolated: Self = Self(harm: "notIsolated")
    /// The committed transactions are not strictly serializable.
    ///
    /// Sound because no order can satisfy the dependencies in the report, each of which was observed. For arbitrary
    /// values, every order was tried.
    package static let notSerializable: Self = Self(harm: "notSerializable")
    /// A committed transaction did not see one that had committed before it began.
    ///
    /// Sound because the writer's commit had returned `committed` before the reader called `begin`, and no later
    /// transaction removes what it wrote.
    package static let missedCommit: Self = Self(harm: "missedCommit")
    /// A committed transaction read balances whose sum is wrong.
    ///
    /// Sound because each transfer writes both accounts that it reads, and keeps their sum, so every snapshot has the
    /// same total.
    package static let wrongTotal: Self = Self(harm: "wrongTotal")
    /// No transaction committed for a long time.
    package static let noCommit: Self = Self(rawValue: "noCommit")
    /// The checker could not decide whether the history satisfies its isolation level.
    package static let isolationUndecided: Self = Self(rawValue: "isolationUndecided")
    /// A transaction without any conflict or fault did not commit.
    package static let needlessAbort: Self = Self(rawValue: "needlessAbort")
    /// A transaction without any conflict or fault had to wait.
    package static let needlessWait: Self = Self(rawValue: "needlessWait")
    /// The keys of a dead or paused client stayed unusable.
    package static let keysBlocked: Self = Self(rawValue: "keysBlocked")
}
