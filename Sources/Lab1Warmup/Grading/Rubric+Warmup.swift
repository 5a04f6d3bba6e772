import Harness

extension LabFailure.Kind {
    /// A value has text that no client appended, or has appends in the wrong order.
    ///
    /// Sound because each append adds a letter of its own, and an order is demanded only if one append returned before
    /// the other began.
    static let unexpectedValue: Self = Self(harm: "unexpectedValue")
    /// One append took effect twice.
    ///
    /// Sound because the test appends each letter to a key once, and the server's own value contains it twice.
    static let duplicateAppend: Self = Self(harm: "duplicateAppend")
    /// An append returned without taking effect.
    ///
    /// Sound because the clerk has returned, no operation removes text, and the server's own value lacks the letter.
    static let lostAppend: Self = Self(harm: "lostAppend")
    /// An operation did not return in time.
    static let clerkStuck: Self = Self(rawValue: "clerkStuck", severity: .liveness)
}

extension Rubric {
    static let warmup: Rubric = Rubric(
        lab: "Lab1Warmup", buildsOn: [.kit],
        requirements: [
            Requirement(
                "1A.1", "A get returns the text that was appended to its key, in order, and nothing else.",
                kinds: [.unexpectedValue], isGeneral: true, tests: ["testReliableNetwork"]),
            Requirement(
                "1A.2", "An append takes effect at most once, however often its request arrives.",
                kinds: [.duplicateAppend], isGeneral: true, tests: ["testLossyNetwork"]),
            Requirement(
                "1A.3", "An append has taken effect when it returns, even if other appends run at the same time.",
                kinds: [.lostAppend], isGeneral: true, tests: ["testConcurrentAppends"]),
            Requirement(
                "1A.4", "An operation returns within 2 s, even if one of its replies is delayed for longer.",
                kinds: [.clerkStuck], isGeneral: true, tests: ["testDelayedReply"]),
            Requirement(
                "1A.5", "An append that has returned survives a crash of the server.",
                kinds: [.notDurable.asHarm], isGeneral: true, tests: ["testServerRestart"]),
        ])
}
