extension Command {
    static let forGrading: [Command] = [grade, merge, checkoff]

    private static let grade: Command = Command(
        name: "grade", tool: .instructor, summary: "Grade a submission or a class in a sandbox",
        forms: ["[LAB...] --solution DIR", "[LAB...] --class DIR --to OUT", "--seeds-file FILE [--seeds N]"],
        details: """
            Grades one submission or a whole class. Without LAB, it grades all labs of the course. Submitted code runs \
            in a sandbox, and a separate process computes the score. Grading a class runs only what may have changed, \
            lists the grades that did, and writes OUT/scores.csv and a report for each student in OUT/reports. It \
            stops if the kit's graders have changed since the class was graded. See Sources/Docs/grading.md.
            """,
        options: [
            Option("--solution DIR", "Grade this submission: a folder, or a zip or tar archive."),
            Option("--class DIR", "Grade each submission in this folder."),
            Option("--to OUT", "Write the class's grades into this folder."),
            Option("--dry-run", "Only show what would be graded. Builds nothing, and writes only --matching."),
            Option("--regrade", "Run all tests again. Needed if the graders have changed since the class was graded."),
            roster, rosterColumn, matching, teams, overwrite, resetTimes, adjustments, confirm, feedbackArchive,
            Option("--replay-commands", "Show students how to replay each failed public test. This reveals seeds."),
            Option("--out FILE", "Write one submission's report here, again after each test."),
            Option(
                "--format FORMAT",
                "text (the default), json, junit, gradescope, classroom50, prairielearn or autolab."),
            Option("--seeds N", "Run each test with this many new random seeds (default 10)."),
            Option(
                "--seeds-file FILE",
                """
                Use the seeds in this file or, for an appeal, in this folder of grades. Without --shard, a missing \
                file is created. With nothing to grade, only create it.
                """),
            Option("--hidden DIR", "Also run the hidden tests in this folder. May be repeated."),
            Option(
                "--hidden-tells rule|name|points",
                "Show students the name of a hidden test and what failed (the default), its name, or only points."),
            Option("--safety-cap PERCENT", "The most that a lab can earn if a run violates safety (default 85)."),
            Option(
                "--points-by-rate",
                """
                Give partial points. If p of n runs pass, a test worth w earns w * (2p - n) / n, rounded down and at \
                least 0. The default is then 200 seeds.
                """),
            Option("--strict", "Exit with status 1 if a point is lost or a test of 0 points fails."),
            Option("--exit-zero", "Exit with status 0 whenever a sheet is written, as autograders expect."),
            Option("--shard K/N", "Grade the Kth of N shards of the class. Give every machine the same seeds file."),
            Option("--jobs N", "Run this many processes (default: one for each core)."),
            Option(
                "--build-seconds N", "Processor time for a submission's build (default 100 for each lab, at least 300)."
            ),
            Option(
                "--minutes N",
                """
                Processor time for its tests. The default is 3 seconds for each test and seed, but at least 10 \
                minutes. It is six times that with --isolate, and twelve times for a program.
                """),
            Option(
                "--real-seconds N", "Stop grading a submission after this much real time, and give it no score."),
            allow, allowPartialSandbox, requireSandbox,
            Option(
                "--isolate",
                """
                Give each server its own process, so that no submitted code runs where results are made. This is \
                slower, and not every lab supports it.
                """),
            home, allowUntestedCompiler,
        ],
        statuses: """
            0 graded, 1 a point was lost or a test of 0 points failed (with --strict), 2 wrong usage or a broken \
            machine, 3 the submission does not build, 4 grading did not finish or could not judge it, 5 it was \
            refused.
            """)

    private static let merge: Command = Command(
        name: "merge", tool: .instructor, summary: "Compute grades again from stored results, or combine shards",
        forms: ["FOLDER... --to OUT"],
        details: """
            Applies the course file, a roster and adjustments to stored results, without running a test. With several \
            folders, such as those that labs grade --shard wrote on several machines, it first combines them.
            """,
        options: [
            Option("--to OUT", "Write the combined grades into this folder."),
            Option("--assignment PARTS", "Write the gradebook for this assignment, such as Lab2A or Lab3A+Lab3B."),
            roster, rosterColumn, matching, teams, overwrite, resetTimes, adjustments, confirm, feedbackArchive,
        ])

    private static let checkoff: Command = Command(
        name: "checkoff", tool: .instructor, summary: "Plant a mistake in each student's code, as an exercise",
        forms: ["LAB --solution PATH --to DIR", "LAB --class DIR --to DIR"],
        details: """
            Changes one line of a submission, so that it fails a test that it has passed. The student gets a page in \
            DIR/students with the failing run and the changed file, and the answer is in DIR/assistants. Each student \
            also gets a spare. Submitted code is built and run as in labs grade, and is never changed. The same \
            command continues after an interruption. See Sources/Docs/checkoffs.md.
            """,
        options: [
            Option("--solution PATH", "Use this submission: a folder, or a zip or tar archive."),
            Option("--class DIR", "Use each submission in this folder."),
            Option("--to DIR", "Write the pages and their seed into this folder."),
            Option("--attempt N", "Make the exercises for a student's Nth attempt (default 1)."),
            allow, allowPartialSandbox, requireSandbox, home, allowUntestedCompiler,
        ],
        statuses: "0 every submission has an exercise, 1 some have none, 2 wrong usage or a broken machine.")

    private static let allow: Option = Option(
        "--allow NAME", "Let the static check accept this name; all turns the check off. May be repeated.")
    private static let allowPartialSandbox: Option = Option(
        "--allow-partial-sandbox", "Run without the sandbox's namespaces, if this machine has none.")
    private static let requireSandbox: Option = Option("--require-sandbox", "Refuse to run without the full sandbox.")
    private static let home: Option = Option("--home DIR", "Build here (default .build/grade in the kit).")
    private static let allowUntestedCompiler: Option = Option(
        "--allow-untested-compiler", "Accept a Swift version that Quorum was not tested with.")
    private static let roster: Option = Option(
        "--roster FILE",
        "Match submissions to this export of a course system, or any CSV, and write OUT/gradebook.csv for import.")
    private static let rosterColumn: Option = Option(
        "--roster-column TITLE", "The column that gets the grades (default: the lab's name, or Grade for Moodle).")
    private static let matching: Option = Option(
        "--matching FILE", "Keep the matching and your corrections to it in this file (default OUT/matching.csv).")
    private static let teams: Option = Option(
        "--teams",
        "Count a student's submission for the whole Team on the roster. With --assignment, also replace its teams.")
    private static let overwrite: Option = Option(
        "--overwrite", "Also replace the numbers in the gradebook that labs did not write.")
    private static let resetTimes: Option = Option(
        "--reset-times", "Forget the submission times of this assignment's earlier rosters.")
    private static let adjustments: Option = Option(
        "--adjustments FILE", "Apply these extensions, excuses and changes of points (default OUT/adjustments.csv).")
    private static let confirm: Option = Option(
        "--confirm CODE", "Accept the doubt whose line gives this code, or this hidden test's name. May be repeated.")
    private static let feedbackArchive: Option = Option(
        "--feedback-archive", "Write the score sheets as OUT/feedback.zip, for a bulk upload to Canvas or Moodle.")
}
