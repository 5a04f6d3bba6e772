import Harness

extension LabFailure {
    /// The same failure with the time of its evidence. A scenario may not notice a client's failure until much later.
    func observed(at time: VirtualTime) -> LabFailure {
        var failure = self
        failure.lastEvent = time
        failure.virtualTime = time.seconds
        return failure
    }
}
