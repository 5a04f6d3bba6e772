import Wire

/// Writes the events of a run as lines of JSON. README.md beside this folder says what each field means; `RecordReader`
/// reads them back.
package struct RecordWriter {
    /// Changes when a field changes its meaning or goes. New fields and kinds may come without that: readers pass over
    /// them.
    package static let version = 1

    /// The lines so far.
    private let text = JSONText(capacity: 1 << 16)

    /// Nothing yet.
    package init() {}

    /// The lines so far, in UTF-8.
    package var bytes: [UInt8] { text.bytes }

    /// Whether there is no line yet.
    package var isEmpty: Bool { text.count == 0 }

    /// Appends lines that are written already.
    package func append(_ other: RecordWriter) { text.append(other.text) }

    /// Appends lines that are written already.
    package func append(_ lines: [UInt8]) {
        lines.withUnsafeBufferPointer { if let start = $0.baseAddress { text.append(json: start, $0.count) } }
    }

    /// Begins anew, and keeps the memory.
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

/// What kind of event a line tells.
package enum RecordKind: String, Codable, Sendable, CaseIterable {
    case run, machine, start, crash, send, receive, lost, held, state, apply, cut, mend, network, test, call, note,
        verdict
    case answer = "return"
    /// Not written down by a run: stands in a shortened record for messages that are left out.
    case gap

    /// The name in the lines: `rawValue` would make a string for each.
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
    /// In the order in which they are to be read.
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

    /// The number, or none.
    package static func optional(_ number: Int?) -> RecordValue { number.map(RecordValue.number) ?? .none }
    /// The text, or none.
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

    /// Appends what the encoded bytes of a message say.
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
            for (place, value) in values.enumerated() {
                if place > 0 { raw(",") }
                append(value)
            }
            raw("]")
        case .fields(let fields):
            raw("{")
            for (place, (name, value)) in fields.enumerated() {
                if place > 0 { raw(",") }
                append(name)
                raw(":")
                append(value)
            }
            raw("}")
        }
    }
}
