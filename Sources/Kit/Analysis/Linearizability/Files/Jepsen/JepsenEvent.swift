/// One entry of a Jepsen history: a process invokes an operation, or learns how it ended.
package struct JepsenEvent {
    /// Jepsen's `:type`.
    package enum Kind: String {
        case invoke
        /// The operation took effect.
        case ok
        /// The operation did not take effect.
        case fail
        /// The operation may take effect at any later time, or never.
        case info
    }

    package let line: Int
    package let process: Int
    package let kind: Kind
    package let function: Datum
    package var value: Datum = .null
    var key: Datum?
    var time: Datum?

    /// - Returns: nil for an event of the nemesis, the process that injects faults.
    init?(line: Int, process: Datum, type: Datum, function: Datum) throws(HistoryFileError) {
        guard case .integer(let number) = process else {
            // Skip the processes that are not clients. In Jepsen, they have non-numeric IDs and emit only :info events.
            if process.name == "nemesis" || type.name == "info" { return nil }
            throw HistoryFileError(
                line: line, reason: "the process \(quoted(process.edn)) is not an integer; number the clients.")
        }
        guard let kind = type.name.flatMap(Kind.init(rawValue:)) else {
            let fault: String =
                Kind(rawValue: type.edn) == nil
                ? "is unknown; use invoke, ok, fail or info." : "lacks its colon; write :\(type.edn)."
            throw HistoryFileError(line: line, reason: "the type \(quoted(type.edn)) \(fault)")
        }
        self.line = line
        self.process = number
        self.kind = kind
        self.function = function
    }

    /// The process ID for an event without a `:process`.
    package static let unnamedProcess: Int = .min

    /// - Parameters:
    ///   - record: the event's fields.
    ///   - isTerse: whether the process and the function may be missing.
    /// - Returns: nil for an event of the nemesis.
    init?(_ record: Record, isTerse: Bool = false) throws(HistoryFileError) {
        let process = try isTerse ? record.field("process") : record.required("process")
        try self.init(
            line: record.line, process: process ?? .integer(Self.unnamedProcess), type: try record.required("type"),
            function: try isTerse ? record.field("f") ?? .null : record.required("f"))
        // Require :value where it is used. Clojure would read a missing field as nil, but it is more likely a mistake.
        let needsValue = function.name.flatMap(FileOperation.Function.init).map {
            $0.model != .lock && kind == ($0.isRead ? .ok : .invoke)
        }
        value = try needsValue == true ? record.required("value") : record.field("value") ?? .null
        key = try record.field("key").flatMap { $0.isNull ? nil : $0 }
        time = try record.field("time").flatMap { $0.isNull ? nil : $0 }
    }

    package func error(_ reason: String) -> HistoryFileError { HistoryFileError(line: line, reason: reason) }
}
