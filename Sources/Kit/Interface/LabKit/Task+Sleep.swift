// With these compilers the simulator cannot intercept `Task.sleep`, so these overloads make it cause a warning.
#if !(os(Linux) && compiler(>=6.3) && compiler(<6.5))
    extension Task where Success == Never, Failure == Never {
        /// Sleeps in real time, which a lab must not do.
        @available(*, deprecated, message: "Task.sleep waits in real time. Use node.clock.sleep(for:).")
        public static func sleep<C: Clock>(
            for duration: C.Instant.Duration, tolerance: C.Instant.Duration? = nil, clock: C = ContinuousClock()
        ) async throws {
            try await clock.sleep(for: duration, tolerance: tolerance)
        }

        /// Sleeps in real time, which a lab must not do.
        @available(*, deprecated, message: "Task.sleep waits in real time. Use node.clock.sleep(until:).")
        public static func sleep<C: Clock>(
            until deadline: C.Instant, tolerance: C.Instant.Duration? = nil, clock: C = ContinuousClock()
        ) async throws {
            try await clock.sleep(until: deadline, tolerance: tolerance)
        }

        /// Sleeps in real time, which a lab must not do.
        @available(*, deprecated, message: "Task.sleep waits in real time. Use node.clock.sleep(for:).")
        public static func sleep(nanoseconds duration: UInt64) async throws {
            try await SuspendingClock().sleep(for: .nanoseconds(duration))
        }
    }
#endif
