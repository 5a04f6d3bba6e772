import Experiments

/// How far a search has come in one test, so that the next search makes only new runs.
package struct Corpus: Codable, Sendable {
    /// The seeds from 1 to this one have run.
    private(set) var lastSeed: UInt64 = 0

    mutating func next() -> Experiment {
        lastSeed &+= 1
        return Experiment(seed: lastSeed)
    }
}
