/// What outlives a run that ends the process. Only the run's thread and forked copies use it.
package enum CurrentRun {
    nonisolated(unsafe) package static var world: World?
    /// The safety violation that the run is continuing past, if any; see `RestOfTest`.
    nonisolated(unsafe) static var precursor: LabFailure?
    /// What the run has captured for `labs replay --variables`.
    nonisolated(unsafe) package static var requestedVariables: ServerVariables?
}

extension World {
    /// The failure that has already ended the run, if any. The solution still runs while its tasks are cancelled.
    package var earlierFailure: LabFailure? {
        guard case .failure(let failure as LabFailure)? = simulator.ending else { return nil }
        return failure
    }
}
