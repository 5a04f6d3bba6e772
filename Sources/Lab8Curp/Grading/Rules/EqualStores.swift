import Harness
import LabKit

/// Checks that servers that have executed the same log have the same values (State Machine Safety, Raft paper section
/// 5.4.3). This includes leaders, which return results before a commit.
struct EqualStores {
    /// For each log index, the first server that was observed at that index, and its key/value pairs.
    private var first: [Int: (server: Int, values: [String: String])] = [:]
    private var lastIndex = 0

    /// Compares a server with the first one that reached the same index.
    mutating func check(_ values: [String: String], of server: Int, at index: Int) throws(LabFailure) {
        guard let other = first[index] else {
            first[index] = (server, values)
            // Keep only recent indexes. A server that is further behind is compared when it catches up.
            if index > lastIndex {
                lastIndex = index
                first[index - 500] = nil
            }
            return
        }
        guard other.values != values else { return }
        // An empty value reads like a missing one.
        let keys = Set(other.values.keys).union(values.keys).sorted()
        guard let key = keys.first(where: { other.values[$0] ?? "" != values[$0] ?? "" }) else { return }
        let value = { (values: [String: String]) in values[key].map { oneLine(bytes: Array($0.utf8)) } ?? "no value" }
        let fact =
            other.server == server
            ? """
            S\(server) executed the log up to index \(index) again, and now '\(key)' has \(value(values)). The first \
            time it had \(value(other.values)).
            """
            : """
            S\(other.server) and S\(server) have both executed the log up to index \(index), and '\(key)' has \
            \(value(other.values)) at S\(other.server) and \(value(values)) at S\(server).
            """
        throw LabFailure(
            .storesDiffer, nodes: Set([other.server, server]).sorted(), index: index, section: "3.2.1", message: fact,
            question: """
                Does the leader compute early results without changing the store? Is each command executed only once? \
                Does a snapshot contain exactly the entries up to its index?
                """)
    }
}
