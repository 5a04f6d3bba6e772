import Foundation
import KitSupport

/// A run, by the indexes of its test and its seed.
struct RunNumber: Codable, Comparable, Hashable {
    let test: Int
    let seed: Int

    static func < (left: RunNumber, right: RunNumber) -> Bool { (left.test, left.seed) < (right.test, right.seed) }
}

/// The runs that no worker has taken yet, in an unnamed file that the workers share. It only decides who does the
/// work. The parent process decides which runs count.
struct RunQueue {
    /// The state of one test.
    struct Progress: BitwiseCopyable {
        var nextSeed: Int = 0
        /// The number of its runs that have been taken and are not finished.
        var running: Int = 0
        var budget: FailureBudget = FailureBudget()
        var isSpent: Bool = false
        /// Whether the parent has a run of the first seed, and wants only a second one to compare it with.
        var hasFirstRun: Bool = false

        /// The state of a test whose first seed needs no further run.
        static func after(_ first: RunVerdict) -> Progress {
            var progress: Progress = Progress(nextSeed: 1, running: 1)
            progress.finish(first)
            return progress
        }

        /// Takes the index of the next seed, unless the budget is spent.
        /// - Parameter onlyAlone: whether to leave the test to another worker that is running it.
        mutating func take(from seeds: Range<Int>, onlyAlone: Bool) -> Int? {
            let index: Int = max(nextSeed, seeds.lowerBound)
            guard seeds.contains(index), !isSpent, running == 0 || !onlyAlone else { return nil }
            nextSeed = index + 1
            running += 1
            return index
        }

        /// Runs can finish in any order. Once they have spent the budget, the parent needs only seeds that were taken.
        mutating func finish(_ verdict: RunVerdict) {
            running -= 1
            if budget.isSpent(after: verdict) { isSpent = true }
        }
    }

    let file: FileHandle

    /// Changes a test's state under a lock. If that fails, the worker exits, and the parent makes the runs.
    func update<Value>(_ test: Int, _ change: (inout Progress) -> Value) -> Value {
        let descriptor: Int32 = file.fileDescriptor
        let size: Int = MemoryLayout<Progress>.size
        let offset: off_t = off_t(test * MemoryLayout<Progress>.stride)
        var progress: Progress = Progress()
        let value: Value? = FileLock.holding(file) {
            guard pread(descriptor, &progress, size, offset) == size else { return nil }
            let value: Value = change(&progress)
            return pwrite(descriptor, &progress, size, offset) == size ? .some(value) : nil
        }
        guard let value else { _exit(0) }
        return value
    }
}
