import Harness

extension LabFailure.Kind {
    /// The coordinator said that the job was done, but the output was not that of a sequential run.
    ///
    /// Sound because the application is deterministic and ignores the order of values, and because the files are read
    /// right after the step in which `isDone()` became true. Lines may be in any order and in any output file.
    static let wrongOutput: Self = Self(harm: "wrongOutput")
    /// A worker exited before the output was complete.
    ///
    /// Sound because the worker's machine had not crashed when its `run()` returned, no message is ever lost, and the
    /// coordinator stays until the output has been checked.
    static let earlyExit: Self = Self(precursor: "earlyExit")
    /// The output became wrong after the job had finished.
    ///
    /// Sound because the output was correct when the job finished, and only the solution changes files.
    static let outputChanged: Self = Self(harm: "outputChanged")
    /// The coordinator did not say in time that the job was done.
    static let jobUnfinished: Self = Self(rawValue: "jobUnfinished", severity: .liveness)
    /// A worker did not exit after the job was done.
    static let workerStays: Self = Self(rawValue: "workerStays", severity: .liveness)
    /// Workers did not execute tasks at the same time.
    static let notParallel: Self = Self(rawValue: "notParallel", severity: .efficiency)
    /// A task was executed again, although its worker had not failed.
    static let taskRepeated: Self = Self(rawValue: "taskRepeated", severity: .efficiency)
}

extension Rubric {
    static let mapReduce: Rubric = Rubric(
        lab: "MIT1MapReduce", buildsOn: [.kit],
        requirements: [
            Requirement(
                "MIT1.1", "Without faults, `isDone()` returns true within 120 s.",
                kinds: [.jobUnfinished], isGeneral: true, tests: ["testWc"]),
            Requirement(
                "MIT1.2",
                """
                When `isDone()` returns true, the output files together hold exactly the lines of a sequential run \
                (section 3.1).
                """, kinds: [.wrongOutput], isGeneral: true, tests: ["testWc", "testIndexer"]),
            Requirement(
                "MIT1.3",
                """
                Map tasks run in parallel: with two workers and eight calls of a second each, at least 1 map call \
                begins while the other worker is in one.
                """, kinds: [.notParallel], tests: ["testMapParallel"], isMITs: true),
            Requirement(
                "MIT1.4",
                """
                Reduce tasks run in parallel: with two workers and ten calls of a second each, at least 2 reduce calls \
                begin while the other worker is in one.
                """, kinds: [.notParallel], tests: ["testReduceParallel"], isMITs: true),
            Requirement(
                "MIT1.5", "Without faults, each input file is mapped once, even if a map call takes five seconds.",
                kinds: [.taskRepeated], tests: ["testJobCount"], isMITs: true),
            Requirement(
                "MIT1.6", "No worker exits before the output is complete.",
                kinds: [.earlyExit], isGeneral: true, tests: ["testEarlyExit"]),
            Requirement(
                "MIT1.7",
                "Every worker exits within 20 s after `isDone()` returns true, even if the coordinator is gone.",
                kinds: [.workerStays], tests: ["testEarlyExit"], alsoIn: ["testSearchJobs"]),
            Requirement(
                "MIT1.8",
                """
                The tasks of crashed and stalled workers are assigned again, so `isDone()` returns true within 60 s \
                after the faults end (section 3.3).
                """, kinds: [.jobUnfinished], tests: ["testCrashWorker"], alsoIn: ["testSearchJobs"]),
            Requirement(
                "MIT1.9",
                """
                Once `isDone()` has returned true or a worker has exited, the output stays correct at every instant, \
                whatever a slow worker still does (section 3.3).
                """, kinds: [.outputChanged], isGeneral: true, tests: ["testSearchJobs"]),
        ],
        mitTests: [
            "testWc", "testIndexer", "testMapParallel", "testReduceParallel", "testJobCount", "testEarlyExit",
            "testCrashWorker",
        ])
}

extension Beginning {
    static let mapReduce: Beginning = Beginning(
        part: "MIT 1", fact: "no worker has called the map function yet",
        place: "begin with handle(_:) in MIT1MapReduce/Coordinator.swift",
        advice: "which should reply with a map task, and with run() in Worker.swift, which should execute it")
}
