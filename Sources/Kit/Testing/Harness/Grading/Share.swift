/// The runs that one process makes. The runs of all shared tests are assigned round-robin, test by test and seed by
/// seed. Share 0 belongs to the process that started the others.
struct Share: Equatable {
    /// The variable that makes a process a worker. Its value is a share such as `1/4`.
    static let variable: String = "LAB_SHARE"

    let number: Int
    let count: Int

    /// Returns the number of the share to which a run is assigned. The very first run finishes before any worker
    /// starts.
    /// - Parameters:
    ///   - seed: the seed's index among the seeds.
    ///   - test: the test's index among the shared tests.
    ///   - seeds: how many seeds each test has.
    ///   - count: how many shares there are.
    static func number(ofSeed seed: Int, test: Int, seeds: Int, among count: Int) -> Int {
        max(test * seeds + seed - 1, 0) % count
    }
}
