/// An environment variable that users may set.
struct Variable {
    /// Its name with a value, such as `LAB_SEEDS=1000`.
    let example: String
    let help: String

    private init(_ example: String, _ help: String) {
        self.example = example
        self.help = help
    }

    static let all: [Variable] = [
        Variable("LAB_SEED=0x2a", "Runs exactly this seed."),
        Variable("LAB_SEEDS=1000", "Runs seeds 1 to 1000. The default is 10, or the course's number."),
        Variable(
            "LAB_STEP=3",
            "Runs only those of the selected tests that belong to this step of the lab's page. It works with "
                + "swift test and labs watch."),
        Variable("LAB_REPLAY=FILE", "Runs exactly the run in a file that labs shrink or labs soak wrote."),
        Variable(
            "LAB_SHRINK=1",
            "Shrinks the first run that fails, saves it in .labs/runs and reports it. Use it in a package without labs."
        ),
        Variable(
            "LAB_ONLY=Lab2",
            "Builds only this lab or part, and what it needs. Separate several with commas. Without it, Labs 1 to 4 "
                + "are built, or all labs of a release or of the reference."),
        Variable(
            "LAB_SOLUTION=DIR",
            """
            Grades this folder inside the package instead of Labs. The value reference selects the reference solution.
            """),
        Variable(
            "LAB_PROGRAM=COMMAND", "Tests the program that this shell command starts, instead of code in Swift."),
        Variable(
            "LAB_PROFILE=mit",
            "Scores by this profile: mit, standard or strict. The default is the course's profile, or else standard."),
        Variable(
            "LAB_SAFETY_CAP=60",
            """
            Sets the percentage of a lab's points that an unsafe solution can earn. The default is 85, or the course's \
            cap.
            """),
        Variable("LAB_COURSE=FILE", "Reads this course file instead of course.ini. The value none ignores the course."),
        Variable(
            "LAB_JOBS=1",
            """
            Makes at most this many runs at once. The default is one for each core. With 1, you see all that your code \
            prints.
            """),
        Variable("LAB_FAILURES=1", "Skips a test's remaining seeds once this many have failed."),
        Variable(
            "LAB_RERUNS=10",
            """
            Runs this many seeds of each test twice, and fails if the two runs differ. Long runs are exempt. The \
            default is 1.
            """),
        Variable("LAB_RACES=0", "Skips the search for data races that ends labs test --go."),
        Variable(
            "LAB_EVENTS=1",
            "Shows the last 30 events of each test's first seed, even if it passes. LAB_EVENTS=200 shows 200."),
        Variable("LAB_PICTURES=DIR", "Writes the timelines of up to ten failed runs of each test into this folder."),
        Variable("LAB_TRACE=DIR", "Writes the record of each run into this folder."),
        Variable("LAB_RESULTS=FILE", "Appends one JSON object for each run to this file."),
        Variable(
            "LAB_WATCHDOG=30",
            "Sets the seconds for which a task may keep the thread, or a program's step may take. The default is 10."),
    ]
}
