import RunRecord

/// The report of one seed of one test: labelled facts, the evidence, and the commands that repeat the run.
struct FailureReport: Codable, Sendable {
    struct Fact: Codable, Equatable, Sendable {
        let label: String
        let text: String

        init(_ label: String, _ text: String) {
            self.label = label
            self.text = text.plain
        }

        /// The rows that it keeps on a crowded last screen, as long as other facts can be shortened.
        var reservedRows: Int {
            switch label {
            case "Departure", "Exchange": .max
            case "Problem": 2
            default: 1
            }
        }

        func lines(width: Int) -> [String] { Report.paragraph(label, text, width: width) }
    }

    /// `Target.Class/method`.
    let test: String
    let seed: UInt64
    /// Such as `failed: noLeader (liveness)`.
    var outcome: String = ""
    var facts: [Fact] = []
    var width: Int = LineWidth.ofText
    var evidence: [String] = []
    var commands: [String] = []
    /// The most telling part of the evidence, for the last screen.
    var excerpt: Fact?
    /// Whether the test has printed all of it, as a test that runs alone does for editors.
    var isPrinted: Bool = false

    /// What the last screen shows.
    var mainFacts: [Fact] {
        func first(_ label: String) -> Fact? { facts.first { $0.label == label } }
        // An excerpt beside a departure is about something else, such as the service, and so is its question.
        let advice: Fact? = excerpt == nil && first("Stuck") == nil ? first("Rule") ?? first("Check") : first("Check")
        return ["Problem", "Note", "Departure", "Stuck", "Exchange", "Hint"].compactMap(first)
            + [excerpt, advice].compactMap(\.self)
    }

    var lines: [String] { ["\(test) \(outcome)", ""] + facts.flatMap { $0.lines(width: width) } + evidence + commands }
    var text: String { lines.joined(separator: "\n") }
}
