/// What became of one submission in one attempt. It is written last, so it vouches for the pages.
struct CheckoffRecord: Codable {
    var version: Int = 1
    /// The digest of the submission.
    let submission: String
    /// The settings that can turn a submission without exercises into one with them. Nil to try again anyway.
    let settings: String?
    /// The original line of each exercise, as `Mistake.place` names it.
    let lines: [String]
    /// The digests of its pages, which tell whether a page that is made again is the lost one.
    let pages: [String]?
    /// Why it has fewer than two exercises.
    let lack: String?
    /// Why its pages cannot be used as they are. It is never stored.
    var problem: String?

    var isReady: Bool { !lines.isEmpty && problem == nil }

    var summary: String {
        if let problem { return "\(problem) For new pages, raise --attempt." }
        guard let lack else { return "an exercise and a spare" }
        return "\(lines.isEmpty ? "no exercise" : "no spare"), because \(lack)"
    }
}
