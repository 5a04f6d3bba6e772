/// Splits names of the form ASSIGNMENT_USER, in which both halves may contain the separator. Trying each suffix would
/// give the work of `j_smith` to `smith`, so the ASSIGNMENT prefix is inferred from all names in the download.
struct PrefixedNames {
    private let separator: Character
    /// For each candidate prefix, the suffixes that name a user or team on the roster.
    private var known: [Substring: Set<Substring>] = [:]

    /// - Parameter isOnRoster: whether a suffix is the name of a user or a team.
    init(_ names: [String], separator: Character, isOnRoster: (String) -> Bool) {
        self.separator = separator
        for name in Set(names) {
            for (prefix, suffix) in splits(of: name) where isOnRoster(String(suffix)) {
                known[prefix, default: []].insert(suffix)
            }
        }
    }

    /// From the shortest prefix to the longest.
    func splits(of name: String) -> [(prefix: Substring, suffix: Substring)] {
        name.indices.filter { name[$0] == separator }.map { (name[..<$0], name[name.index(after: $0)...]) }
    }

    /// Extracts the user name: the text after the shortest prefix that precedes a known user anywhere in the download.
    /// - Parameter title: what the assignment is probably called.
    /// - Returns: nil if no prefix is followed by a known user. The user is uncertain if nothing else confirms the
    ///   prefix.
    func user(in name: String, title: String) -> (user: String, isCertain: Bool)? {
        let splits = splits(of: name)
        guard let index = splits.firstIndex(where: { known[$0.prefix] != nil }) else { return nil }
        let (prefix, suffix) = splits[index]
        return (String(suffix), index == 0 || known[prefix, default: []].count > 1 || prefix.letters == title.letters)
    }
}
