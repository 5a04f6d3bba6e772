import Foundation

/// A core to which the calling thread and some processes are confined. No other claim on this machine has that core.
struct CoreClaim {
    let core: Int
    /// An open folder, whose lock ends with this process at the latest.
    private let lock: Int32
    private let allowed: CoreSet
    private let processes: [pid_t]

    /// Takes the core that the system has chosen for this thread, or else another that the thread may use.
    /// - Returns: nil if all are taken, if there is no choice, or if a process has chosen cores for itself.
    init?(for processes: [pid_t]) {
        guard let allowed = CoreSet(of: 0), allowed.cores.count > 1, let current = CoreSet.currentCore,
            case let threads = Self.threads(of: processes), threads.allSatisfy({ CoreSet(of: $0) == allowed }),
            let (core, lock) = Self.lockOne(of: allowed.cores.filter { $0 >= current } + allowed.cores)
        else { return nil }
        (self.core, self.lock, self.allowed, self.processes) = (core, lock, allowed, processes)
        guard threads.allSatisfy(CoreSet(only: core).apply) else {
            release()
            return nil
        }
    }

    /// Frees the core and the threads, including new ones, but not one whose cores somebody else has changed.
    func release() {
        let own: CoreSet = CoreSet(only: core)
        for thread in Self.threads(of: processes + [getpid()]) where CoreSet(of: thread) == own {
            _ = allowed.apply(to: thread)
        }
        // A forked copy can hold the descriptor too.
        flock(lock, LOCK_UN)
        close(lock)
    }

    /// The time that the calling thread and the processes have used.
    var processorTime: Duration {
        var clocks: [clockid_t] = []
        #if os(Linux)
            clocks.append(CLOCK_THREAD_CPUTIME_ID)
            for process in processes {
                var clock: clockid_t = 0
                if clock_getcpuclockid(process, &clock) == 0 { clocks.append(clock) }
            }
        #endif
        return clocks.reduce(.zero) { sum, clock in
            var time: timespec = timespec()
            return clock_gettime(clock, &time) == 0 ? sum + .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec) : sum
        }
    }

    /// Every user can lock a core's own folder, so this needs no file and no permission.
    private static func lockOne(of cores: [Int]) -> (core: Int, lock: Int32)? {
        for core in cores {
            let lock: Int32 = open("/sys/devices/system/cpu/cpu\(core)", O_RDONLY | O_CLOEXEC)
            guard lock >= 0 else { return nil }
            if flock(lock, LOCK_EX | LOCK_NB) == 0 { return (core, lock) }
            close(lock)
        }
        return nil
    }

    /// The calling thread is 0.
    private static func threads(of processes: [pid_t]) -> [pid_t] {
        let names: [String] = processes.flatMap {
            (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\($0)/task")) ?? []
        }
        return [0] + names.compactMap { pid_t($0) }
    }
}

/// The cores on which a thread may run, as in sched_setaffinity(2).
struct CoreSet: Equatable {
    private typealias Call = @convention(c) (pid_t, Int, UnsafeMutableRawPointer) -> Int32
    private typealias Query = @convention(c) () -> Int32

    // Swift imports none of these functions, and only Linux has them.
    private static let get: Call? = function("sched_getaffinity")
    private static let set: Call? = function("sched_setaffinity")
    private static let getCore: Query? = function("sched_getcpu")

    private var words: [UInt64] = Array(repeating: 0, count: 16)

    static var currentCore: Int? { getCore.map { Int($0()) } }

    init(only core: Int) { words[core / 64] = 1 << (core % 64) }

    /// - Parameter thread: 0 for the calling one.
    init?(of thread: pid_t) {
        guard words.withUnsafeMutableBytes({ Self.get?(thread, $0.count, $0.baseAddress!) }) == 0 else { return nil }
    }

    var cores: [Int] { (0..<64 * words.count).filter { words[$0 / 64] >> ($0 % 64) & 1 == 1 } }

    func apply(to thread: pid_t) -> Bool {
        var words: [UInt64] = words
        return words.withUnsafeMutableBytes { Self.set?(thread, $0.count, $0.baseAddress!) } == 0
    }

    private static func function<Function>(_ name: String) -> Function? {
        dlsym(dlopen(nil, RTLD_NOW), name).map { unsafeBitCast($0, to: Function.self) }
    }
}
