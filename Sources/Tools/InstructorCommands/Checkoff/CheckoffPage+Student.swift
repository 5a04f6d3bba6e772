import HTMLEscaping

extension CheckoffPage {
    /// It gets only the changed file and the unmarked run, so it cannot give the answer away.
    static func forStudent(_ exercise: Exercise, _ heading: Heading) -> String {
        let file: String = code(exercise.mistake.file)
        let ending: String =
            exercise.isAtStep
            ? "It ends at \(exercise.end) s, with the step at which the test saw that something was wrong."
            : "It ends at \(exercise.end) s, when the test found that something was wrong or had not happened in time."
        let lineCount: Int = exercise.code.count - (exercise.code.last?.isEmpty == true ? 1 : 0)
        return page(
            "Check-off: \(heading.text)",
            [
                """
                <p>One line of your file \(file) has been changed or removed. Your code passed the run below, and the \
                changed code fails it. You have ten minutes. Do not use your own copy of the code.</p>
                <ol>
                <li class="answer">Which line is wrong, or where is a line missing?
                <li class="answer">What goes wrong in this run, and how does that line lead to these events?
                <li class="answer">What is the fix?
                </ol>
                <h2>The events</h2>
                <p>These are selected steps of the run. \(ending) After ⇒ comes what a machine did in that step.</p>
                """,
                events(of: exercise.run),
                """
                <div class="timeline">
                <h2>The timeline</h2>
                <p>Each machine has a lane. A solid line is a request, and a dashed line is a reply. \
                <span class="screen">Click an event to see the servers' states at that time.</span></p>
                <iframe title="The timeline" srcdoc="\(escapedHTML(exercise.run.timeline))">\
                </iframe>
                </div>
                <h2>The changed file: \(file)</h2>
                """,
                listing(exercise.code, 0..<lineCount),
            ])
    }
}
