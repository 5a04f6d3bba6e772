import LabKit
import Wire

/// Recognises a `votedFor` that names a candidate whose request the server has refused.
///
/// That is not a vote; at worst, it keeps the server from granting one. It is hidden from the other invariants until
/// the server grants the vote in a message. If no field of its messages is named for a grant, `votedFor` alone decides.
struct RefusedVotes {
    /// Whether this solution is known to name refused candidates. A `votedFor` then counts only once a reply grants it.
    private var namesRefused: Bool = false
    /// The contents of the messages that each server has sent since it was last inspected.
    private var sent: [[[UInt8]]]

    init(size: Int) {
        sent = Array(repeating: [], count: size)
    }

    mutating func server(_ server: Int, didSend contents: [UInt8]) { sent[server].append(contents) }

    mutating func stepDidEnd(on server: Int) { sent[server].removeAll(keepingCapacity: true) }

    /// Hides a vote that was refused.
    /// - Parameter before: the server's previous state, as the invariants saw it.
    mutating func correct(_ state: inout RaftState, of server: Int, after before: RaftState) {
        guard let candidate = state.votedFor, candidate != server, before.term < state.term || before.votedFor == nil
        else { return }
        let answers: [Bool] = sent[server].compactMap(Self.grant)
        guard namesRefused || !answers.isEmpty, !answers.contains(true) else { return }
        namesRefused = true
        state.votedFor = nil
    }

    /// The value of a message's field such as `voteGranted`; nil if it has none.
    private static func grant(in contents: [UInt8]) -> Bool? {
        // A longer message carries entries.
        guard contents.count < 500 else { return nil }
        let text = JSONText()
        text.append(wire: contents)
        let fields: [Substring] = String(decoding: text.bytes, as: UTF8.self).lowercased().split { ",{}".contains($0) }
        return fields.lazy.compactMap { field in
            let value: Bool? = field.hasSuffix(":true") ? true : field.hasSuffix(":false") ? false : nil
            return field.contains("grant") && !field.contains("not") ? value : nil
        }.first
    }
}
