import KitSupport

/// A name in Figure 2 or 13. A rule throws the one that it needs and cannot find.
enum PaperName: String, CaseIterable, Error {
    case requestVote = "RequestVote"
    case appendEntries = "AppendEntries"
    case installSnapshot = "InstallSnapshot"
    case term, lastLogIndex, lastLogTerm, voteGranted
    case prevLogIndex, prevLogTerm, entries, leaderCommit, success
    case lastIncludedIndex, lastIncludedTerm, done
    case nextIndex, matchIndex

    static let requests: [PaperName] = [.requestVote, .appendEntries, .installSnapshot]

    /// A test of elections does not miss these.
    static let ofReplication: [PaperName] = [
        .prevLogIndex, .prevLogTerm, .entries, .leaderCommit, .nextIndex, .matchIndex,
    ]

    private static let bySpelling: [String: [PaperName]] = allCases.reduce(into: [:]) { names, name in
        for spelling in name.spellings { names[spelling.looseSpelling, default: []].append(name) }
    }

    /// What a solution's name can mean, ignoring case and underscores.
    static func named(_ name: String) -> [PaperName] { bySpelling[name.looseSpelling] ?? [] }

    /// All that a solution may call it. Sources/Docs/debugging.md has the same list.
    var spellings: [String] {
        fullSpellings + fullSpellings.filter { $0.hasSuffix("Index") }.map { $0.replacing("Index", with: "Idx") }
    }

    private var fullSpellings: [String] {
        switch self {
        case .requestVote: [rawValue, "RequestVoteArgs", "VoteRequest"]
        case .appendEntries: [rawValue, "AppendEntriesArgs", "AppendRequest"]
        case .installSnapshot: [rawValue, "InstallSnapshotArgs", "SnapshotRequest"]
        case .lastLogIndex: [rawValue, "lastIndex"]
        case .lastLogTerm: [rawValue, "lastTerm"]
        case .voteGranted: [rawValue, "granted", "ok"]
        case .success: [rawValue, "ok"]
        case .prevLogIndex: [rawValue, "prevIndex"]
        case .prevLogTerm: [rawValue, "prevTerm"]
        case .leaderCommit: [rawValue, "commitIndex", "commit"]
        case .lastIncludedIndex: [rawValue, "lastIndex", "index"]
        case .lastIncludedTerm: [rawValue, "lastTerm", "indexTerm"]
        case .nextIndex: [rawValue, "next"]
        case .matchIndex: [rawValue, "match"]
        case .term, .entries, .done: [rawValue]
        }
    }
}
