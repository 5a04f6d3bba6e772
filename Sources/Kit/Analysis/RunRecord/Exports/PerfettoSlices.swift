/// When each event of a run is shown in Perfetto, in nanoseconds.
///
/// Perfetto binds an arrow to the topmost slice at the arrow's time, so no two events of a machine may share a time.
/// In a simulation many do; they are shown one step apart, in their order, and no arrival precedes its sending.
struct PerfettoSlices {
    static let step: UInt64 = 1_000
    private static let longest: UInt64 = 20_000
    /// The space between slices. Times are written as decimal microseconds, and rounding must not make slices overlap.
    private static let gap: UInt64 = 10

    private(set) var starts: [UInt64] = []
    private(set) var lengths: [UInt64] = []

    init(of run: RecordedRun) {
        var latest: [String?: Int] = [:]
        for (index, event) in run.events.enumerated() {
            var start = event.time
            if event.kind == .receive, let sending = run.message(of: event)?.sending, sending < index {
                start = max(start, starts[sending] + Self.step)
            }
            if let previous = latest.updateValue(index, forKey: event.machine) {
                start = max(start, starts[previous] + Self.step)
                lengths[previous] = min(Self.longest, Self.length(from: starts[previous], to: start))
            }
            starts.append(start)
            lengths.append(Self.longest)
        }
    }

    /// The maximum length of a slice, given that the next one on its thread starts at least `step` later.
    static func length(from start: UInt64, to next: UInt64) -> UInt64 { next - start - gap }
}
