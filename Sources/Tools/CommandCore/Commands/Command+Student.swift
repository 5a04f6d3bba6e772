extension Command {
    static let forStudents: [Command] = [
        test, replay, shrink, soak, explore, compare, watch, play, puzzles, pack, check, serve, bench,
    ]

    private static let test: Command = Command(
        name: "test", tool: .student, summary: "Test a Raft or a store in any language",
        forms: ["LAB --program COMMAND", "TEST --program COMMAND", "[LAB] --go DIR"],
        details: """
            Runs the tests of a lab, of one part, or one test, against a program that sh starts, or against a \
            solution of MIT's labs in Go. A program can take Lab2, Lab3 and MIT3, and MIT's Go also Lab4, MIT2, MIT4 \
            and MIT5. LAB can be a regular expression. With --go and no lab, the command tests all labs that the \
            repository has begun. An installed labs needs no Swift for this. See Sources/Docs/programs.md and \
            Sources/Docs/go.md.
            Seed 1 of every test runs first. If it shows unsafe behaviour, a stall or a crash, the command ends with \
            the report and a score for one seed. Otherwise the other seeds follow. If you set LAB_SEEDS, they follow \
            in either case.
            """,
        options: [.program, .go, .inspect],
        statuses: "0 all tests passed, 1 some did not, 2 wrong usage, 3 the tests or the Go code do not build.")

    private static let replay: Command = Command(
        name: "replay", tool: .student, summary: "Show one run of a test, as text or as a timeline",
        forms: ["TEST", "FILE"],
        details: """
            Runs one seed of a test and prints the run, with a column for each server, whether it passes or fails. \
            A terminal shows only the screenful before the failure of a long run. FILE is the record of a run, a \
            run file that labs shrink or labs soak wrote, or moves that labs play saved.
            """,
        options: [
            Option("--seed S", "Run this seed (default 1)."),
            Option("--all", "Print all of a long run, even on a terminal."),
            Option("--html OUT", "Write the run as a timeline for the browser."),
            Option("--levels L,...", "Print only these kinds of event: faults, roles, messages, log, notes, clients."),
            Option("--server S0,...", "Print only the events of these servers."),
            Option("--term N", "Print only the events of this term."),
            Option("--index N", "Print only the events about this log index, and the entry's command."),
            Option("--text WORDS", "Print only the events that contain this text, in which ... matches anything."),
            Option("--around TIME", "Print only the quarter of a second around a time, such as 12.3s."),
            Option("--from TIME", "Start at this time."),
            Option("--to TIME", "Stop at this time."),
            Option("--last N", "Print only the last N events."),
            Option("--variables TIME", "Print your servers' variables at this time, instead of the events."),
            Option("--trace OUT", "Write the record of the run."),
            Option("--shiviz OUT", "Write a log for ShiViz."),
            Option("--perfetto OUT", "Write a trace for Perfetto."),
            .program, .go, .inspect,
            .graders,
        ],
        statuses: "0 the run passed, 1 it failed, 2 wrong usage, 3 the code does not build.")

    private static let shrink: Command = Command(
        name: "shrink", tool: .student, summary: "Make a failed run as short as possible",
        forms: ["TEST --seed S", "FILE"],
        details: """
            Searches for the smallest run that fails in the same way. If an invariant or linearizability was violated, \
            it also leaves out servers, clients, operations, faults and waits. FILE is a run file. Replay the result \
            with labs replay, or with LAB_REPLAY=FILE swift test.
            """,
        options: [
            Option("--seed S", "The seed that fails."),
            Option("--seconds N", "Use at most about this many processor seconds (default 28)."),
            Option("--to FILE", "Write the shrunk run here (default .labs/runs/TEST.json)."),
            .program, .go, .inspect, .graders,
        ],
        statuses: "0 done, 1 the run passes, 2 wrong usage, 3 the code does not build.")

    private static let soak: Command = Command(
        name: "soak", tool: .student, summary: "Run many seeds to find rare failures",
        forms: ["[LAB | TEST]"],
        details: """
            Runs many seeds of each test on all cores, and reports how often each test failed, with Wilson's 95 % \
            confidence interval. A test stops after 50 failures. Ctrl-C prints the results so far.
            The shortest run of each distinct failure is kept in .labs/failures. The next soak tries those runs first, \
            and labs replay FILE shows one.
            """,
        options: [
            Option("--seeds N", "Run this many seeds (default 2000)."),
            .program, .go, .inspect,
            .graders,
        ],
        statuses: """
            0 nothing failed, 1 a run failed or memory grew with the seeds, 2 wrong usage, 3 the code does not build.
            """)

    private static let explore: Command = Command(
        name: "explore", tool: .student, summary: "Search for schedules in which your code is unsafe",
        forms: ["LAB"],
        details: """
            Runs the adversary of a lab or a part on all cores. It injects partitions, crashes, pauses and late \
            messages, and checks safety, linearizability and recovery. Ctrl-C ends the search early.
            For each kind of violation, it prints the report and saves a shrunk run in .labs/explore. The next call \
            tries those runs first, and continues with new seeds from the corpus in the same folder.
            """,
        options: [
            Option("--minutes N", "Search and shrink for this long (default 2)."), .program, .go, .inspect, .graders,
        ],
        statuses: "0 nothing was found, 1 a violation was found, 2 wrong usage, 3 the code does not build.")

    private static let compare: Command = Command(
        name: "compare", tool: .student, summary: "Compare your solution with another one",
        forms: ["LAB", "TEST --seed S"],
        details: """
            Shows two solutions' points and costs, and where the reference meets each requirement that yours \
            violates. Without --graders, it also tries a failing service on the reference's lower labs. With --seed, \
            it draws both runs of one test in one timeline.
            """,
        options: [
            Option("--with DIR", "Compare with this solution (default: the reference, which a student release lacks)."),
            Option("--seeds N", "Run this many seeds (default: as many as swift test)."),
            Option("--show REQUIREMENT", "Only print the reference's code for a requirement, such as 2B.5."),
            Option("--seed S", "Compare the two runs of this seed."),
            Option("--html OUT", "Write a page (with --seed, the default is compare.html)."),
            .json,
            .program, .go, .inspect,
            .graders,
        ],
        statuses: """
            0 nothing is much worse, 1 something is or the run failed, 2 wrong usage, 3 the code does not build.
            """)

    private static let watch: Command = Command(
        name: "watch", tool: .student, summary: "Build and test again whenever you save a file",
        forms: ["LAB"],
        details: """
            Builds and tests again whenever a file of the solution is saved, starting with the first test that failed. \
            It then shows what swift test ends with: one report, the score and the next step. Ctrl-C ends it.
            For a program, it watches the files that the command names, and those of the same type beside them. With \
            --build, it watches the source files below the current folder instead.
            """,
        options: [
            Option("--seeds N", "Run this many seeds (default: as many as swift test)."),
            .program, Option("--build COMMAND", "With --program, run this shell command after each save."), .go,
            .inspect,
            .graders,
        ],
        statuses: "0 all tests passed at the end, 1 some did not, 2 wrong usage.")

    private static let play: Command = Command(
        name: "play", tool: .play, summary: "Control a cluster of your servers in the browser",
        forms: ["LAB", "TEST --seed S", "FILE"],
        details: """
            Opens a page on which you deliver or drop each message, fire timers, crash servers and undo moves, while \
            the invariants are checked. When you save a file of the solution, it rebuilds and repeats your moves. LAB \
            starts a new cluster. TEST and a run file start from a moment of that run, and a file of saved moves \
            continues after them. The page is served on loopback until Ctrl-C. See Sources/Docs/playing.md.
            """,
        options: [
            Option("--seed S", "Use this seed (default 1)."),
            Option("--servers N", "Start a new cluster with this many servers."),
            Option("--at TIME", "Start at this time of the run, such as 2.5s (default: shortly before its failure)."),
            Option("--port P", "Listen on this port (default: any free one)."),
            Option("--no-browser", "Only print the page's address."),
            .graders,
        ],
        statuses: "0 stopped with Ctrl-C, 2 wrong usage, 3 the code does not build.")

    private static let puzzles: Command = Command(
        name: "puzzles", tool: .play, summary: "Break a Raft that has one small mistake, in the browser",
        forms: ["[N]"],
        details: """
            Lists the puzzles, or opens number N on the page of labs play. Each shows a few changed lines of a \
            correct solution, and asks for moves that turn them into harm, such as two leaders in a term. You write \
            no code. See Sources/Docs/puzzles.md.
            """,
        options: [
            Option("--progress FILE", "Keep your progress in this file (default Labs/puzzles.json)."),
            Option("--port P", "Listen on this port (default: any free one)."),
            Option("--no-browser", "Only print the page's address."),
            Option("--check", "Check the stored solutions instead, after you have written or changed a puzzle."),
        ],
        statuses: "0 success, 1 --check found a fault, 2 wrong usage, 3 the puzzles do not build.")

    private static let pack: Command = Command(
        name: "pack", tool: .pack, summary: "Make the archive that you hand in",
        forms: ["[LAB...]"],
        details: """
            Packs the Swift files of your labs into an archive. It then builds them, runs grading's static check, and \
            names each line that grading would refuse. It says "Submit this file" only after a clean check. \
            It adds your solutions of puzzles if you name no lab, or name Puzzles.
            If the folder holds a program in a form that the course takes, it packs that instead, and then builds and \
            starts the packed copy.
            """,
        options: [
            Option("--to FILE", "Write this zip file (default submission.zip)."),
            Option("--solution DIR", "Pack this folder instead of Labs."),
        ],
        statuses: """
            0 the archive is ready, 1 it was written but fails the check, 2 wrong usage, 4 it was written but this \
            machine cannot check it, 5 grading could not read these files, so nothing was written.
            """)

    private static let check: Command = Command(
        name: "check", tool: .check, summary: "Check recorded histories for linearizability or isolation",
        forms: ["FILE...", "--isolation LEVEL FILE..."],
        details: """
            Checks whether each history is linearizable, and explains a violation in words or as a timeline. It reads \
            the history.edn, history.txt and jepsen.log files of Jepsen and Maelstrom, the same events as JSON, and \
            JSON lines. Sources/Docs/histories.md describes the formats.
            The second form checks transactions of the list-append workload, and names and explains an anomaly. LEVEL \
            is read-committed, snapshot-isolation, serializable or strict-serializable.
            """,
        options: [
            Option(
                "--model MODEL", "Require cas-register, key-value, versioned-register or lock (default: recognised)."),
            Option("--keys independent|single", "Read a value [a b] as [key value], or as one value."),
            Option("--initial VALUE", "What a register holds at first (default nil)."),
            Option("--nil-reads value|unknown", "With unknown, ignore reads of nil, as Knossos does."),
            Option("--isolation LEVEL", "Check transactions against this isolation level."),
            Option("--budget N", "Give up after this many steps (default 10000000)."),
            Option("--format text|json", "With json, print one object for each file."),
            Option("--html OUT", "Write a timeline, or draw the anomaly. For several files, OUT is a folder."),
        ],
        statuses: """
            0 all are linearizable or satisfy the level, 1 one fails, 2 wrong usage or a malformed file, 4 undecided. \
            With several files, 2 comes before 1, and 1 before 4.
            """)

    private static let serve: Command = Command(
        name: "serve", tool: .serve, summary: "Run your solution as a real database",
        forms: ["LAB", "LAB --id N --peers HOST:PORT,...", "LAB --check"],
        details: """
            Builds the solution in release mode and runs it as a database that speaks the Redis protocol. The first \
            form starts a cluster on loopback until Ctrl-C. The second runs one member of a cluster; off loopback it \
            needs both secrets, and its traffic is not encrypted. The third kills, pauses and restarts the servers of \
            a temporary cluster while clients run, and checks that their history is linearizable.
            Sources/Docs/serving.md lists the labs that can be served and the options that each adds, such as \
            --max-raft-state BYTES and --reads MODE.
            """,
        options: [
            Option("--servers N", "Start this many servers (default 3)."),
            Option("--port P", "Start at this port (default 7400; 0 picks free ports)."),
            Option("--data DIR", "Keep the data here (default: under .labs/serve)."),
            Option("--restart TIME", "Restart a killed server after this time (default 10s)."),
            Option("--no-restart", "Leave a killed server down."),
            Option("--id N", "Run this member, counted from 0."),
            Option("--first-start", "Create this member's data. Only its first start takes this option."),
            Option("--peers HOST:PORT,...", "The addresses of all members."),
            Option("--cluster NAME", "The cluster's name (default: the list of peers)."),
            Option("--secret-file FILE", "The secret that the members share."),
            Option("--password-file FILE", "The password that clients must give."),
            Option("--check", "Test a temporary cluster under faults."),
            Option("--minutes N", "Test for this long (default 1)."),
            Option("--delay TIME", "Delay each message."),
            Option("--timeout TIME", "Fail a command after this time (default 2.5s)."),
            Option("--append-length", "Answer APPEND with the value's length instead of OK."),
            Option("--verbose", "Print what the servers write with node.log."),
        ],
        statuses: """
            0 stopped or linearizable, 1 a failure or a violation, 2 wrong usage, 3 the code does not build, 4 \
            undecided, 5 the solution is unfinished.
            """, hasLabOptions: true)
}
