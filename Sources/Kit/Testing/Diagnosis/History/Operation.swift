import Foundation
import RunRecord
import SimulatedWorld

/// A client's operation, with the requests that its clerk sent.
final class Operation {
    let machine: Int
    let client, verb: String
    let key, value: String?
    let start: VirtualTime
    /// Nil if it had not returned at the failure.
    let end: VirtualTime?
    let output: RecordValue
    let exchanges: [Exchange]
    private let version: Int?

    init(_ call: RecordedService.Operation, client: String, exchanges: [Exchange], horizon: VirtualTime) {
        let fields: RecordValue = .fields(call.fields.map { ("\($0.name)", $0.value) })
        machine = call.machine
        verb = fields["op"]?.text ?? ""
        key = fields["key"]?.text
        value = fields["value"]?.text
        version = fields["version"]?.number
        start = call.start
        end = call.end.flatMap { $0 <= horizon ? $0 : nil }
        output = call.output
        self.client = client
        self.exchanges = exchanges
    }

    var isRead: Bool { verb == "get" || verb.hasPrefix("query") }

    /// For example `C1's put("x", "1")`.
    var words: String { "\(client)'s \(call)" }

    var call: String {
        var arguments: [String] = [key, value].compactMap { $0.map { RecordValue.text($0.clipped(to: 40)).literal() } }
        if let version { arguments.append("version \(version)") }
        return verb + (arguments.isEmpty ? "" : "(\(arguments.joined(separator: ", ")))")
    }

    /// The requests that carry the operation, unlike those that only look up a configuration.
    private(set) lazy var attempts: [Exchange] = {
        exchanges.filter { exchange in
            guard let server = exchange.server else { return false }
            return key == nil || server.group.number != nil || server.statuses.first?.status.configuration == nil
        }
    }()

    /// The entries that hold it, each once.
    private(set) lazy var entries: [Entry] = {
        var seen: Set<ObjectIdentifier> = []
        return attempts.compactMap(\.entry).filter { seen.insert(ObjectIdentifier($0)).inserted }.sorted {
            $0.time < $1.time
        }
    }()

    /// The exchange whose reply made the clerk return.
    var answer: Exchange? { end == nil ? nil : attempts.last { $0.completion == end } }

    /// Whether another write was sent under the same ID by another client, or with the same number by this one.
    func confusion(among operations: [Operation]) -> Clue? {
        guard !isRead, let id = clientID else { return nil }
        let others: [Operation] = operations.filter { $0 !== self && !$0.isRead && $0.start <= end ?? $0.start }.suffix(
            1000
        )
        .filter { $0.clientID == id }
        if let other = others.first(where: { $0.machine != machine }) {
            return Clue(
                "\(client) and \(other.client) both send the ID \(id.withShortIDs).",
                "Does each clerk draw its own ID from all 64 bits of `node.random`?")
        }
        guard let number, let other = others.last(where: { $0.start < start && $0.number?.text == number.text }) else {
            return nil
        }
        return Clue(
            "\(words) has the same ID and the same `\(number.name)`, \(number.text), as its earlier \(other.call).",
            "Does the clerk use a new number for every kind of write? Does a clerk that restarts get a new ID?")
    }

    private var number: (name: String, text: String)? {
        attempts.first?.request.scalars.first { name, _ in
            ["seq", "serial", "requestid"].contains(where: name.lowercased().contains)
        }
    }

    /// The ID under which servers know the clerk, if its request has a field that looks like one.
    var clientID: String? {
        let scalars: [(name: String, text: String)] = attempts.first?.request.scalars ?? []
        let named = scalars.first { name, _ in ["client", "clerk"].contains(where: name.lowercased().contains) }
        return (named ?? scalars.first { $0.text.hasPrefix("0x") })?.text
    }
}
