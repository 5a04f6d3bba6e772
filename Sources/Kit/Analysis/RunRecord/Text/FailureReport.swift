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

        /// Its words before the sentence of its first question, and from there on. A check counts as one question.
        package var parts: (statement: [Substring], questions: [Substring]) {
            let words: [Substring] = text.split(whereSeparator: \.isWhitespace)
            guard let end = words.firstIndex(where: { $0.last == "?" }) else { return (words, []) }
            let start: Int = kind == .check ? 0 : words[..<end].lastIndex { $0.last == "." }.map { $0 + 1 } ?? 0
            return (Array(words[..<start]), Array(words[start...]))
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
    /// The command that repeats the run, if a seed alone does not.
    package var replay: String?
    /// In the terminal's form, the path of the run's timeline.
    package var timeline: String?
    /// Replaces `commands` while there is no such path. Nil if a timeline would not help.
    package var timelineCommand: [String]?
    /// The most telling part of the evidence, for the last screen.
    package var excerpt: Fact?
    /// The questions that the last screen asks in any case: its first hint's, and those of a violation of safety.
    package var hintQuestion: String?
    /// The warning that may explain the failure, for the last screen.
    package var mainWarning: Fact?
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

    /// What the last screen shows. The other questions of a check are guesses, so they give way to a finding.
    package var mainFacts: [Fact] {
        let kinds: [Fact.Kind] =
            [.problem, .note, .departure] + (first(.stuck) == nil ? [.rule] : [.stuck, .exchange])
        let findings: [Fact] = (kinds + [.hint]).compactMap(first)
        let asks: Bool = findings.contains { !$0.parts.questions.isEmpty }
        let question: String? = hintQuestion ?? (asks || first(.departure) != nil ? nil : first(.check)?.text)
        let rest: [Fact?] = [
            mainWarning, excerpt, question.map { Fact(.check, $0) }, timeline.map { Fact(.timeline, $0) },
        ]
        return findings + rest.compactMap(\.self)
    }

    package var lines: [String] {
        let heading: String = "\(test) \(isWarning ? "has a warning" : "failed"): \(title)"
        return [heading, ""] + facts.flatMap { $0.lines(width: width) } + evidence + commands
    }

    package var text: String { lines.joined(separator: "\n") }
}
