import Foundation

/// Catches real sleeps in Swift 6.2, whose runtime hands them to these hooks instead of asking the executor.
enum TimerHooks {
    private typealias Delay = @convention(thin) (UInt64, UnownedJob) -> Void
    private typealias DelayHook = @convention(thin) (UInt64, UnownedJob, UnsafeRawPointer) -> Void
    private typealias Deadline = @convention(thin) (Int64, Int64, Int64, Int64, Int32, UnownedJob) -> Void
    private typealias DeadlineHook =
        @convention(thin) (Int64, Int64, Int64, Int64, Int32, UnownedJob, UnsafeRawPointer) -> Void

    static func install() {
        let delay: DelayHook = { nanoseconds, job, original in
            if TimerHooks.refuseSleep() { return }
            unsafeBitCast(original, to: Delay.self)(nanoseconds, job)
        }
        let deadline: DeadlineHook = { seconds, nanoseconds, leeway, leewayNanoseconds, clock, job, original in
            if TimerHooks.refuseSleep() { return }
            unsafeBitCast(original, to: Deadline.self)(seconds, nanoseconds, leeway, leewayNanoseconds, clock, job)
        }
        let program = dlopen(nil, RTLD_NOW)
        dlsym(program, "swift_task_enqueueGlobalWithDelay_hook")?
            .assumingMemoryBound(to: DelayHook?.self).pointee = delay
        dlsym(program, "swift_task_enqueueGlobalWithDeadline_hook")?
            .assumingMemoryBound(to: DeadlineHook?.self).pointee = deadline
    }

    /// Fails the run. Returns false if the sleep is not part of one.
    private static func refuseSleep() -> Bool {
        guard RunThread.isCurrent, let simulator = GlobalExecutorHook.simulator else { return false }
        simulator.fail(.realSleep, machine: simulator.machineForGlobalJob)
        return true
    }
}
