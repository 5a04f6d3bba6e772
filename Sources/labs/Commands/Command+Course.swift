extension Command {
    static let forInstructors: [Command] = [initialise, release] + forGrading

    private static let initialise: Command = Command(
        name: "init", tool: .instructor, summary: "Write a course file: labs, points and tests",
        forms: ["[LAB...]"],
        details: """
            Writes course.ini into the kit's top folder, for the labs and parts that you name, or for all. Edit it to \
            choose the profile, the seeds and the points, and to switch tests off. If the file exists, labs init \
            checks it and changes nothing. See Sources/Docs/teaching.md.
            """,
        options: [
            Option("--name TEXT", "The course's name.")
        ],
        statuses: "0 the file is valid, 2 wrong usage or a mistake in the file.")

    private static let release: Command = Command(
        name: "release", tool: .instructor, summary: "Write the students' repository",
        forms: ["--to DIR"],
        details: """
            Writes the students' repository, and lists the tracked files that it leaves out. It commits the release \
            only after checking that no solution shows, that all links work, that it builds, and that the skeleton \
            earns no points.
            """,
        options: [
            Option("--to DIR", "A new folder, or an earlier release, which gets one more commit."),
            Option("--through LAB", "Release only the course's labs up to this lab or part."),
            Option(
                "--update-skeleton",
                "Also update files in Labs that were released before. Students may then get merge conflicts."),
        ],
        statuses: "0 committed, 1 a check failed, 2 wrong usage.")
}
