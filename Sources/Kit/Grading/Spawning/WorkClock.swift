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
        var ticks: Int = 0
        for process in processes {
            let fields: [Substring] = ProcessFiles.statistics(in: "/proc/\(process)")
            // Fields 14 to 17 in proc(5): its own time, and that of the children that it has waited for.
            ticks += fields.dropFirst(11).prefix(4).reduce(0) { $0 + (Int($1) ?? 0) }
            isBusy = isBusy || Self.isBusy(fields)
        }
        processorTime = .seconds(ticks) / sysconf(Int32(_SC_CLK_TCK))
        // Those states were of the main threads. Usually one of them is busy, which saves reading all others.
        isBusy =
            isBusy
            || processes.contains { process in
                ProcessFiles.numbers(in: "/proc/\(process)/task").contains {
                    Self.isBusy(ProcessFiles.statistics(in: "/proc/\(process)/task/\($0)"))
                }
            }
    }

    private static func isBusy(_ fields: [Substring]) -> Bool { fields.first == "R" || fields.first == "D" }
}
