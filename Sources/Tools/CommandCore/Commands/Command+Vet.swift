extension Command {
    static let vet: Command = Command(
        name: "vet", tool: .maintainer, summary: "Check that hidden tests are fair and useful",
        forms: ["FOLDER"],
        details: """
            Runs the hidden tests in a folder, or in its subfolders, on the reference and on a varied sample of the \
            lab's correct alternatives and known bugs. A test is unfair if one of these correct solutions fails it, \
            and useful if it catches a bug that an empty scenario misses. A folder from elsewhere is copied into \
            Tests/Hidden until the command ends.
            """,
        options: [
            Option("--solution DIR", "Use this correct solution in the reference's place. An installed kit needs one."),
            Option("--all", "Take every alternative and every bug."),
            Option("--seeds N", "Seeds for the reference (default 200). An alternative gets a quarter, and a bug 10."),
        ],
        statuses: "0 no test was unfair, 1 a test is unfair, broken or cannot be scored, 2 something could not be run.")
}
