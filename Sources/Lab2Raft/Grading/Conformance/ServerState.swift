import Harness

/// What `inspect()` and `logTerm(at:)` showed after a step.
final class ServerState {
    let reported: RaftState
    /// The terms from index 1 on. Those before the snapshot's last entry mean nothing.
    let log: [Int]

    init(_ reported: RaftState, log: [Int]) {
        self.reported = reported
        self.log = log
    }

    var role: Role { reported.role }
    var term: Int { reported.term }
    var votedFor: Int? { reported.votedFor }
    var lastIndex: Int { log.count }
    var lastTerm: Int { reported.lastTerm }
    var commitIndex: Int { reported.commitIndex }
    var snapshotIndex: Int { reported.snapshotIndex }
    /// A faulty server can report any commit index, so this must not overflow.
    var firstUncommitted: Int { min(commitIndex, .max - 1) + 1 }

    /// The term of the snapshot's last entry, even if it is 0.
    var snapshotTerm: Int? { snapshotIndex > 0 && snapshotIndex <= log.count ? log[snapshotIndex - 1] : nil }

    func leads(_ term: Int) -> Bool { self.term == term && role == .leader }

    /// Nil if the log has no such entry, or no longer knows its term.
    func term(at index: Int) -> Int? {
        index < 1 || index < snapshotIndex || index > log.count || log[index - 1] == 0 ? nil : log[index - 1]
    }

    /// Whether the log has this entry; nil if the snapshot hides it.
    func holds(_ index: Int, term: Int) -> Bool? {
        if index > lastIndex { return false }
        return index == 0 && snapshotIndex == 0 ? true : self.term(at: index).map { $0 == term }
    }

    /// The first of its entries that another log does not hold.
    func firstIndex(notIn other: ServerState) -> Int? {
        guard other !== self else { return nil }
        // An unoptimised `for` loop would be several times slower.
        var index: Int = 0
        while index < log.count {
            index += 1
            if index <= other.log.count, log[index - 1] == other.log[index - 1] { continue }
            if let term = term(at: index), other.holds(index, term: term) == false { return index }
        }
        return nil
    }

    /// The first of Figure 2's persistent variables that differs.
    func persistentDifference(from other: ServerState) -> String? {
        if term != other.term { return "currentTerm" }
        if votedFor != other.votedFor { return "votedFor" }
        return lastIndex != other.lastIndex || firstIndex(notIn: other) != nil ? "log" : nil
    }

    // MARK: - Words

    /// A clause about one index of the log.
    func words(at index: Int) -> String {
        term(at: index).map { "its entry \(index) has term \($0)" }
            ?? (index == 0 ? "every log matches at index 0" : "its log ends at index \(lastIndex)")
    }

    func words(names: [String]) -> String {
        let vote: String = votedFor.map { names.indices.contains($0) ? names[$0] : "\($0)" } ?? "none"
        return "\(role.rawValue), term \(term), votedFor \(vote), commitIndex \(commitIndex), \(wordsForLog)"
    }

    var wordsForLog: String {
        let start: Int = min(max(0, snapshotIndex), log.count)
        let snapshot: String =
            snapshotIndex == 0
            ? "" : "snapshot up to \(snapshotIndex)\(term(at: snapshotIndex).map { " (term \($0))" } ?? ""), "
        guard snapshotIndex <= lastIndex else { return snapshot + "but a log that ends at index \(lastIndex)" }
        return snapshot + Self.words(Array(log[start...]), after: start)
    }

    /// For example `entries 1-4 (term 1), 5 (term 3)`.
    static func words(_ terms: [Int], after previous: Int) -> String {
        guard !terms.isEmpty else { return "no entries" }
        let starts: [Int] = terms.indices.filter { $0 == 0 || terms[$0] != terms[$0 - 1] }
        let runs: [String] = zip(starts, starts.dropFirst() + [terms.count]).map { start, end in
            "\(previous + start + 1)\(end > start + 1 ? "-\(previous + end)" : "") (term \(terms[start]))"
        }
        return (terms.count == 1 ? "entry " : runs.count > 4 ? "entries …, " : "entries ")
            + runs.suffix(4).joined(separator: ", ")
    }
}
