import Experiments

/// What a search has covered in one test, so that the next one makes only new runs.
package struct Corpus: Codable, Sendable {
    /// The seeds from 1 to this one have run.
    private var lastSeed: UInt64 = 0
    /// Hashes of the abstract states that those runs reached.
    var states: Set<UInt64> = []

    mutating func next() -> Experiment {
        lastSeed &+= 1
        var experiment = Experiment(seed: lastSeed)
        experiment.wantsStates = true
        return experiment
    }
}
