import Foundation
import RunRecord

/// The first difference between two runs of one seed. Notes and the contents of messages do not count, because each
/// solution has its own.
struct Divergence {
    /// In nanoseconds.
    let time: UInt64
    /// The next event of each run, in words.
    let yours, other: String

    /// - Returns: nil if the runs have the same events.
    init?(_ first: RecordedRun, _ second: RecordedRun) {
        let events = [first, second].map { run in
            run.events.filter {
                $0.kind == .state ? !Self.variables(in: $0).isEmpty : $0.kind != .note && $0.kind != .verdict
            }
        }
        let shared = zip(events[0], events[1]).prefix { one, other in
            ["t", "kind", "on", "to", "id", "output"].allSatisfy { one[$0] == other[$0] }
                && Self.variables(in: one).elementsEqual(Self.variables(in: other)) { $0 == $1 }
        }.count
        let next = events.map { $0.dropFirst(shared).first }
        guard let time = next.compactMap({ $0?.time }).min() else { return nil }
        self.time = time
        yours = Self.words(for: next[0], in: first)
        other = Self.words(for: next[1], in: second)
    }

    var sentence: String { "The runs diverge at \(seconds(time)), and their faults can differ from then on." }

    /// Marks the divergence in the combined record of both runs, and adds its time to the header.
    func marking(_ record: [UInt8]) throws -> [UInt8] {
        var lines = String(decoding: record, as: UTF8.self).split(separator: "\n").map(String.init)
        let line = try RecordedRun(reading: record).events.first { $0.time >= time }?.line ?? lines.count
        lines.insert(#"{"t":\#(time),"kind":"test","text":"the runs diverge here"}"#, at: line)
        lines[0].replace(#""options":""#, with: #""options":"the runs diverge at \#(seconds(time)); "#)
        return Array((lines.joined(separator: "\n") + "\n").utf8)
    }

    /// An event's variables, except the sizes of saved data, which depend on a solution's encoding.
    private static func variables(in event: RecordEvent) -> [(String, RecordValue)] {
        guard case .fields(let fields) = event["state"] else { return [] }
        return fields.filter { !$0.0.hasSuffix("Size") }
    }

    private static func words(for event: RecordEvent?, in run: RecordedRun) -> String {
        guard let event else { return "the run has ended" }
        let message = run.message(of: event).map {
            "\($0.rpc)\($0.isReply ? " reply" : "") from \($0.from) to \($0.to)"
        }
        let detail = message ?? (event["state"] ?? event["text"] ?? event["op"] ?? event["output"])?.brief
        return [seconds(event.time), event.machine, event["kind"]?.text, detail.map { "(\($0))" }].compactMap(\.self)
            .joined(separator: " ")
    }
}
