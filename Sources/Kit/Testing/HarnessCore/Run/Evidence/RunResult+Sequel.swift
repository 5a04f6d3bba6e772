import RunRecord

extension RunResult {
    /// The events by which `whole` outlasts this run, as one line that only the timeline reads. It is empty if they
    /// would make the page too large.
    func sequelLine(from whole: RunResult) -> [UInt8] {
        let lines: [[ArraySlice<UInt8>]] = [self, whole].map { ($0.recording?.record ?? []).split(separator: 0x0a) }
        let common: Int = zip(lines[0], lines[1]).prefix { $0 == $1 }.count
        // A run that stops within a step can write that step's lines in another order.
        let last: Set<ArraySlice<UInt8>> = Set(lines[0][common...])
        let events: [UInt8] = Array(lines[1][common...].filter { !last.contains($0) }.joined(separator: ",".utf8))
        return events.count > RunPage.longest / 2 ? [] : sequelStart + events + Array("]}\n".utf8)
    }

    private var sequelStart: [UInt8] {
        Array(#"{"t":\#(nanoseconds(self.virtualSeconds)),"kind":"sequel","events":["#.utf8)
    }

    /// The record without its `sequelLine`.
    package var recordUntilFailure: [UInt8]? {
        guard let record = recording?.record else { return nil }
        guard let end = record.dropLast().lastIndex(of: 0x0a) else { return record }
        return record[(end + 1)...].starts(with: sequelStart) ? Array(record[...end]) : record
    }

    package func nanoseconds(_ seconds: Double) -> UInt64 { UInt64((max(0, seconds) * 1e9).rounded()) }
}
