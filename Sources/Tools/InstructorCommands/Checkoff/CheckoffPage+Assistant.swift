import GradePolicy
import RunRecord

extension CheckoffPage {
    static func forAssistant(_ exercise: Exercise, _ heading: Heading) -> String {
        let failed: [String] = exercise.ownFailures.map { "\(TestName($0).method) (\(TestName($0).coursePart))" }
        let names: String = (failed.prefix(8) + (failed.count > 8 ? ["and others"] : [])).joined(separator: ", ")
        let own: String =
            "<p>The submitted code passes this run, but fails \(counted(failed.count, "other test")): \(text(names)). "
            + "So the student may find another mistake, which is their own.</p>"
        let warning: String =
            "<p>This page is for the assistant. Do not show it to the student. Take the student's page back "
            + "afterwards, because a comparison with another exercise in the same file shows both lines.</p>"
        return page(
            "Answer: \(heading.text)",
            (failed.isEmpty ? [warning] : [warning, own]) + change(exercise) + violation(exercise)
                + firstEffect(exercise) + goodAnswer(exercise) + [
                    "<h2>The events on the student's page</h2>",
                    events(of: exercise.run, marking: exercise.effect.moment),
                ])
    }

    private static func facts(_ rows: [(label: String, html: String?)]) -> String {
        let cells: [String] = rows.compactMap { label, html in html.map { "<tr><th>\(label)<td>\($0)" } }
        return "<table class=\"facts\">\n\(cells.joined(separator: "\n"))\n</table>"
    }

    /// Line numbers are those of the student's page.
    private static func place(of mistake: Mistake) -> String {
        (mistake.changed == nil ? "between the lines \(mistake.line - 1) and \(mistake.line)" : "line \(mistake.line)")
            + " of \(code(mistake.file)), in \(code(String(mistake.function.prefix { $0 != "(" })))"
    }

    private static func change(_ exercise: Exercise) -> [String] {
        let mistake: Mistake = exercise.mistake
        let index: Int = mistake.line - 1
        return [
            "<h2>The change</h2>",
            facts([
                ("Where", place(of: mistake)), ("As submitted", code(mistake.original.trimmed)),
                ("On the page", mistake.changed.map { code($0.trimmed) } ?? "The line is removed."),
            ]), "<p></p>",
            listing(
                exercise.code, index - 7..<index + 7, marking: mistake.changed == nil ? [index - 1, index] : [index]),
        ]
    }

    private static func violation(_ exercise: Exercise) -> [String] {
        func field(_ name: String) -> String { text((exercise.failure[name]?.text ?? "").replacing("\n", with: " ")) }
        let waits: String =
            exercise.isUnsafe ? "" : " The test's waits vary, so the run can end a little before a limit named above."
        return [
            "<h2>The violated requirement</h2>",
            facts([
                ("Requirement", "\(field("requirement")): \(field("requirementText"))"),
                ("Failure", "\(field("kind")) (\(field("severity"))) at \(exercise.end) s: \(field("message"))"),
                ("Departure", exercise.departure.map { text("\($0.fact) The rule: \($0.rule)") }),
                ("Test", text(TestName(exercise.test).method + ", cut down to a short run." + waits)),
            ]),
        ]
    }

    private static func firstEffect(_ exercise: Exercise) -> [String] {
        let effect: FirstEffect = exercise.effect
        func side(_ steps: [String], _ values: [(name: String, value: String)]) -> String {
            let actions: [String] = steps.isEmpty ? ["\(effect.moment.machine) has no event at this time."] : steps
            let variables: [String] = values.prefix(6).map { code("\($0) = \($1.isEmpty ? "(absent)" : $1)") }
            return (actions.prefix(6).map(text) + variables).map { "<p>\($0)</p>" }.joined()
        }
        return [
            "<h2>The step at which the change acts</h2>",
            "<p>The run was repeated with the submitted code. The two runs are first seen to differ at "
                + "\(effect.moment.seconds) s, on \(text(effect.moment.machine)). The harm can come later.</p>",
            facts([
                ("With the change", side(effect.steps.changed, effect.variables.map { ($0.name, $0.changed) })),
                ("As submitted", side(effect.steps.original, effect.variables.map { ($0.name, $0.original) })),
            ]),
        ]
    }

    private static func goodAnswer(_ exercise: Exercise) -> [String] {
        let (mistake, moment): (Mistake, Moment) = (exercise.mistake, exercise.effect.moment)
        return [
            """
            <h2>A good answer</h2>
            <ol>
            <li>It points to the place: \(place(of: mistake)).
            <li>It says what goes wrong, in the student's own words: the failure above, or any other harm that the \
            change causes in these events. The student need not cite the requirement.
            <li>It connects the two: it names a step that the change affects, and follows the effect to the end of \
            the run. The first such step is that of \(text(moment.machine)) at \(moment.seconds) s.
            <li>Its fix restores the line as it was submitted, or has the same effect.
            </ol>
            <p>A student can spot a line from memory or from a comment, so give the explanation the most weight. To \
            enter a mark, add a row of the kind \(code("points")) for the graded assignment to \
            \(code("adjustments.csv")) in the folder of grades, and run \(code("labs merge Grades --to Grades")).</p>
            """
        ]
    }
}
