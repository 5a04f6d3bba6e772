import KitSupport

/// Sorts the failures of a solution of MIT's labs by what they mean to someone who has passed MIT's tester.
struct MITSummary {
    private enum Group: String, CaseIterable {
        case unsafe = "Unsafe behaviour"
        case stalls = "Stalls and crashes"
        case misuse = "Misuse and nondeterminism"
        case slipsOfMIT = "Over MIT's limits"
        case beyondMIT = "Demands that MIT does not make"
    }

    let entries: [Gradebook.Entry]

    var lines: [String] { entries.contains { $0.worst != nil } ? Group.allCases.compactMap(line) : [] }

    private func line(of group: Group) -> String? {
        let failures: [[String]] = entries.map { entry in
            (entry.failures.map(\.citation) + entry.laterFailures)
                .filter { !$0.isNotJudged && Self.group(of: $0, in: entry) == group }.map(\.kind)
        }
        let kinds: [String] = failures.flatMap(\.self).uniqued()
        guard !kinds.isEmpty else { return group == .unsafe ? "\(group.rawValue): none found." : nil }
        let tests: String = counted(failures.count { !$0.isEmpty }, "test")
        return "\(group.rawValue), in \(tests): \(kinds.joined(separator: ", "))."
    }

    private static func group(of citation: Citation, in entry: Gradebook.Entry) -> Group {
        if citation.severity == .safety { return .unsafe }
        if ["misuse", "nondeterminism"].contains(citation.kind) { return .misuse }
        if MITsLab4.lacks(requirement: citation.requirement, isTestOfMIT: entry.isMITs) { return .beyondMIT }
        return !citation.severity.isSlip ? .stalls : entry.isMITs ? .slipsOfMIT : .beyondMIT
    }
}
