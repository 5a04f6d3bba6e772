import Experiments

/// The progress of the search in one test, saved so that the next search does not repeat runs.
package struct Corpus: Codable, Sendable {
    /// The seeds from 1 to this one have run.
    private(set) var lastSeed: UInt64 = 0

    mutating func next() -> Experiment {
        lastSeed &+= 1
        return Experiment(seed: lastSeed)
    }
}
