import Wire

/// Writes the events of a run as lines of JSON. README.md beside this folder says what each field means; `RecordedRun`
/// reads them back.
package struct RecordWriter {
    /// Incremented when a field is removed or changes its meaning. New fields and kinds need no new version, because
    /// readers ignore unknown ones.
    package static let version = 1

    private let text = JSONText(capacity: 1 << 16)

    package init() {}

    /// The lines so far, in UTF-8.
    package var bytes: [UInt8] { text.bytes }

    package var isEmpty: Bool { text.count == 0 }

    /// Appends the lines of another writer.
    package func append(_ other: RecordWriter) { text.append(other.text) }

    /// Appends lines that are already encoded.
    package func append(_ lines: [UInt8]) {
        lines.withUnsafeBufferPointer { if let start = $0.baseAddress { text.append(json: start, $0.count) } }
    }

    /// Removes all lines, but keeps the buffer's capacity.
    package func removeAll() { text.cut(to: 0) }

    /// Appends a line.
    /// - Parameters:
    ///   - kind: what kind of event it is.
    ///   - time: when it happened, in nanoseconds of virtual time.
    ///   - machine: on which machine; nil for none.
    ///   - fields: appends the other fields.
    package func line(
        _ kind: RecordKind, at time: UInt64, on machine: String?, _ fields: (RecordFields) -> Void = { _ in }
    ) {
        text.raw("{\"t\":")
        text.append(Int(time))
        text.raw(",\"kind\":\"")
        text.raw(kind.name)
        text.raw("\"")
        let line = RecordFields(text: text)
        if let machine { line.append("on", .text(machine)) }
        fields(line)
        text.raw("}\n")
    }
}

/// The kind of event that a line records.
package enum RecordKind: String, Codable, Sendable, CaseIterable {
    case run, machine, start, crash, send, receive, lost, held, state, apply, cut, mend, network, test, call, note,
        disk, power, verdict
    case answer = "return"
    /// Marks omitted messages in a shortened record. A run never writes this kind.
    case gap

    /// The kind's name in the record. Unlike `rawValue`, it does not create a string for each line.
    fileprivate var name: StaticString {
        switch self {
        case .run: "run"
        case .machine: "machine"
        case .start: "start"
        case .crash: "crash"
        case .send: "send"
        case .receive: "receive"
        case .lost: "lost"
        case .held: "held"
        case .state: "state"
        case .apply: "apply"
        case .cut: "cut"
        case .mend: "mend"
        case .network: "network"
        case .test: "test"
        case .call: "call"
        case .note: "note"
        case .disk: "disk"
        case .power: "power"
        case .verdict: "verdict"
        case .answer: "return"
        case .gap: "gap"
        }
    }
}

/// A value of a field.
package enum RecordValue: Equatable, Sendable {
    case none
    case flag(Bool)
    case number(Int)
    case text(String)
    case list([RecordValue])
    /// An object, with its fields in display order.
    case fields([(String, RecordValue)])

    package static func == (left: RecordValue, right: RecordValue) -> Bool {
        switch (left, right) {
        case (.none, .none): true
        case (.flag(let left), .flag(let right)): left == right
        case (.number(let left), .number(let right)): left == right
        case (.text(let left), .text(let right)): left == right
        case (.list(let left), .list(let right)): left == right
        case (.fields(let left), .fields(let right)):
            left.count == right.count && zip(left, right).allSatisfy { $0.0 == $1.0 && $0.1 == $1.1 }
        default: false
        }
    }

    package static func optional(_ number: Int?) -> RecordValue { number.map(RecordValue.number) ?? .none }
    package static func optional(_ text: String?) -> RecordValue { text.map(RecordValue.text) ?? .none }
}

/// The fields of a line that is being written.
package struct RecordFields {
    fileprivate let text: JSONText

    /// Appends a field.
    package func append(_ name: StaticString, _ value: RecordValue) {
        begin(name)
        text.append(value)
    }

    /// Appends a field that holds a wire-encoded message, converted to JSON.
    package func append(_ name: StaticString, wire bytes: [UInt8]) {
        begin(name)
        text.append(wire: bytes)
    }

    private func begin(_ name: StaticString) {
        text.raw(",\"")
        text.raw(name)
        text.raw("\":")
    }
}

extension JSONText {
    func append(_ value: RecordValue) {
        switch value {
        case .none: raw("null")
        case .flag(let flag): raw(flag ? "true" : "false")
        case .number(let number): append(number)
        case .text(let text): append(text)
        case .list(let values):
            raw("[")
            for (index, value) in values.enumerated() {
                if index > 0 { raw(",") }
                append(value)
            }
            raw("]")
        case .fields(let fields):
            raw("{")
            for (index, (name, value)) in fields.enumerated() {
                if index > 0 { raw(",") }
                append(name)
                raw(":")
                append(value)
            }
            raw("}")
        }
    }
}
