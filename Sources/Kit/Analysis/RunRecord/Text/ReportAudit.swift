/// Checks the times, counts and attributions in a printed report against the run's record. The project's checks use
/// it, so it shares no logic with the code that writes reports.
package struct ReportAudit {
    private struct Event {
        let time: Double
        let kind, machine: String
        let fields: RecordValue

        func state(_ name: String) -> RecordValue? { fields["state"]?[name] }
    }

    package private(set) var claims: Int = 0
    package private(set) var falseClaims: [String] = []
    private let events: [Event]
    /// The `send` lines, by message.
    private var sends: [Int?: Event] = [:]

    /// - Parameter lines: the report's evidence.
    package init(of lines: [String], against record: [UInt8]) throws {
        events = record.split(separator: 10).compactMap { RecordParser.value(of: $0) }.map {
            Event(
                time: Double(secondsText(UInt64($0["t"]?.number ?? 0))) ?? -1, kind: $0["kind"]?.text ?? "",
                machine: $0["on"]?.text ?? "", fields: $0)
        }
        for event in events where event.kind == "send" { sends[event.fields["id"]?.number] = event }
        // An event continues in the lines that are indented further.
        for line in lines.joined(separator: "\n").replacing(/\n {7,}/, with: " ").split(separator: "\n") {
            guard let (_, time, machine, text) = line.wholeMatch(of: /^  . ([\d.]+) s  ([\w.]+)(.*)/)?.output else {
                continue
            }
            try check(String(text), of: String(machine), at: Double(time) ?? -1)
            checkMessage(in: text, of: String(machine), at: Double(time) ?? -1)
        }
    }

    private mutating func note(_ holds: Bool, _ claim: String, in line: String) {
        claims += 1
        if !holds { falseClaims.append("'\(claim)' in: \(line)") }
    }

    /// Checks that a message arrived, how often, and that no other event had the effects that are shown under it.
    private mutating func checkMessage(in text: Substring, of machine: String, at time: Double) {
        guard
            let (_, verb, peer) = text.prefixMatch(
                of: /\ (receives|gets a reply|no longer waits)[a-z ]* from ([\w.]+):/)?.output
        else { return }
        let line: String = "\(time) \(machine)\(text)"
        func request(_ index: Int) -> RecordValue? {
            let message: Event? = sends[events[index].fields["id"]?.number]
            return (sends[message?.fields["answers"]?.number] ?? message)?.fields["body"]
        }
        let arrivals: [Int] = events.indices.filter {
            events[$0].machine == machine && events[$0].kind == (verb == "no longer waits" ? "lost" : "receive")
                && sends[events[$0].fields["id"]?.number]?.machine[...] == peer
        }
        let now: [Int] = arrivals.filter { events[$0].time == time }
        note(!now.isEmpty, String(verb), in: line)
        if let (claim, count, since) = text.firstMatch(of: /(\d+) times since ([\d.]+) s\)/)?.output,
            let start = Double(since)
        {
            let times: [Double] = arrivals.filter { now.map(request).contains(request($0)) }.map { events[$0].time }
            note(
                times.contains(start) && times.count { $0 >= start && $0 <= time } >= Int(count) ?? .max, String(claim),
                in: line)
        }
        for match in text.matches(of: /(?:=>|;) (\w+) \d+ -> (\d+)/) {
            let change: Event? = events.first {
                $0.time == time && $0.machine == machine && $0.state(String(match.1))?.number == Int(match.2)
            }
            note(change != nil && change?.fields["cause"]?.number.map(now.contains) != false, String(match.0), in: line)
        }
    }

    private mutating func check(_ text: String, of machine: String, at time: Double) throws {
        let group: [Event] = events.filter { $0.machine.dropLast() == machine.dropLast() }
        let own: [Event] = group.filter { $0.machine == machine }
        let now: [Event] = own.filter { $0.time == time }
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
            note(
                holds(match.output.dropFirst().compactMap { Double($0.substring ?? "") }), pattern,
                in: "\(time) \(machine)\(text)")
        }
        try claim(" calls ") { _ in has(.call) }
        try claim("'s .* returns") { _ in has(.answer) }
        guard !own.isEmpty else { return }
        try claim(".*(?:=>|[;:]) notes: ") { _ in has(.note) }
        try claim(".*(?:=>|;) appends entr(?:y|ies) #") { index in
            now.contains { $0.state("log") != nil && $0.state("snapshotIndex")?.number ?? 0 < Int(index[0]) }
        }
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
        let sends: [Int?: Event].Values = sends.values
        try claim(" appends for ") { _ in
            let received: [RecordValue?] = now.filter { $0.kind == "receive" }.map { $0.fields["id"] }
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
