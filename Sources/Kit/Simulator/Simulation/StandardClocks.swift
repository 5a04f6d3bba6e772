import CPlatform

/// Makes `Date()`, `ContinuousClock` and the system's other clocks show virtual time on the run's thread.
///
/// Other threads, such as the watchdog's, keep the real time. On the portable path, a reading is only noticed.
enum StandardClocks {
    /// Call it on the run's thread.
    static func follow(_ simulator: Simulator) {
        guard simulator.takesOverClocks else { return }
        quorum_set_clock_source { nanoseconds in
            guard let simulator = GlobalExecutorHook.simulator else { return false }
            guard simulator.currentMachine != nil || !simulator.isShowingProgress else { return false }
            if !quorum_has_virtual_clocks() { simulator.didReadRealClock?() }
            // An invariant runs on no machine.
            nanoseconds.pointee = (simulator.currentMachine?.localTime ?? simulator.now).nanoseconds
            return true
        }
    }

    /// Gives the calling thread the real time again. A signal handler may call this.
    static func restore() { quorum_set_clock_source(nil) }
}
