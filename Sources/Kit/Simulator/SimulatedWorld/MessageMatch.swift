import LabKit
import LabRPC
import Wire

/// Selects the messages that a rule applies to.
public struct MessageMatch: Sendable {
    /// The senders and the receivers that the test has named.
    var machines: [Set<Int>?] = []
    let isMet: @Sendable (Message) -> Bool

    func isMet(by message: Message) -> Bool { isMet(message) }

    /// Matches requests of one type.
    /// - Parameters:
    ///   - type: the request.
    ///   - senders: the machine numbers of the senders, or nil for all.
    ///   - receivers: the machine numbers of the receivers, or nil for all.
    ///   - condition: tests the decoded request. By default, every request matches.
    public static func requests<R: RPC>(
        _ type: R.Type, from senders: Set<Int>? = nil, to receivers: Set<Int>? = nil,
        where condition: @escaping @Sendable (R) -> Bool = { _ in true }
    ) -> MessageMatch {
        MessageMatch(machines: [senders, receivers]) { message in
            guard !message.isReply, message.isBetween(senders, receivers) else { return false }
            return message.request(type).map(condition) ?? false
        }
    }

    /// Matches requests of any type. Use it when the solution defines its own message types.
    /// - Parameters:
    ///   - senders: the machine numbers of the senders.
    ///   - receivers: the machine numbers of the receivers.
    public static func requests(from senders: Set<Int>, to receivers: Set<Int>) -> MessageMatch {
        MessageMatch(machines: [senders, receivers]) { !$0.isReply && $0.isBetween(senders, receivers) }
    }

    /// Matches replies to requests of any type.
    /// - Parameters:
    ///   - senders: the numbers of the machines that reply.
    ///   - receivers: the numbers of the machines that sent the requests.
    public static func replies(from senders: Set<Int>, to receivers: Set<Int>) -> MessageMatch {
        MessageMatch(machines: [senders, receivers]) { $0.isReply && $0.isBetween(senders, receivers) }
    }

    /// Matches replies to requests of one type.
    /// - Parameters:
    ///   - type: the request.
    ///   - senders: the numbers of the machines that reply, or nil for all.
    ///   - receivers: the numbers of the machines that sent the requests, or nil for all.
    ///   - condition: tests the decoded request and its reply. By default, every reply matches.
    public static func replies<R: RPC>(
        to type: R.Type, from senders: Set<Int>? = nil, to receivers: Set<Int>? = nil,
        where condition: @escaping @Sendable (R, R.Reply) -> Bool = { _, _ in true }
    ) -> MessageMatch {
        MessageMatch(machines: [senders, receivers]) { message in
            guard message.isReply, message.isBetween(senders, receivers), let request = message.request(type),
                let reply = message.reply(to: type)
            else { return false }
            return condition(request, reply)
        }
    }
}

extension Message {
    /// The decoded request, or for a reply the request that it answers. Nil if it has another type or is unreadable.
    package func request<R: RPC>(_ type: R.Type) -> R? {
        guard method == RPCMethod<R>.self else { return nil }
        return try? WireDecoder().decode(type, from: arguments)
    }

    /// The decoded reply. Nil if the message is a request, has another type or is unreadable.
    package func reply<R: RPC>(to type: R.Type) -> R.Reply? {
        guard method == RPCMethod<R>.self, let reply else { return nil }
        return try? WireDecoder().decode(R.Reply.self, from: reply)
    }

    fileprivate func isBetween(_ senders: Set<Int>?, _ receivers: Set<Int>?) -> Bool {
        (senders?.contains(sender) ?? true) && (receivers?.contains(receiver) ?? true)
    }
}
