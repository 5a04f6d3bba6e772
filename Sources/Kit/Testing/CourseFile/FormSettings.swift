import Foundation
import KitSupport

/// Collects what a course file says about forms, which is checked once the whole file has been read.
struct FormSettings {
    /// The names in the setting `forms`, and its line.
    var listed: (names: [String], line: Int)?
    /// The sections such as `[form rust]`, with their lines.
    private var custom: [(form: Form.Custom, line: Int)] = []

    /// A mistake on a line of the file.
    struct Mistake: Error {
        let line: Int
        let text: String
    }

    /// Begins a section.
    mutating func begin(_ name: String, on line: Int) throws(Mistake) {
        guard name.wholeMatch(of: /[a-z][a-z0-9+-]{0,30}/) != nil else {
            throw Mistake(line: line, text: "a form's name has letters, digits, '+' and '-', as in [form rust].")
        }
        guard !(Form.builtIn.map(\.name) + custom.map(\.form.name)).contains(name) else {
            throw Mistake(line: line, text: "there is a form '\(name)' already. Give this one another name.")
        }
        custom.append((Form.Custom(name: name), line))
    }

    /// Sets something in the latest section.
    /// - Parameter text: all that follows `=`. The shell finds the comment of a command itself.
    mutating func set(_ setting: String, to text: String, on line: Int) throws(Mistake) {
        let last: Int = custom.count - 1
        let items: [String] = CourseValue(text, isProse: true).items
        switch setting {
        case "build": custom[last].form.build = text
        case "run":
            guard !text.contains(/^(exec\s|\w+=)/) else {
                throw Mistake(
                    line: line, text: "'run' must begin with a program. For a variable, write: run = env NAME=1 ./raft")
            }
            guard !text.prefix(while: { $0 != "#" }).contains(where: "<>|;&".contains) else {
                throw Mistake(
                    line: line,
                    text: "'run' must be one program with its arguments, so remove the <, >, |, ; or &. Other commands "
                        + "belong in 'build'.")
            }
            custom[last].form.run = text
        case "files":
            guard let first = items.first, !first.contains(where: "*?[".contains),
                !items.contains(where: { $0.contains { $0 == "/" || $0.isWhitespace } })
            else {
                throw Mistake(
                    line: line,
                    text: "'files' needs names without folders, between commas. The first is a file that every "
                        + "submission has, as in: files = Cargo.toml, Cargo.lock, *.rs")
            }
            custom[last].form.files = items
        default:
            guard items.allSatisfy({ $0.hasPrefix("/") && $0.count > 1 }) else {
                throw Mistake(line: line, text: "'tools' needs absolute paths of folders, as in: tools = /opt/rust")
            }
            custom[last].form.tools = items
        }
    }

    /// - Parameter labs: the course's labs; nil for all.
    /// - Returns: nil if the file does not choose forms.
    func forms(teaching labs: [String]?) throws(Mistake) -> [Form]? {
        for (form, line) in custom {
            guard listed?.names.contains(form.name) == true else {
                throw Mistake(line: line, text: "the setting 'forms' lacks '\(form.name)'. Add it there.")
            }
            guard form.files.isEmpty || form.run == nil else { continue }
            throw Mistake(
                line: line, text: "[form \(form.name)] needs the setting '\(form.files.isEmpty ? "files" : "run")'.")
        }
        guard let (names, line) = listed else { return nil }
        let known: [Form] = custom.map { .custom($0.form) } + Form.builtIn + Form.yearsOfMIT.map { .mitGo(year: $0) }
        var forms: [Form] = []
        for name in names {
            guard let form = known.first(where: { $0.name == name }) else {
                let advice: String =
                    name.hasPrefix("mit-go")
                    ? "Write mit-go, or add a year from \(Form.yearsOfMIT.lowerBound) to "
                        + "\(Form.yearsOfMIT.upperBound), as in mit-go-2021."
                    : "Write swift, python, go or mit-go, or describe it below a line [form \(name.prefix(60))]."
                throw Mistake(line: line, text: "'\(name.prefix(60))' is not a form. \(advice)")
            }
            if let other = forms.first(where: { $0 != form && $0.folder == form.folder }) {
                throw Mistake(
                    line: line, text: "a course follows one of MIT's testers. Keep either \(other.name) or \(name).")
            }
            if !forms.contains(form) { forms.append(form) }
        }
        guard !forms.isEmpty else { throw Mistake(line: line, text: "'forms' names no form. Add one, such as swift.") }
        guard forms.contains(.swift) || labs?.allSatisfy({ lab in forms.contains { $0.canSolve(lab) } }) == true else {
            let solvable: String = (forms.first(where: \.isMITsGo) ?? forms[0]).labsInWords
            throw Mistake(
                line: line, text: "a program can solve only \(solvable). Add swift, or list only those in 'labs'.")
        }
        return forms
    }
}
