import CPlatform
import Foundation
import Synchronization

/// Detects that the run's thread is blocked by a semaphore, a lock, a real sleep or an endless loop. The thread cannot
/// be recovered, so the process reports the problem and exits.
///
/// A step is charged for the real time that it sleeps and for the processor time that it uses. Waiting for a processor
/// or a disk is free, so a busy or suspended machine does not turn correct code into a failure.
public enum Watchdog {
    /// The default value of `patience`.
    public static let defaultPatience = 10

    /// The number of seconds for which a single step may sleep or compute.
    public static var patience: Int {
        get { seconds.load(ordering: .relaxed) }
        set { seconds.store(newValue, ordering: .relaxed) }
    }

    private static let seconds = Atomic<Int>(defaultPatience)
    private static let beats = Atomic<UInt64>(0)
    private static let currentMachine = Atomic<Int>(-1)
    private static let isWatching = Atomic<Bool>(false)
    private static let isAsleep: Atomic<Bool> = Atomic(false)
    private static let alarm = Mutex<(@Sendable (_ machine: Int?) -> Void)?>(nil)

    /// Sets the function that is called, on the watchdog's thread, when a step takes longer than `patience`. The
    /// process exits with status 70 when the function returns.
    /// - Parameter report: receives the number of the blocked machine, or nil if the test's own code is blocked.
    public static func onAlarm(_ report: @escaping @Sendable (_ machine: Int?) -> Void) {
        alarm.withLock { $0 = report }
    }

    /// During an alarm, whether the thread is asleep. Otherwise it is computing.
    package static var isThreadAsleep: Bool { isAsleep.load(ordering: .relaxed) }

    @inline(__always)
    static func beat(machine: Int) {
        beats.store(beats.load(ordering: .relaxed) &+ 1, ordering: .relaxed)
        currentMachine.store(machine, ordering: .relaxed)
    }

    static func runDidBegin() {
        quorum_watch_this_thread()
        startOnce
        isWatching.store(true, ordering: .relaxed)
    }

    static func runDidEnd() {
        beats.store(beats.load(ordering: .relaxed) &+ 1, ordering: .relaxed)
        isWatching.store(false, ordering: .relaxed)
    }

    /// Stops watching a run that has crashed. Its thread then waits for the backtrace, which can take longer than
    /// `patience`, and needs the real time. A signal handler may call this.
    package static func runDidCrash() {
        isWatching.store(false, ordering: .relaxed)
        StandardClocks.restore()
    }

    /// Starts the watchdog's thread on first use.
    private static let startOnce: Void = Thread.detachNewThread { watch() }

    /// The part of one second of real time that counts against a step.
    /// - Parameters:
    ///   - used: the processor time that the thread used in that second.
    ///   - isAsleep: whether the thread is asleep at its end; nil if the system does not say.
    static func charge(used: Double, isAsleep: Bool?) -> Double {
        // If the state is unknown, a thread that used less than a millisecond in a second is almost certainly asleep.
        isAsleep ?? (used < 0.001) ? 1 : min(max(used, 0), 1)
    }

    private static func watch() {
        var lastBeat = beats.load(ordering: .relaxed)
        var processorTime = quorum_watched_thread_seconds()
        var charged = 0.0
        while true {
            // This sleep counts as one interval at most, even if an overloaded machine makes it last longer.
            let interval: Double = patience > 1 ? 1 : 0.1
            Thread.sleep(forTimeInterval: interval)
            let beat = beats.load(ordering: .relaxed)
            let used = quorum_watched_thread_seconds() - processorTime
            processorTime += used
            if beat != lastBeat || !isWatching.load(ordering: .relaxed) {
                lastBeat = beat
                charged = 0
                continue
            }
            let state = quorum_watched_thread_is_asleep()
            charged += interval * charge(used: used / interval, isAsleep: state < 0 ? nil : state == 1)
            guard charged + interval / 2 >= Double(patience) else { continue }
            isAsleep.store(state < 0 ? used < 0.001 : state == 1, ordering: .relaxed)
            let machine = currentMachine.load(ordering: .relaxed)
            alarm.withLock { $0 }?(machine < 0 ? nil : machine)
            fflush(nil)
            _exit(70)
        }
    }
}
