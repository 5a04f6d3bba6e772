import KitSupport

/// Sorts the failures of a solution of MIT's labs by what they mean to someone who has passed MIT's tester.
struct GoSummary {
    private enum Group: String, CaseIterable {
        case unsafe = "Unsafe behaviour"
        case stalls = "Stalls and crashes"
        case misuse = "Misuse and nondeterminism"
        case slipsOfMIT = "Over MIT's limits"
        case beyondMIT = "Demands that MIT does not make"
    }

    let entries: [Gradebook.Entry]
    /// The tests that were asked for.
    let asked: [String]

    var lines: [String] {
        let leftOut: [String] =
            asked.contains { test in GoSolution.leavesOut(test: test) && !entries.contains { $0.test == test } }
            ? ["Left out: the tests of a cluster of one, which MIT never runs."] : []
        let unchecked: [String] =
            entries.contains { $0.part == "Lab3A" }
            ? [GoSolution.uncheckedSizes] : []
        guard entries.contains(where: { $0.worst != nil }) else { return unchecked + leftOut }
        return Group.allCases.compactMap(line) + unchecked + leftOut
    }

    private func line(of group: Group) -> String? {
        let failures: [[String]] = entries.map { entry in
            entry.failures.map(\.citation).filter { !$0.isNotJudged && Self.group(of: $0, in: entry) == group }
                .map(\.kind)
        }
        let kinds: [String] = failures.flatMap(\.self).uniqued()
        guard !kinds.isEmpty else { return group == .unsafe ? "\(group.rawValue): none found." : nil }
        let tests: String = counted(failures.count { !$0.isEmpty }, "test")
        return "\(group.rawValue), in \(tests): \(kinds.joined(separator: ", "))."
    }

    private static func group(of citation: Citation, in entry: Gradebook.Entry) -> Group {
        if citation.severity == .safety { return .unsafe }
        if ["misuse", "nondeterminism"].contains(citation.kind) { return .misuse }
        return !citation.severity.isSlip ? .stalls : entry.isMITs ? .slipsOfMIT : .beyondMIT
    }
}
