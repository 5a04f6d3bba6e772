import Glibc

/// The serial executor of a server process. The event loop runs its jobs on the thread that created it.
final class Executor: SerialExecutor, @unchecked Sendable {
    // @unchecked: `checkIsolated()` stops the process before another thread can access any state.

    typealias Body = @Sendable (isolated any Actor) async -> Void

    /// An actor to which the kit's tasks are isolated, so that they start on this executor.
    private actor Home {
        nonisolated let unownedExecutor: UnownedSerialExecutor

        init(_ executor: UnownedSerialExecutor) { unownedExecutor = executor }

        func start(_ body: @escaping Body) -> Task<Void, Never> { Task { await body(self) } }
    }

    /// A task that never stops yielding must not starve the sockets.
    private static let jobsPerTurn: Int = 20_000
    nonisolated(unsafe) private static var global: Executor?

    private let thread: pthread_t = pthread_self()
    private var ready: [UnownedJob] = []
    private lazy var home: Home = Home(asUnownedSerialExecutor())

    var isIdle: Bool { ready.isEmpty }

    func enqueue(_ job: consuming ExecutorJob) { enqueue(job: UnownedJob(job)) }

    private func enqueue(job: UnownedJob) {
        checkIsolated()
        ready.append(job)
    }

    func checkIsolated() {
        guard pthread_equal(thread, pthread_self()) == 0 else { return }
        Console.stop("the solution used another thread, or Task.sleep. Use tasks, and sleep with node.clock.")
    }

    @discardableResult
    func start(_ body: @escaping Body) -> Task<Void, Never> {
        home.assumeIsolated { $0.start(body) }
    }

    func runJobs() {
        var count = 0
        while count < min(ready.count, Self.jobsPerTurn) {
            let job = ready[count]
            count += 1
            job.runSynchronously(on: asUnownedSerialExecutor())
        }
        ready.removeFirst(count)
    }

    /// Takes over the jobs that Swift would run on its thread pool, such as the children of task groups, as the
    /// simulator does.
    func replaceGlobalExecutor() {
        typealias Hook = @convention(thin) (UnownedJob, UnsafeRawPointer) -> Void
        guard let symbol = dlsym(dlopen(nil, RTLD_NOW), "swift_task_enqueueGlobal_hook") else {
            Console.stop("this Swift runtime has no hook for its global executor. Use Swift 6.3.")
        }
        Self.global = self
        let hook: Hook = { job, _ in Executor.global?.enqueue(job: job) }
        symbol.assumingMemoryBound(to: Hook?.self).pointee = hook
    }
}
