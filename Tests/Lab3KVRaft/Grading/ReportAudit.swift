import RunRecord
import Simulation

/// Checks the times, counts and attributions in a service's report against the run's record, which the diagnosis
/// does not read.
struct ReportAudit {
    private struct Event {
        let time: Double
        let kind, machine: String
        let fields: RecordValue

        func state(_ name: String) -> RecordValue? { fields["state"]?[name] }
    }

    private(set) var claims = 0
    private(set) var falseClaims: [String] = []
    private let events: [Event]

    /// - Parameter lines: the report's evidence, without wrapped lines.
    init(of lines: [String], against record: [UInt8]) throws {
        events = record.split(separator: 10).compactMap { RecordParser.value(of: $0) }.map {
            let time = "\(VirtualTime(nanoseconds: UInt64($0["t"]?.number ?? 0)))".dropLast(2)
            return Event(
                time: Double(time) ?? -1, kind: $0["kind"]?.text ?? "", machine: $0["on"]?.text ?? "", fields: $0)
        }
        for (line, next) in zip(lines, lines.dropFirst() + [""]) {
            guard let (_, time, machine, text) = line.wholeMatch(of: /^  . ([\d.]+) s  ([\w.]+)(.*)/)?.output else {
                continue
            }
            try check(String(text) + (next.contains(/^ +=>/) ? next : ""), of: String(machine), at: Double(time) ?? -1)
        }
    }

    private mutating func check(_ text: String, of machine: String, at time: Double) throws {
        let group = events.filter { $0.machine.dropLast() == machine.dropLast() }
        let own = group.filter { $0.machine == machine }
        let now = own.filter { $0.time == time }
        func has(_ kind: RecordKind) -> Bool { now.contains { $0.kind == kind.rawValue } }
        func value(_ name: String) -> Double? {
            own.last { $0.time <= time && $0.state(name) != nil }?.state(name)?.number.map(Double.init)
        }
        func commitTime(_ index: Double) -> Double? {
            group.first { $0.state("commitIndex")?.number ?? 0 >= Int(index) }?.time
        }
        /// In a pattern, `#` stands for a number.
        func claim(_ pattern: String, _ holds: ([Double]) -> Bool) throws {
            guard let match = try text.prefixMatch(of: Regex(pattern.replacing("#", with: #"([\d.]+)"#))) else {
                return
            }
            claims += 1
            if holds(match.output.dropFirst().compactMap { Double($0.substring ?? "") }) { return }
            falseClaims.append("'\(pattern)' in: \(time) \(machine)\(text)")
        }
        try claim(" calls ") { _ in has(.call) }
        try claim("'s .* returns") { _ in has(.answer) }
        try claim(" receives from") { _ in has(.receive) }
        try claim(" restarts") { _ in has(.start) }
        try claim(" crashes") { _ in has(.crash) }
        try claim(" (?:restarts from its|installs a) snapshot of index #") { value("snapshotIndex") == $0[0] }
        try claim(" takes a snapshot of index #") { index in
            now.contains { $0.state("snapshotIndex")?.number == Int(index[0]) }
        }
        try claim(" takes a snapshot .*its commit index is #") { value("commitIndex") == $0[0] }
        try claim(" becomes the leader of term #") {
            value("term") == $0[0] && now.contains { $0.state("role")?.text == "leader" }
        }
        try claim(" stops leading") { _ in now.contains { $0.state("role")?.text ?? "leader" != "leader" } }
        try claim(#" applies (?:entry|entries \d+ to) #"#) { index in
            now.contains { $0.state("commitIndex")?.number == Int(index[0]) }
        }
        try claim(" changes its state without") { _ in now.allSatisfy { $0.state("commitIndex") == nil } }
        try claim(" (?:appends|has appended) .*?entry #") { index in
            now.compactMap { $0.state("log") }.contains {
                ($0["terms"]?.list ?? []).indices.contains(Int(index[0]) - ($0["from"]?.number ?? 0))
            }
        }
        try claim(" appends .*?entry #.*committed at # s") { commitTime($0[0]) == $0[1] }
        try claim(" (?:appends|receives) .*replies .* at # s") { time in
            own.contains { $0.time == time[0] && $0.fields["answers"] != nil }
        }
        let sends = events.filter { $0.kind == "send" }
        try claim(" appends for ") { _ in
            let received = now.filter { $0.kind == "receive" }.map { $0.fields["id"] }
            return sends.contains {
                received.contains($0.fields["id"]) && text.hasPrefix(" appends for \($0.machine) ")
            }
        }
        try claim(#" sends .*\(# times since # s"#) { stated in
            now.filter { $0.kind == "send" }.contains { last in
                Int(stated[0])
                    == own.count { $0.time >= stated[1] && $0.time <= time && $0.fields["body"] == last.fields["body"] }
            }
        }
    }
}
