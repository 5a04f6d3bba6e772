import GradePolicy

/// The words after the command's name.
package struct Arguments {
    /// The words that have not been taken yet.
    package private(set) var words: [String]

    package init(_ words: some Sequence<String>) {
        self.words = Array(words)
    }

    /// Takes the next word.
    package mutating func next() -> String? {
        words.isEmpty ? nil : words.removeFirst()
    }

    /// Takes `--name VALUE`, from any position.
    /// - Throws: if the value is missing.
    package mutating func option(_ name: String) throws -> String? {
        guard let index = words.firstIndex(of: name) else { return nil }
        guard index + 1 < words.count else { throw CommandError("\(name) needs a value.", status: 2) }
        let value = words[index + 1]
        words.removeSubrange(index...(index + 1))
        return value
    }

    /// Takes `--name VALUE`, where the value is a case of an enum.
    /// - Throws: if the value matches no case.
    package mutating func choice<Choice: RawRepresentable<String> & CaseIterable>(
        _ name: String
    ) throws -> Choice? {
        guard let text = try option(name) else { return nil }
        if let choice = Choice(rawValue: text) { return choice }
        let choices = Choice.allCases.map(\.rawValue).joined(separator: " or ")
        throw CommandError("\(name) \(text) is not known; write \(choices).", status: 2)
    }

    /// Takes `--profile NAME`. A version, as in `standard 7`, can be a word of its own.
    package mutating func profile() throws -> Profile? {
        let name: String = "--profile"
        if let index = words.firstIndex(of: name), index + 2 < words.count, Int(words[index + 2]) != nil {
            let version = words.remove(at: index + 2)
            words[index + 1] += " " + version
        }
        guard let text = try option(name) else { return nil }
        do { return try Profile(named: text) } catch {
            throw CommandError("\(name) \(text.debugDescription) \(error)", status: 2)
        }
    }

    /// Takes `--name N`.
    /// - Throws: if it is not a number within the bounds.
    package mutating func number(_ name: String, in bounds: ClosedRange<Int>) throws -> Int? {
        guard let text = try option(name) else { return nil }
        guard let number = Int(text), bounds.contains(number) else {
            throw CommandError(
                "\(name) \(text) is not understood; write a number from \(bounds.lowerBound) to \(bounds.upperBound).",
                status: 2)
        }
        return number
    }

    /// Takes `--name`, from any position.
    /// - Returns: whether it was there.
    package mutating func flag(_ name: String) -> Bool {
        guard let index = words.firstIndex(of: name) else { return false }
        words.remove(at: index)
        return true
    }

    /// Takes the remaining words. Call it after taking all options.
    /// - Throws: if a word looks like an option.
    package mutating func rest() throws -> [String] {
        if let word = words.first(where: { $0.hasPrefix("--") }) {
            throw CommandError("'\(word)' is not expected here. Add --help to see the usage.", status: 2)
        }
        defer { words = [] }
        return words
    }

    /// Checks that all words have been taken.
    /// - Throws: if a word is left.
    package func finish() throws {
        if let word = words.first {
            throw CommandError("'\(word)' is not expected here. Add --help to see the usage.", status: 2)
        }
    }
}
