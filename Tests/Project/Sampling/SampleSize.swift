import Foundation

/// How many seeded cases a randomised test tries: `sample` by default, and `full` with `FULL_SIZE=1`, which
/// `make test-all` sets.
package func sampleSize<Count: BinaryInteger>(_ sample: Count, of full: Count) -> Count {
    ProcessInfo.processInfo.environment["FULL_SIZE"] == "1" ? full : sample
}
