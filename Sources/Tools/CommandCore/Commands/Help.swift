/// What `labs help` prints.
enum Help {
    private static let width: Int = 80

    /// - Parameter topic: a command, `variables` or `completion`. Nil for the overview.
    static func text(on topic: String?) throws -> String {
        switch topic {
        case nil, "help", "--help": overview
        case "variables": table(Variable.all.map { ($0.example, $0.help) }, column: 26).joined(separator: "\n")
        case "completion": "usage: labs completion bash|zsh\n\n" + wrapped(Completion.help).joined(separator: "\n")
        case let name?: text(of: try Command.named(name))
        }
    }

    private static var overview: String {
        func list(_ commands: [Command]) -> [String] { table(commands.map { ($0.name, $0.summary) }, column: 12) }
        let lines: [[String]] = [
            ["usage: labs COMMAND [OPTION...], or labs help COMMAND|variables|completion"],
            list(Command.forStudents),
            ["For instructors:"], list(Command.forInstructors),
        ]
        return lines.joined().joined(separator: "\n")
    }

    private static func text(of command: Command) -> String {
        let usage = command.forms.enumerated().map { index, form in
            "\(index == 0 ? "usage:" : "      ") labs \(command.name) \(form)\(form.isEmpty ? "" : " ")[OPTION...]"
        }
        let options = (command.options + Command.common).map { ($0.form, $0.help) }
        var paragraphs: [[String]] = [usage]
        paragraphs += command.details.split(separator: "\n").map { wrapped(String($0)) }
        paragraphs.append(["Options:"] + table(options, column: 24))
        if let statuses = command.statuses { paragraphs.append(wrapped("Exit status: \(statuses)")) }
        return paragraphs.map { $0.joined(separator: "\n") }.joined(separator: "\n\n")
    }

    /// Two columns. A name that is too long for the first gets a line of its own.
    private static func table(_ rows: [(name: String, text: String)], column: Int) -> [String] {
        rows.flatMap { name, text -> [String] in
            var lines = wrapped(text, indent: column)
            guard name.count + 4 <= column else { return ["  " + name] + lines }
            lines[0] = "  " + name + lines[0].dropFirst(name.count + 2)
            return lines
        }
    }

    private static func wrapped(_ text: String, indent: Int = 0) -> [String] {
        TextLayout.wrap(text.split(separator: " "), to: width - indent).map { "".leftAligned(in: indent) + $0 }
    }
}
