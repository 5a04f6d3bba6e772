import LabKit

/// What the entries of a log say of who takes part (Lab 7). Such an entry has no command, and its membership stands
/// here.
///
/// The last one counts, whether it is committed or not (section 6). So when a newer leader has another entry in its
/// place, the one before it counts again.
struct MembershipHistory: Codable, Sendable, Equatable {
    private var entries: [MembershipEntry] = []

    /// The one that counts; nil if the log has none, and the cluster is as it began.
    var last: MembershipEntry? { entries.last }
    /// The one that counted before.
    var previous: MembershipEntry? { entries.dropLast().last }

    /// Which membership counted when the log ended at `index`.
    func entry(at index: Int) -> MembershipEntry? { entries.last { $0.index <= index } }

    /// What so many entries after `index` say; nil if that is nothing.
    func entries(after index: Int, count: Int) -> [MembershipEntry]? {
        guard !entries.isEmpty else { return nil }
        let found = entries.filter { $0.index > index && $0.index <= index + count }
        return found.isEmpty ? nil : found
    }

    /// The log has new entries, and this is what they say. Some it may have had before.
    mutating func append(_ newEntries: [MembershipEntry]) {
        let last = last?.index ?? 0
        entries += newEntries.filter { $0.index > last }
    }

    /// The log has lost its entries after `index`.
    mutating func remove(after index: Int) {
        if let last, last.index > index { entries.removeAll { $0.index > index } }
    }

    /// A snapshot stands for all entries up to `index`, and the log now ends at `lastIndex`.
    mutating func compact(upTo index: Int, lastIndex: Int) {
        guard !entries.isEmpty else { return }
        let last = entry(at: index)
        entries.removeAll { $0.index <= index || $0.index > lastIndex }
        if let last { entries.insert(last, at: 0) }
    }

    /// The snapshot came from another server: this is who took part at its last entry.
    mutating func adopt(_ entry: MembershipEntry?, at index: Int) {
        entries.removeAll { $0.index <= index }
        if let entry { entries.insert(entry, at: 0) }
    }
}
