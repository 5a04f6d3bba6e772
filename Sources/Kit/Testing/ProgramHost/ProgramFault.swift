import Harness
import KitSupport
import RunRecord

/// A program has ended, hung or broken the protocol.
package struct ProgramFault: Error {
    let kind: LabFailure.Kind
    /// Completes the sentence "The program …".
    let clause: String
    let remedy: String
    /// The output that is at fault.
    var line: String?
    var errors: ErrorOutput = ErrorOutput()

    /// - Parameter problem: completes the sentence "The line …".
    init(in line: String, _ problem: String, remedy: String = "") {
        let page: String = TestedProgram.path("Sources/Docs/protocol.md")
        self.init(.misuse, "wrote a line that \(problem)", remedy: "\(remedy)\(remedy.isEmpty ? "" : " ")See \(page).")
        self.line = line
    }

    init(_ kind: LabFailure.Kind, _ clause: String, remedy: String) {
        self.kind = kind
        self.clause = clause
        self.remedy = remedy
    }

    /// The message alone has the cause, because the last screen shows no picture.
    func failure(of machine: Machine, handling event: JSON) -> LabFailure {
        let name: String = event["event"]?.text ?? ""
        let subject: String = event["message"]?["type"]?.text ?? event["name"]?.text ?? ""
        let what: String = subject.isEmpty ? name : "\(name) (\(Self.clipped(subject, to: 40)))"
        var message: String = "while \(machine.name) was handling the event \(what), the program \(clause)"
        if let line { message += ": \(Self.clipped(line, to: 100))" } else { message += "." }
        if kind == .crashed, let cause = errors.cause { message += " It printed: \(Self.clipped(cause, to: 160))" }
        let sections: [(heading: String, lines: [String])] = [
            ("The event:", [event.description]), ("The program's line:", line.map { [$0] } ?? []),
            ("Its standard error:", errors.lines),
        ]
        return LabFailure(
            kind, nodes: [machine.number], message: message.escaped, question: remedy,
            picture: sections.filter { !$0.lines.isEmpty }.flatMap { heading, lines in
                [heading] + lines.map { "  " + Self.clipped($0, to: 400).escaped }
            })
    }

    static func clipped(_ text: String, to length: Int) -> String {
        let start: String = String(text.unicodeScalars.prefix(length))
        return start.utf8.count < text.utf8.count ? start + "…" : start
    }
}
