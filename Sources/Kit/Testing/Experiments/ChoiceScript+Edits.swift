import Simulation

extension Spare {
    /// The name of the choice list that disables the test's assertions. The shrinker omits other parts of a test only
    /// when the assertions are disabled.
    package static let expectations: String = "\(purpose) expectations"

    static func isOmission(_ name: String) -> Bool { name.hasPrefix(purpose + " ") }
}

// The changes that the shrinker tries.
extension ChoiceScript {
    package var omitsExpectations: Bool { self[Spare.expectations, 0] > 0 }

    /// A copy of this script that omits the same test actions, but resets all other choices to their defaults.
    var omissions: ChoiceScript {
        var script = ChoiceScript()
        for (name, list) in lists where Spare.isOmission(name) { script[name] = list }
        return script
    }

    mutating func clear(_ span: Range<Int>, of name: String) {
        let span = span.clamped(to: self[name].indices)
        self[name].replaceSubrange(span, with: repeatElement(0, count: span.count))
    }

    mutating func delete(_ span: Range<Int>, of name: String) {
        let span = span.clamped(to: self[name].indices)
        self[name].removeSubrange(span)
    }

    mutating func raise(_ indexes: some Collection<Int>, to number: UInt64, of name: String) {
        var list = self[name]
        list += repeatElement(0, count: max(0, (indexes.max() ?? 0) + 1 - list.count))
        for index in indexes { list[index] = max(list[index], number) }
        self[name] = list
    }

    /// Omits a random part of the actions of one kind.
    mutating func omitSome(of name: String, _ spare: Spare, using random: inout SeededGenerator) {
        guard spare.count > 1 else { return raise([0], to: 1 + random.next(below: spare.most), of: name) }
        // Cover twice as many occurrences, because the changed run may perform the action more often.
        let all = 0..<2 * spare.count
        let first = Int(random.next(below: UInt64(spare.count)))
        let second = Int(random.next(below: UInt64(all.count)))
        let indexes =
            switch random.next(below: spare.most > 1 ? 8 : 5) {
            case 0: all.filter { $0 != first }
            case 1: all.filter { _ in random.chance(0.5) }
            case 2: all.filter { _ in random.chance(0.85) }
            case 3: Array(min(first, second)...max(first, second))
            default: Array(all)
            }
        raise(indexes, to: spare.most, of: name)
    }
}
