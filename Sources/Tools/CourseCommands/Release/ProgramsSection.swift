import CourseFile
import GradePolicy

/// The section of a release's README for students who do not write Swift.
struct ProgramsSection {
    let forms: [Form]
    let scope: ReleaseScope

    /// Replaces the hand-out's sections on Swift, if the course does not take Swift.
    /// - Parameter page: the page that holds this section.
    static func handout(_ page: String) -> String {
        """
        This course does not use Swift. ["Without Swift"](\(page)#without-swift) says how to set up.
        Where a page says `swift test --filter Lab2A`, run `labs test Lab2A` with the option from that section. Where it
        says `swift run labs`, run `labs`. [The page on programs](Sources/Docs/programs.md) translates the other names.
        """
    }

    static let handingIn: String =
        "## Handing in\n\nFollow [the page on programs](Sources/Docs/programs.md#handing-it-in)."

    static func pageOfLabs(_ page: String) -> String {
        """
        ["Without Swift"](../\(page)#without-swift) says where your code goes, and how to test it. Each lab has a page
        with its reading, steps and tests. A lab without a link is not in your course, or is not released yet.
        """
    }

    /// Empty if no released part can be solved by a program.
    var text: String {
        let programs: [Form] = forms.filter { $0 != .swift }
        let parts: [String] = scope.parts.filter { part in programs.contains { $0.canSolve(part) } }
        let rows: [String] = programs.compactMap { form in
            parts.first(where: form.canSolve).flatMap { row(for: form, testing: $0) }
        }
        guard !rows.isEmpty else { return "" }
        return """

            ## Without Swift

            You can write \(parts.joined(separator: ", ")) as [a program](Sources/Docs/programs.md). You need Linux, and
            the tarball with `labs` from your instructor. Unpack it anywhere, and put its folder `bin` on your `PATH`.

            | Form | Where to begin | Test it in your code's folder |
            |---|---|---|
            \(rows.joined(separator: "\n"))

            In the same folder, `labs pack --solution .` makes the archive that you hand in. If your code is outside
            this repository, first set `LAB_COURSE` to the path of the repository's `\(Course.fileName)`.

            """
    }

    private func row(for form: Form, testing part: String) -> String? {
        guard let guide = form.guide else { return nil }
        let command: String = guide.command(testing: part).replacing("|", with: "\\|")
        return "| \(form.title) | [\(guide.page)](\(guide.page)) | `` \(command) `` |"
    }
}
