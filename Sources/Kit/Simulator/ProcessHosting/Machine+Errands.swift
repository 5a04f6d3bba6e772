import Simulation

extension Machine {
    /// Wakes an errand that sleeps, and runs it until it suspends again. See `runErrand`.
    package func resumeErrand(_ sleeper: UnsafeContinuation<Void, any Error>, isCancelled: Bool) {
        perform { sleeper.resume(with: isCancelled ? .failure(CancellationError()) : .success(())) }
        simulator?.runErrands()
    }
}
