import KitSupport

/// A part of a lab that the student has not started.
///
/// The skeleton logs a note that starts with "begin here". If a run also shows no effect of that part, every test
/// fails for the same reason, so reports explain it only once.
package struct Beginning: Codable, Hashable, Sendable {
    /// The part, such as "Lab 2A" or "MIT 1". The skeleton's note has it in parentheses.
    package let part: String
    /// The missing behaviour that shows that the part has not been started.
    package let fact: String
    /// Where to start.
    package let place: String
    /// What to write there first.
    package let advice: String
    /// The section of the lab's page that lists the steps.
    package let page: String

    /// - Parameter file: a file of the module `<Lab>Grading`, which identifies the lab. Omit this argument.
    @_optimize(none)
    package init(part: String, fact: String, place: String, advice: String, file: String = #fileID) {
        self.part = part
        self.fact = fact
        self.place = TestedProgram.command == nil ? place : "begin where your program logs \"begin here (\(part))\""
        self.advice = advice
        page = TestedProgram.path("Sources/\(file.prefix { $0 != "/" }.dropLast("Grading".count))/HANDOUT.md#steps")
    }

    /// The part that a skeleton's note names, or nil for any other note.
    package static func part(of note: String) -> String? {
        let start = "begin here ("
        return note.hasPrefix(start) ? String(note.dropFirst(start.count).prefix { $0 != ")" }) : nil
    }

    /// The full explanation, for the first report.
    @_optimize(none)
    package var sentence: String {
        "\(fact.prefix(1).uppercased())\(fact.dropFirst()): \(place), \(advice). See \(page)."
    }
}
