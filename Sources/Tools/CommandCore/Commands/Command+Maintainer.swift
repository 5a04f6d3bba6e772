extension Command {
    /// `labs help` and completion do not list these. Sources/Kit/MAINTAINING.md does.
    static let forMaintainers: [Command] = [
        zoo, mutants, cheats, requirements, determinism, instructions, benchExplore, benchLive,
    ]

    private static let zoo: Command = Command(
        name: "zoo", tool: .maintainer, summary: "Test the graders against bugs and correct alternatives",
        forms: ["FOLDER...", "--carry COMMIT [OLD=NEW...]"],
        details: """
            Applies each variant in a folder, such as Tests/Lab2Raft/Bugs, to a copy of the reference, and runs its \
            lab's graders. A bug must be caught, and a correct alternative must pass. Results are kept in .build/zoo \
            until the variant, the reference or the graders change, so an interrupted run resumes.
            """,
        options: [
            Option("--only NAME,...", "Take only these variants."),
            Option("--quick", "Run the test that a bug names, and the others only if that one passes."),
            Option("--harm", "Also look for the harm that each unsafe bug does, in its test and the lab's searches."),
            Option("--shrink", "Also apply labs shrink to the run that caught each bug."),
            Option("--afresh", "Ignore the results that were kept."),
            Option(
                "--minutes N", "Run correct alternatives with fresh seeds for this long in all, mostly in searches."),
            Option("--seed S", "With --minutes, begin at this seed (default: a random one)."),
            Option("--check", "Only check that each variant applies."),
            Option("--to DIR", "Only write each variant as a solution, into DIR/NAME."),
            Option(
                "--reports DIR", "Only write the failure report of each bug NAME into the existing file DIR/NAME.txt."),
            Option("--carry COMMIT", "Only rewrite all variants to follow the changes and renames since this commit."),
            .json,
        ])

    private static let mutants: Command = Command(
        name: "mutants", tool: .maintainer, summary: "Test the graders against every small change to the reference",
        forms: ["LAB", "FOLDER --list"],
        details: """
            Builds all mutants of a lab's reference into one program, and runs the graders against each with one seed. \
            It fails if a mutant survives that the lab's MUTANTS.md does not explain. An interrupted run resumes.
            """,
        options: [
            Option("--list", "Only list the mutants."),
            Option("--only TEXT", "Take only the mutants whose file or change contains this text."),
            Option("--unexplained", "Leave out the survivors that are explained."),
            Option("--seeds N", "Run unexplained survivors with this many seeds (default 10)."),
            Option("--graders LAB", "Run only this lab's tests."),
            .json,
        ])

    private static let cheats: Command = Command(
        name: "cheats", tool: .instructor, summary: "Test the sandbox against hostile submissions",
        forms: ["FOLDER"],
        details: """
            Grades the submissions in a folder such as Tests/Project/Cheats. Each is a patch to the skeleton or the \
            reference. A hostile one must not earn more than it deserves or leave anything behind, and an honest one \
            must earn all points.
            """,
        options: [
            Option("--only NAME", "Take only this submission, or several with commas between their names."),
            Option("--without-screen", "Skip the static check, to test the other layers."),
            Option(
                "--isolate",
                """
                Give each server its own process, so that no submitted code runs where results are made. This is \
                slower, and not every lab supports it.
                """),
            Option("--home DIR", "Build here (default .build/grade in the kit)."),
        ])

    private static let requirements: Command = Command(
        name: "requirements", tool: .maintainer, summary: "Check the requirements, and generate their tables",
        forms: ["[LAB] --graders BUNDLE"],
        details: """
            Checks that every test, kind of failure and bound of a lab belongs to a requirement and the other way \
            round, and that the lab's TESTS.md shows them.
            """,
        options: [
            .graders,
            Option("--write", "Bring the pages' tables up to date. They follow the course file."),
            Option("--links", "Only list and check the requirements' links to the reference."),
            Option("--audit FILE", "Take the bounds from a run with LAB_AUDIT=FILE, instead of running the tests."),
        ])

    private static let determinism: Command = Command(
        name: "determinism", tool: .maintainer, summary: "Check that runs repeat exactly",
        forms: ["--graders BUNDLE"],
        details: """
            Repeats pairs of a test and a seed, each in a new process while the other cores are kept busy, and \
            compares their digests.
            """,
        options: [
            .graders,
            Option("--lab LAB", "Take only this lab."),
            Option("--pairs N", "Repeat this many pairs, spread evenly over the tests (default 200)."),
        ])

    private static let instructions: Command = Command(
        name: "instructions", tool: .maintainer, summary: "Count the instructions of fixed runs",
        forms: ["--graders BUNDLE"],
        details: """
            Counts the instructions of fixed runs with valgrind. It fails if a run takes over 5 % more than its lab's \
            instructions.json records.
            """,
        options: [
            .graders,
            Option("--lab LAB", "Take only this lab."),
            Option("--write", "Record the new counts."),
        ])

    static let bench: Command = Command(
        name: "bench", tool: .bench, summary: "Measure a solution or the simulator",
        forms: [""],
        details: """
            With --lab, measures your solution of that lab, and prints the figures that the lab's page discusses. \
            Without it, measures the speed of the simulator and of the linearizability checker, with the solution that \
            labs was built with.
            """,
        options: [
            Option("--lab LAB", "Run only this lab's benchmarks."),
            Option("--floor", "Measure only the least that an RPC can cost."),
            Option("--html FILE", "Write a page with plots."),
            .json,
            Option("--graders BUNDLE", "Also time these built graders."),
        ])

    private static let benchExplore: Command = Command(
        name: "bench-explore", tool: .maintainer, summary: "Measure how soon a search finds bugs",
        forms: ["FOLDER..."],
        details: """
            Searches each variant in the folders with each method, and reports the share that fails and the median \
            processor time. It skips a bug unless the test that the bug names finds a violation of safety. A correct \
            alternative that fails is a false alarm.
            """,
        options: [
            Option("--seconds N", "The processor time for each variant and method (default 30)."),
            Option("--sample N", "Take this many variants of each lab, drawn with a fixed seed."),
            Option("--all-of LAB", "Take every variant of this lab, whatever the sample."),
            Option("--resume", "Keep the results in the JSON file, and continue with the other variants."),
            Option("--methods M,...", "Use only these: random (the lab's chaos and churn tests), adversary."),
            Option("--svg FILE", "Plot the share found against time."),
            .json,
        ])

    private static let benchLive: Command = Command(
        name: "bench-live", tool: .serve, summary: "Measure real clusters",
        forms: ["[etcd | steady | ycsb]"],
        details: """
            Measures real clusters of the solution: side by side with etcd, for memory and disk use over many writes, \
            and under YCSB workloads with a delay. Name one part to run only that.
            """,
        options: [
            Option("--rounds N", "Alternate with etcd this many times (default 3)."),
            Option("--writes N", "The number of writes for steady (default 1000000)."),
            Option("--prediction FILE", "Show the simulator's figures, from labs bench --json, beside the real ones."),
            Option("--svg FILE", "Plot the comparison with etcd."),
        ])
}
