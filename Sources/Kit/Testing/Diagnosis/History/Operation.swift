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
    let version: Int?
    /// The server on which the test has made the call itself.
    let target: String?

    init(_ call: RecordedService.Operation, client: String, exchanges: [Exchange], horizon: VirtualTime) {
        let fields: RecordValue = .fields(call.fields.map { ("\($0.name)", $0.value) })
        machine = call.machine
        verb = fields["op"]?.text ?? ""
        key = fields["key"]?.text
        value = fields["value"]?.text
        version = fields["version"]?.number
        target = fields["at"]?.text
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
    private(set) lazy var attempts: [Exchange] = exchanges.filter { exchange in
        guard let server = exchange.server else { return false }
        return key == nil || server.group.number != nil || server.statuses.first?.status.configuration == nil
    }

    /// The entries that hold it, each once.
    private(set) lazy var entries: [Entry] =
        attempts.compactMap(\.entry).sorted { $0.time < $1.time }.firstOfEach(ObjectIdentifier.init)

    /// The exchange whose reply made the clerk return.
    var answer: Exchange? { end == nil ? nil : attempts.last { $0.completion == end } }

    /// What came back for each request. A series of equal replies appears once.
    var replies: String {
        let texts: [String] = Dictionary(grouping: attempts, by: \.number).sorted { $0.key < $1.key }
            .map { $1.first { $0.completion.map { $0 <= end ?? $0 } == true }?.reply?.payload.text ?? "no reply" }
        let series: [String] = zip(texts, [""] + texts).filter(!=).map(\.0)
        return "=> the clerk received, in order and without repeats: " + series.joined(separator: ", ").clipped(to: 200)
    }

    func attempt(of entry: Entry) -> Exchange? {
        answer?.entry === entry ? answer : attempts.first { $0.entry === entry }
    }

    /// The values in its first request that are long enough for an ID, and are not the call's arguments.
    private(set) lazy var longValues: [String] = {
        let arguments: [String] = [key, value].compactMap { $0?.isEmpty == false ? "\"\($0?.prefix(8) ?? "")" : nil }
        return (attempts.first?.request.scalars ?? []).map(\.text).filter { text in
            text.hasPrefix("\"")
                ? text.utf8.count > 12 && !arguments.contains(where: text.hasPrefix) : text.utf8.count > 5
        }
    }()

    /// The values in its first request, without its key and its value.
    var valuesBesideArguments: [String] {
        let arguments: [String] = [key, value].compactMap { $0.map { "\"\($0)\"" } }
        return (attempts.first?.request.scalars ?? []).map(\.text).filter { !arguments.contains($0) }
    }

    /// What could tell its request from another with the same arguments.
    private(set) lazy var tags: [String] =
        (attempts.first?.request.scalars ?? []).map(\.text).filter { !$0.hasPrefix("\"") || longValues.contains($0) }
}
