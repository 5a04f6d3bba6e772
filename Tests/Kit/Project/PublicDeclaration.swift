import Foundation

/// A public member of a type, as its source declares it. It relies on the indentation of `swift format`.
struct PublicDeclaration {
    let owner: String
    private let comment: [String]
    /// The declaration without its body, on one line.
    private let head: String

    /// The members and cases of a file's public types and extensions.
    static func all(in source: String) -> [PublicDeclaration] {
        var found: [PublicDeclaration] = []
        var owner: String = ""
        var comment: [String] = []
        var lines: ArraySlice<String> = source.components(separatedBy: "\n")[...]
        while let line = lines.popFirst() {
            if line.hasPrefix("    ///") || line.hasPrefix("    @") {
                comment.append(line.trimmingCharacters(in: [" ", "/"]))
                continue
            }
            defer { comment = [] }
            if line.first?.isLetter == true {
                owner = line.prefixMatch(of: /(?:public (?:[a-z]+ )+|extension )(\w+)/).map { String($0.1) } ?? owner
            }
            if line == "}" { owner = "" }
            guard line.hasPrefix("    public ") || line.hasPrefix("    case ") else { continue }
            var head: String = line
            let hasBody: Bool = line.contains(" func ") || line.contains(" init(")
            while hasBody, !head.hasSuffix("{"), !line.hasSuffix("}"), let next = lines.popFirst() { head += next }
            if !comment.isEmpty {
                found.append(
                    PublicDeclaration(owner: owner, comment: comment.filter { !$0.hasPrefix("@") }, head: head))
            }
        }
        return found
    }

    /// The declaration without the modifiers and parameters that callers can ignore.
    var signature: String {
        var text: String = head.split(separator: " ").joined(separator: " ")
        let noise: [String] = [
            #"public |\w+\(set\) |mutating |func |@escaping |`"#, #" \{$|(?<!=) \{ .*\}$"#, #"(?<=\() | (?=\))"#,
            #", file: StaticString = #filePath, line: UInt = #line"#, #"(?<=\w)<[^(]*>(?=\()"#,
        ]
        for pattern in noise { text = text.replacingOccurrences(of: pattern, with: "", options: .regularExpression) }
        return head.contains("(set)") ? text.components(separatedBy: " = ")[0] : text
    }

    /// - Parameter name: such as `sleep(for:)`, or only the first word, such as `now` or `case`.
    func isNamed(_ name: String) -> Bool {
        let base: Substring = name.prefix { $0 != "(" }
        guard head.contains(base), signature.prefixMatch(of: /(?:static |var |let )*(\w+)/)?.1 == base else {
            return false
        }
        return name == base || signature.contains("\(base)(") && name == "\(base)(\(labels))"
    }

    /// The argument labels, such as `from:to:`.
    private var labels: String {
        var depth: Int = 0
        var parameters: String = ""
        for character in signature.drop(while: { $0 != "(" }) {
            if "([{".contains(character) { depth += 1 } else if depth == 1 { parameters.append(character) }
            if ")]}".contains(character) { depth -= 1 }
            if depth == 0 { break }
        }
        return parameters.matches(of: /(?:^|,)\s*(\w+)(?: \w+)?:/).map { "\($0.1):" }.joined()
    }

    /// The doc comment's first paragraph, followed by its `Returns`, `Throws` and Boolean parameter entries.
    var explanation: String {
        let pieces: [String] = comment.joined(separator: "\n").components(separatedBy: "\n- ")
        let notes: [String] = pieces.dropFirst().compactMap { item in
            guard let (_, name, text) = item.wholeMatch(of: /(?s)(?:Parameter )?(\w+): (.*)/)?.output else {
                return nil
            }
            if ["Returns", "Throws"].contains(name) { return "\(name) \(text)" }
            return head.contains("\(name): Bool") && name != "isUnreliable" ? "`\(name)`: \(text)" : nil
        }
        let summary: [String] = pieces[0].hasPrefix("- ") ? [] : [pieces[0].components(separatedBy: "\n\n")[0]]
        return (summary + notes).joined(separator: " ").replacing("\n", with: " ")
    }
}
