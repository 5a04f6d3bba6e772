/// A student's name, for comparison with the form in which a course system writes it in a file name.
struct PersonName {
    private let words: [Substring]

    init(_ name: String) {
        words = name.split { $0.isWhitespace || $0 == "," }
    }

    /// The letters of the name, with the family name first or last.
    var spellings: [String] { Self.rotations(of: words.map(\.letters)).map { $0.joined() } }

    /// Whether a label could mean this person. It may add or lack a middle name, shorten the given name, or lack the
    /// letters outside ASCII. This only confirms a match by number; it never finds a student.
    func agrees(with label: String) -> Bool {
        let label = label.letters
        if words.isEmpty || label.isEmpty { return true }
        return [words.map(\.letters), words.map { $0.filter(\.isASCII).letters }].contains { words in
            let rotations = Self.rotations(of: words.filter { !$0.isEmpty })
            if rotations.contains(where: { $0.joined().hasPrefix(label) && label.count > $0[0].count }) { return true }
            var rest = label
            let found = words.sorted { $0.count > $1.count }.count { word in
                guard word.count > 1 || word.first?.isASCII == false, let range = rest.firstRange(of: word)
                else { return false }
                rest.replaceSubrange(range, with: " ")
                return true
            }
            return found >= min(2, words.count)
        }
    }

    private static func rotations(of words: [String]) -> [[String]] {
        words.indices.prefix(10).map { Array(words[$0...] + words[..<$0]) }
    }
}
