import LabKit

/// The membership entries of a log (Lab 7). Such an entry has an empty command in the log, and its membership is here.
///
/// A server uses the last membership in its log, whether or not it is committed (section 6). If a new leader overwrites
/// that entry, the server falls back to the previous membership.
struct MembershipHistory: Codable, Sendable, Equatable {
    private var entries: [MembershipEntry] = []

    /// The current membership, or nil if the log has none and the initial membership applies.
    var last: MembershipEntry? { entries.last }
    /// The membership before the current one.
    var previous: MembershipEntry? { entries.dropLast().last }

    /// The membership that was in effect when the log ended at `index`.
    func entry(at index: Int) -> MembershipEntry? { entries.last { $0.index <= index } }

    /// The memberships among the `count` entries after `index`, or nil if there are none.
    func entries(after index: Int, count: Int) -> [MembershipEntry]? {
        guard !entries.isEmpty else { return nil }
        let found = entries.filter { $0.index > index && $0.index <= index + count }
        return found.isEmpty ? nil : found
    }

    /// Adds the memberships of newly appended entries, and skips those that it already has.
    mutating func append(_ newEntries: [MembershipEntry]) {
        let last = last?.index ?? 0
        entries += newEntries.filter { $0.index > last }
    }

    /// Removes the memberships after `index`, because the log was truncated there.
    mutating func remove(after index: Int) {
        if let last, last.index > index { entries.removeAll { $0.index > index } }
    }

    /// Keeps only the last membership that a snapshot up to `index` covers, and the later ones up to `lastIndex`.
    mutating func compact(upTo index: Int, lastIndex: Int) {
        guard !entries.isEmpty else { return }
        let last = entry(at: index)
        entries.removeAll { $0.index <= index || $0.index > lastIndex }
        if let last { entries.insert(last, at: 0) }
    }

    /// Adopts the membership of a snapshot from the leader. `index` is the snapshot's last index.
    mutating func adopt(_ entry: MembershipEntry?, at index: Int) {
        entries.removeAll { $0.index <= index }
        if let entry { entries.insert(entry, at: 0) }
    }
}
