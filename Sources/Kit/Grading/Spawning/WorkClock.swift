import Foundation

/// Measures other processes as `Watchdog` measures a task: computing and sleeping count, and waiting for a processor
/// or a disk does not. Without /proc, they always seem to sleep.
package struct WorkClock {
    /// What the processes are doing.
    package struct Sample {
        var processorTime: Duration = .zero
        /// Whether any thread is running, or is waiting for a processor or a disk.
        var isBusy: Bool = false
    }

    package private(set) var charged: Duration = .zero
    private let interval: Duration
    private var time: ContinuousClock.Instant
    private var processorTime: Duration?

    /// - Parameter interval: the time between samples. Work that ends sooner is not sampled.
    package init(at start: ContinuousClock.Instant = .now, interval: Duration = .milliseconds(100)) {
        (time, self.interval) = (start, interval)
    }

    package mutating func advance(to now: ContinuousClock.Instant = .now, sampling: () -> Sample) {
        let elapsed: Duration = now - time
        guard elapsed >= interval else { return }
        let sample: Sample = sampling()
        let used: Duration = max(.zero, sample.processorTime - (processorTime ?? sample.processorTime))
        // The cap on sleep leaves out the time for which this process was suspended.
        charged += min(elapsed, sample.isBusy ? used : max(used, interval * 2))
        (time, processorTime) = (now, sample.processorTime)
    }
}

extension WorkClock.Sample {
    package init(of processes: [pid_t]) {
        self.init()
        for process in processes {
            // Fields 14 to 17 in proc(5): its own time, and that of the children that it has waited for.
            let ticks: Int = Self.status(in: "/proc/\(process)").dropFirst(11).prefix(4).reduce(0) {
                $0 + (Int($1) ?? 0)
            }
            processorTime += .seconds(ticks) / sysconf(Int32(_SC_CLK_TCK))
            let threads: [String] =
                (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(process)/task")) ?? []
            isBusy =
                isBusy
                || threads.contains { ["R", "D"].contains(Self.status(in: "/proc/\(process)/task/\($0)").first) }
        }
    }

    /// The fields of a stat file from the third on. The second is a name, which may contain anything.
    private static func status(in folder: String) -> [Substring] {
        guard let data = try? FileHandle(forReadingAtPath: folder + "/stat")?.readToEnd(),
            let end = data.lastIndex(of: UInt8(ascii: ")"))
        else { return [] }
        return String(decoding: data[(end + 1)...], as: UTF8.self).split(separator: " ")
    }
}
