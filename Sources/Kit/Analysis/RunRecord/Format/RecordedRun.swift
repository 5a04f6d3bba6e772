/// The parsed record of a run.
///
/// ```swift
/// let record = try RecordedRun(reading: bytes)
/// for event in record.events where event.kind == .crash { print(event.time, event.machine) }
/// ```
package struct RecordedRun: Sendable {
    /// The reason why a file is not a valid record.
    package struct Malformed: Error, CustomStringConvertible {
        package let description: String
    }

    /// A request or a reply in the record.
    package struct Message: Sendable {
        package let id: Int
        /// The index of the event that records the sending of this message.
        package let sending: Int
        package let from: String
        package let to: String
        /// The name of the RPC.
        package let rpc: String
        package let body: RecordValue
        /// The lab's own description of the body, if the record has one.
        package let text: String?
        /// The ID of the request that it answers; nil for a request.
        package let request: Int?

        package var isReply: Bool { request != nil }
    }

    /// The record's first line, which identifies the run.
    package private(set) var header: RecordEvent
    /// All other events, in order.
    package private(set) var events: [RecordEvent] = []
    /// The names of the servers, in order, and the group of each.
    package private(set) var servers: [(name: String, group: String)] = []
    /// All messages, by their numbers.
    package private(set) var messages: [Int: Message] = [:]
    /// The indexes in `events` of each client operation's call and return, by operation ID.
    private(set) var operations: [Int: (call: Int, answer: Int?)] = [:]
    /// The last known role of each server.
    private var roles: [String: String] = [:]

    /// - Parameter bytes: the lines of a record.
    /// - Throws: `Malformed` if the bytes are not a record, or its version is too new.
    package init(reading bytes: [UInt8]) throws {
        var lines = bytes.split(separator: UInt8(ascii: "\n")).makeIterator()
        guard let first = lines.next().flatMap({ RecordEvent($0[...]) }), first.kind == .run else {
            throw Malformed(description: "it is not the record of a run: the first line has no \"kind\":\"run\".")
        }
        guard let version = first["version"]?.number, version <= RecordWriter.version else {
            throw Malformed(
                description: "the record's version is too new: this program reads version \(RecordWriter.version)."
            )
        }
        header = first
        var number = 0
        while let line = lines.next() {
            number += 1
            guard let event = RecordEvent(line, line: number) else {
                throw Malformed(description: "line \(number + 1) is not a valid record line.")
            }
            if event.kind != nil { add(event) }
        }
    }

    /// A run of which only some events were read.
    init(events: [RecordEvent]) {
        header = RecordEvent(.fields([("t", .number(0)), ("kind", .text("run"))]))!
        for event in events { add(event) }
    }

    private mutating func add(_ event: RecordEvent) {
        if event.kind == .machine {
            if event["server"] == .flag(true) { servers.append((event.machine ?? "", event.machine ?? "")) }
            if let group = event["group"]?.text, let index = servers.firstIndex(where: { $0.name == event.machine }) {
                servers[index].group = group
            }
            return
        }
        if event.kind == .call, let id = event["id"]?.number { operations[id] = (events.count, nil) }
        if event.kind == .answer, let id = event["id"]?.number { operations[id]?.answer = events.count }
        if event.kind == .send, let id = event["id"]?.number {
            messages[id] = Message(
                id: id, sending: events.count, from: event.machine ?? "", to: event["to"]?.text ?? "",
                rpc: event["rpc"]?.text ?? "",
                body: event["body"] ?? .none, text: event["text"]?.text, request: event["answers"]?.number)
        }
        var event = event
        if let machine = event.machine {
            if event.kind == .crash { roles[machine] = nil }
            if let role = event["state"]?["role"]?.text { roles[machine] = role }
            event.role = roles[machine]
        }
        events.append(event)
    }

    /// The call of the operation that an event belongs to, and its return if that happened at the same instant. Nil if
    /// the event is neither a call nor a return.
    func operation(of event: RecordEvent) -> (call: RecordEvent, immediateAnswer: RecordEvent?)? {
        guard event.kind == .call || event.kind == .answer, let id = event["id"]?.number, let indexes = operations[id]
        else { return nil }
        let call = events[indexes.call]
        let answer = indexes.answer.map { events[$0] }
        return (call, answer?.time == call.time ? answer : nil)
    }

    /// The message that an event refers to; nil if there is none, or if the record omits it.
    package func message(of event: RecordEvent) -> Message? {
        switch event.kind {
        case .send, .receive, .lost, .held: event["id"]?.number.flatMap { messages[$0] }
        default: nil
        }
    }

    /// The verdict; nil if the record is incomplete.
    package var verdict: RecordEvent? { events.last.flatMap { $0.kind == .verdict ? $0 : nil } }

    /// The run's failure; nil if it passed.
    package var failure: RecordValue? { verdict?["failure"] }
}

/// One line of a record.
package struct RecordEvent: Sendable {
    /// When it happened, in nanoseconds of virtual time.
    package let time: UInt64
    /// Nil if this reader does not know the kind.
    package let kind: RecordKind?
    /// The machine on which the event happened, if any.
    package let machine: String?
    /// All fields of the line.
    package let fields: RecordValue
    /// The number of its line in the record, counted from 0.
    package private(set) var line: Int = 0
    /// The role of the server on that machine, after the event; nil if it is not known.
    fileprivate(set) var role: String?

    /// - Returns: nil if it is not a valid record line.
    init?(_ bytes: ArraySlice<UInt8>, line: Int = 0) {
        guard let fields = RecordParser.value(of: bytes) else { return nil }
        self.init(fields)
        self.line = line
    }

    /// - Returns: nil if the fields lack a valid time or a kind.
    init?(_ fields: RecordValue) {
        guard let time = fields["t"]?.number, time >= 0, let kind = fields["kind"]?.text else { return nil }
        self.time = UInt64(time)
        self.kind = RecordKind(rawValue: kind)
        machine = fields["on"]?.text
        self.fields = fields
    }

    /// A field; nil if the line has none of this name.
    package subscript(name: String) -> RecordValue? { fields[name] }
}

extension RecordValue {
    /// A field; nil if there is none.
    package subscript(name: String) -> RecordValue? {
        guard case .fields(let fields) = self else { return nil }
        // In a debug build, this loop is several times faster than `first(where:)`.
        var index = 0
        while index < fields.count, fields[index].0 != name { index += 1 }
        return index < fields.count ? fields[index].1 : nil
    }

    /// The number, if it is one.
    package var number: Int? { if case .number(let number) = self { number } else { nil } }
    /// The text, if it is one.
    package var text: String? { if case .text(let text) = self { text } else { nil } }
    /// The values, if it is a list.
    package var list: [RecordValue]? { if case .list(let list) = self { list } else { nil } }

    /// A short, human-readable description on one line.
    package var brief: String {
        switch self {
        case .none: "none"
        case .flag(let flag): flag ? "yes" : "no"
        case .number(let number): "\(number)"
        case .text(let text): text
        case .list(let values):
            values.count > 4
                ? "[\(values[0].inner), … \(Self.length(of: values) - 2) more …, \(values[values.count - 1].inner)]"
                : "[\(values.map(\.inner).joined(separator: ", "))]"
        case .fields(let fields):
            // An enum case is encoded as a single field that holds its associated values.
            fields.map { name, value in
                guard Self.isUnnamed(name) else { return value == .fields([]) ? name : "\(name) \(value.inner)" }
                return fields.count == 1 ? value.brief : value.inner
            }.joined(separator: ", ")
        }
    }

    /// A list's true length. The record replaces the middle of a long one by a text such as "… 9 more …".
    static func length(of values: [RecordValue]) -> Int {
        let gap: String? = values.compactMap(\.text).first { $0.hasPrefix("… ") && $0.hasSuffix(" more …") }
        return values.count - 1 + Int(gap.flatMap { Int32($0.filter(\.isNumber)) } ?? 1)
    }

    /// Whether a field is an unlabelled associated value, which `Codable` names `_0`, `_1` and so on.
    static func isUnnamed(_ name: String) -> Bool {
        name.first == "_" && Int(name.dropFirst()) != nil
    }

    private var inner: String { if case .fields = self { "(\(brief))" } else { brief } }
}
