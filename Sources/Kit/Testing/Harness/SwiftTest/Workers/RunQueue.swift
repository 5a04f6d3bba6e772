import Foundation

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
        mutating func finish(_ result: RunResult) {
            running -= 1
            if budget.isSpent(after: result) { isSpent = true }
        }
    }

    let file: FileHandle

    /// Changes a test's state under a lock. If that fails, the worker exits, and the parent makes the runs.
    func update<Value>(_ test: Int, _ change: (inout Progress) -> Value) -> Value {
        let descriptor: Int32 = file.fileDescriptor
        let size: Int = MemoryLayout<Progress>.size
        let offset: off_t = off_t(test * MemoryLayout<Progress>.stride)
        var progress: Progress = Progress()
        // Unlike `flock`, this lock excludes processes that have inherited the same open file.
        guard lockf(descriptor, F_LOCK, 0) == 0, pread(descriptor, &progress, size, offset) == size else { _exit(0) }
        let value: Value = change(&progress)
        guard pwrite(descriptor, &progress, size, offset) == size, lockf(descriptor, F_ULOCK, 0) == 0 else { _exit(0) }
        return value
    }
}

extension RunQueue {
    /// Returns nil if no temporary file can be written. The file is positioned at its end, so lab code reads no input.
    init?(_ tests: [Progress]) {
        guard let stream = tmpfile() else { return nil }
        defer { fclose(stream) }
        file = FileHandle(fileDescriptor: dup(fileno(stream)), closeOnDealloc: true)
        guard (try? file.write(contentsOf: tests.withUnsafeBytes { Data($0) })) != nil else { return nil }
    }
}
