/// A failed run without its verdict: what a student may see who is to find the mistake.
package struct UnmarkedRun {
    package struct Event {
        package let moment: Moment
        /// What happened.
        package let cause: String
        /// What the machine did in response; empty if it did nothing.
        package let consequences: String
    }

    /// The steps that a report would show.
    package let events: [Event]
    /// A web page that holds nothing else.
    package let timeline: String

    /// - Parameters:
    ///   - lines: a whole record, which may come from submitted code.
    ///   - moments: see `Causes.init`.
    /// - Returns: nil unless it is the record of a failure.
    package init?(lines: [String], showing moments: [Moment]) {
        let parsed: [RecordEvent] = lines.compactMap { RecordEvent(ArraySlice($0.utf8)) }
        guard parsed.count == lines.count, lines.count > 2, let failure = parsed.last?["failure"],
            let end = failure["t"]?.number
        else { return nil }
        // The test's own notes can name a requirement. Lines keep their numbers, because other lines cite them.
        let kept: [(text: String?, time: UInt64)] = zip(lines, parsed).dropFirst().dropLast()
            .prefix { $1.time <= end }.map { line, event in
                let isHidden: Bool = event.kind == nil || event.kind == .note && event.machine == "the test"
                return (isHidden ? nil : line, event.time)
            }
        let body: String = kept.map { ($0.text ?? #"{"t":\#($0.time),"kind":""}"#) + "\n" }.joined()
        let causes: Causes = Causes(
            in: Array(body.utf8), of: failure, isAtStep: failure["violation"]?.list?.isEmpty == false, detail: .crashes,
            moments: moments)
        events = causes.entries.map {
            Event(
                moment: $0.moment, cause: Causes.clipped($0.words + causes.repetition(of: $0)),
                consequences: Causes.clipped($0.consequences))
        }
        let header: String = #"{"t":0,"kind":"run","version":\#(RecordWriter.version),"isExercise":true}"#
        let verdict: String =
            #"{"t":\#(end),"kind":"verdict","failure":{"t":\#(end),"on":[],"causes":\#(causes.lines)}}"#
        // The graders escape every '<', but this record is not trusted.
        let record: [UInt8] = ([header] + kept.map { $0.text ?? "" } + [verdict, ""]).joined(separator: "\n").utf8
            .flatMap { $0 == UInt8(ascii: "<") ? Array(#"\u003c"#.utf8) : [$0] }
        timeline = String(decoding: RunPage(of: record).html, as: UTF8.self)
    }
}
