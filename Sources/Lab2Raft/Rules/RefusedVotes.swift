import LabKit
import LabRPC
import SimulatedWorld
import Wire

/// Recognises a `votedFor` that names a candidate whose request the server has refused.
///
/// That is not a vote; at worst, it keeps the server from granting one. It is hidden from the other invariants until
/// the server grants the vote in a message. If the messages have none of the usual names, `votedFor` alone decides.
struct RefusedVotes {
    /// Whether this solution is known to name refused candidates. A `votedFor` then counts only once it is granted.
    private var namesRefused: Bool = false
    /// The messages that each server has sent in its current step.
    private var sent: [[LeavingMessage]]

    init(size: Int) { sent = Array(repeating: [], count: size) }

    mutating func server(_ server: Int, didSend message: LeavingMessage) { sent[server].append(message) }

    mutating func stepDidEnd(on server: Int) { sent[server].removeAll(keepingCapacity: true) }

    /// Hides a vote that was refused.
    /// - Parameter before: the server's previous state, as the invariants saw it.
    mutating func correct(_ state: inout RaftState, of server: Int, after before: RaftState) {
        guard let candidate = state.votedFor, candidate != server, before.term < state.term || before.votedFor == nil
        else { return }
        let answers: [Bool] = sent[server].compactMap(Self.mayGrant)
        guard namesRefused || !answers.isEmpty, !answers.contains(true) else { return }
        namesRefused = true
        state.votedFor = nil
    }

    /// Whether a message may grant a vote; nil if it is not known to be an answer to a candidate.
    private static func mayGrant(_ message: LeavingMessage) -> Bool? {
        // A longer message carries entries.
        guard message.contents.count < 500 else { return nil }
        let text = JSONText()
        text.append(wire: message.contents)
        let flags: [String] = text.bytes.split(whereSeparator: ",{}".utf8.contains)
            .map { String(decoding: $0, as: UTF8.self).lowercased() }
            .filter { $0.hasSuffix(":true") || $0.hasSuffix(":false") }
        // Replies to AppendEntries have fields such as `ok` too, so those count only in a type that is named for votes.
        let isAboutVotes: Bool = message.isReply && message.method.name.lowercased().includes("vote")
        let grants: [String] = flags.filter { flag in
            flag.includes("grant") && !flag.includes("not")
                || isAboutVotes && (flag.hasPrefix(#""ok""#) || flag.hasPrefix(#""success""#))
        }
        guard !grants.isEmpty else { return isAboutVotes ? true : nil }
        return grants.contains { $0.hasSuffix(":true") }
    }
}
