import KitSupport

/// The report of one seed of one test: facts, the evidence, and the commands that repeat the run.
package struct FailureReport: Codable, Sendable {
    package struct Fact: Codable, Equatable, Sendable {
        package enum Kind: String, Codable, Sendable {
            case test, scenario, problem, note, departure, rule, stuck, exchange, requirement, hint, check, see, paper
            case afterwards, warning, machines, term, index, time, run, notChecked, seeds, skipped, step
            case evidence, code, timeline
        }

        package let kind: Kind
        package let text: String

        package init(_ kind: Kind, _ text: String) {
            self.kind = kind
            self.text = text.plain
        }

        /// Keeps at most two questions.
        package init(firstQuestionsOf text: String) {
            let ends: [Substring] = text.split(whereSeparator: \.isWhitespace).filter { $0.last == "?" }
            self.init(.check, ends.count > 2 ? String(text[..<ends[1].endIndex]) : text)
        }

        private var label: String {
            switch kind {
            case .notChecked: "Not checked"
            case .code: "Your code"
            default: kind.rawValue.prefix(1).uppercased() + kind.rawValue.dropFirst()
            }
        }

        /// A labelled paragraph.
        /// - Parameter highlight: colours the label.
        package func lines(width: Int, highlight: (String) -> String = { $0 }) -> [String] {
            let head: String = "  \(label): ".leftAligned(in: 15)
            let rows: [String] = TextLayout.wrap(text.split(whereSeparator: \.isWhitespace), to: width - head.count)
            return [highlight(head) + (rows.first ?? "")]
                + rows.dropFirst().map { "".leftAligned(in: head.count) + $0 }
        }
    }

    /// `Target.Class/method`.
    package let test: String
    package let seed: UInt64
    package var width: Int
    /// Such as `noLeader (liveness)`.
    package var title: String = ""
    package var isWarning: Bool = false
    package var facts: [Fact] = []
    package var evidence: [String]
    package var commands: [String] = []
    /// In the terminal's form, the path of the run's timeline.
    package var timeline: String?
    /// Replaces `commands` while there is no such path. Nil if a timeline would not help.
    package var timelineCommand: [String]?
    /// The most telling part of the evidence, for the last screen.
    package var excerpt: Fact?
    /// The question that belongs to its first hint.
    package var hintQuestion: String?
    /// Where the rule of its first departure is taught.
    package var lesson: Lesson?
    /// Whether the test has printed all of it, as a test that runs alone does for editors.
    package var isPrinted: Bool = false

    package init(test: String, seed: UInt64, width: Int, evidence: [String] = []) {
        self.test = test
        self.seed = seed
        self.width = width
        self.evidence = evidence
    }

    package func first(_ kind: Fact.Kind) -> Fact? { facts.first { $0.kind == kind } }

    package var hasEvidence: Bool { excerpt != nil || first(.departure) != nil || first(.stuck) != nil }

    /// What the last screen shows. The check's own questions are guesses, so they give way to a finding.
    package var mainFacts: [Fact] {
        let kinds: [Fact.Kind] =
            [.problem, .note, .departure] + (first(.stuck) == nil ? [.rule] : [.stuck, .exchange])
        let findings: [Fact] = (kinds + [.hint]).compactMap(first)
        let asks: Bool = findings.contains { $0.text.hasSuffix("?") || $0.text.contains("? ") }
        let question: String? = asks ? nil : hintQuestion ?? (first(.departure) == nil ? first(.check)?.text : nil)
        return findings
            + [excerpt, question.map(Fact.init(firstQuestionsOf:)), timeline.map { Fact(.timeline, $0) }].compactMap(
                \.self)
    }

    package var lines: [String] {
        let heading: String = "\(test) \(isWarning ? "has a warning" : "failed"): \(title)"
        return [heading, ""] + facts.flatMap { $0.lines(width: width) } + evidence + commands
    }

    package var text: String { lines.joined(separator: "\n") }
}
