import KitSupport

extension Rubric {
    /// What every lab requires.
    package static let kit: Rubric = Rubric(
        lab: "Kit", buildsOn: [],
        requirements: [
            Requirement("Kit.1", "The code never crashes the process.", kinds: [.crashed], isGeneral: true),
            Requirement(
                "Kit.2", "The code never blocks its thread, and never loops without letting time pass.",
                kinds: [.blocked, kind(.livelock)], isGeneral: true),
            Requirement(
                "Kit.3",
                "Time, randomness and concurrency come from the node, so that a seed always makes the same run.",
                kinds: [.nondeterminism, kind(.realSleep), kind(.foreignThread)], isGeneral: true),
            Requirement(
                "Kit.4",
                "The code uses the kit as documented\(inSwift: ", and `run()` throws only when it is cancelled").",
                kinds: [.misuse, .runThrew, .testError, kind(.nestedRun), kind(.noHook)], isGeneral: true),
            Requirement(
                "Kit.5",
                "A test ends within its time limit, which is two minutes of virtual time unless it sets another.",
                kinds: [kind(.timeLimit), kind(.asleep)], isGeneral: true),
            Requirement(
                "Kit.6",
                """
                Messages and timers do not multiply: a run takes at most a million steps, at most 50,000 calls begin \
                within 100 ms, at most 50,000 wait for a reply at once, and at most 100 MB of requests and replies \
                are under way or kept by the test.
                """,
                kinds: [kind(.tooManySteps)], isGeneral: true),
        ])

    private static func kind(_ kind: SimulationFailure.Kind) -> LabFailure.Kind { .init(rawValue: kind.rawValue) }
}
