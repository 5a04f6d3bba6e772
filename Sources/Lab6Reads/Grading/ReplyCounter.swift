import Harness
import LabKit
import LabRPC

/// Counts the replies that are not empty. A server that answers with a message of its own, as etcd does, must still
/// return an empty reply to each call, which a real network would not send.
final class ReplyCounter: MessageWatcher {
    private struct Nothing: Encodable {}

    private let emptyReply: [UInt8]? = try? WireEncoder().encode(Nothing())
    private(set) var count: Int = 0

    func messageDidLeave(_ message: Message) {
        if let reply = message.reply, reply != emptyReply { count += 1 }
    }

    func messageDidArrive(_ message: Message) {}
}
