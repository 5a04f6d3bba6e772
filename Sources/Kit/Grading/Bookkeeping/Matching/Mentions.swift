/// Searches a file name for students' IDs, user names, email addresses and full names, matching whole words only.
struct Mentions {
    struct Mention {
        let student: Int
        /// The matching words, normalised by `words` and joined by spaces.
        let text: String
    }

    /// The maximum number of words in an ID or a name.
    private static let longest: Int = 10
    private var ids: [String: [Int]] = [:]
    /// Keyed by the name's letters only, because file names often omit the spaces.
    private var names: [String: [Int]] = [:]
    /// The addresses without their domains. They are often given names, so they count only if nothing else fits.
    private var mailboxes: [String: [Int]] = [:]

    init(_ roster: Roster) {
        for (index, student) in roster.students.enumerated() {
            for (kind, text) in student.values where Roster.Kind.ids.contains(kind) {
                let key = Self.words(Roster.normalized(text)).joined(separator: " ")
                if kind == .mailbox {
                    mailboxes[key, default: []].append(index)
                } else {
                    ids[key, default: []].append(index)
                }
            }
            let others: [String] = student.otherNames.filter { roster.find($0, as: [.name]) == [index] }
            for spellings in ([student.name] + others).map({ PersonName($0).spellings }) where spellings.count > 1 {
                for name in spellings { names[name, default: []].append(index) }
            }
        }
    }

    /// The runs of letters and digits, without accents, case or leading zeros.
    static func words(_ text: String) -> [String] {
        text.split { !$0.isLetter && !$0.isNumber }.map { Roster.normalized($0.letters) }
    }

    func all(in name: String) -> [Mention] {
        let words = Self.words(name)
        var found: [Mention] = []
        var weaker: [Mention] = []
        for start in words.indices {
            var text = ""
            var letters = ""
            for word in words[start...].prefix(Self.longest) {
                text += text.isEmpty ? word : " " + word
                letters += word
                for student in (ids[text] ?? []) + (names[letters] ?? []) {
                    found.append(Mention(student: student, text: text))
                }
                for student in mailboxes[text] ?? [] { weaker.append(Mention(student: student, text: text)) }
            }
        }
        return found.isEmpty && !name.contains("@") ? weaker : found
    }
}
