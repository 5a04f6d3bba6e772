extension Command {
    static let forInstructors: [Command] = [initialise, release, vet] + forGrading + [report, jplag]

    private static let initialise: Command = Command(
        name: "init", tool: .course, summary: "Write a course file: labs, points and tests",
        forms: ["[LAB...]", "--track 6.5840"],
        details: """
            Writes course.ini into the kit's top folder, for the labs and parts that you name, or for Labs 1 to 8. \
            Edit it to choose the profile, the seeds and the points, and to switch tests off. If the file exists, \
            labs init checks it and changes nothing. See Sources/Docs/teaching.md.
            """,
        options: [
            Option("--name TEXT", "The course's name."),
            Option("--track 6.5840", "Teach the labs of MIT's 6.5840, MIT1 to MIT5, in MIT's order."),
        ],
        statuses: "0 the file is valid, 2 wrong usage or a mistake in the file.")

    private static let release: Command = Command(
        name: "release", tool: .course, summary: "Write the students' repository",
        forms: ["--to DIR"],
        details: """
            Writes the students' repository. It lists the tracked files that it leaves out, and those that differ from \
            the kit's own. It commits the release only after checking that neither it nor its history shows a solution \
            or a hidden test, that all links work, that it builds, and that the skeleton earns no points.
            """,
        options: [
            Option("--to DIR", "A new folder, or an earlier release, which gets one more commit."),
            Option("--through LAB", "Release only the course's labs up to this lab or part."),
            Option(
                "--update-skeleton",
                "Also update files in Labs that were released before. Students may then get merge conflicts."),
        ],
        statuses: "0 committed, 1 a check failed, 2 wrong usage.")

    private static let report: Command = Command(
        name: "report", tool: .instructor, summary: "Write a page that shows how a class did",
        forms: ["GRADES"],
        details: """
            Writes one HTML page from a folder of labs grade --class: the distribution of scores, the most violated \
            requirements, each test's pass rate, identical submissions and every score sheet. It runs nothing. See \
            Sources/Docs/grading.md.
            """,
        options: [Option("--out FILE", "Write the page here (default GRADES/class.html).")],
        statuses: "0 written, 2 wrong usage.")

    private static let jplag: Command = Command(
        name: "jplag", tool: .instructor, summary: "Export a class's sources for JPlag",
        forms: ["LAB... --class DIR --to OUT"],
        details: """
            Writes the Swift files of each submission into OUT/submissions and the skeleton into OUT/skeleton, for \
            the similarity checker JPlag. It lists the submissions that it cannot read. See Sources/Docs/grading.md.
            """,
        options: [
            Option("--class DIR", "The folder of submissions, as for labs grade."),
            Option("--to OUT", "A new or empty folder."),
        ],
        statuses: "0 written, 2 wrong usage.")
}
