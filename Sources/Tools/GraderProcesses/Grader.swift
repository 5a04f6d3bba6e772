import CourseFile
import Foundation
import GradePolicy
import RunRecord

/// The built test bundle, run as a process of its own.
package struct Grader {
    package let bundle: String
    /// The lab whose tests to run, hidden ones included: `Lab2`, `Lab3`, or a part such as `Lab2A`; nil for all labs.
    package var lab: String?

    package init(bundle: String, lab: String? = nil) {
        self.bundle = bundle
        self.lab = lab
    }

    /// Runs the lab's graders, all of which must pass.
    /// - Parameters:
    ///   - filter: `Target.Class/method`; nil for all of the lab.
    ///   - processes: the number of processes if there is no filter. Test durations vary widely, so three processes
    ///     keep two cores busy better than two.
    ///   - environment: variables to add.
    /// - Returns: a result for each (test, seed).
    /// - Throws: `CommandError` if the bundle can't be run or a test fails.
    @discardableResult
    package func run(filter: String? = nil, processes: Int = 3, environment: [String: String]) throws -> [ResultLine] {
        let runs =
            try filter.map { [try start([$0], environment: environment)] }
            ?? startAll(processes, environment: environment)
        let results = try runs.flatMap { try $0.finish() }
        if let failed = results.first(where: { !$0.passed }) {
            throw CommandError("\(failed.test) failed with seed \(failed.seed); run it with swift test to see why.")
        }
        let status = runs.map(\.status).first { $0 != 0 } ?? 0
        guard status == 0, !results.isEmpty else {
            throw CommandError("\(bundle) ended with status \(status) and \(results.count) results.")
        }
        return results
    }

    /// Starts all tests of the lab in several processes, without checking their results.
    package func startAll(_ processes: Int = 3, environment: [String: String] = [:]) throws -> [Run] {
        try start(tests(), processes: processes, environment: environment)
    }

    /// Starts tests, distributing them round-robin over several processes.
    package func start(_ tests: [String], processes: Int, environment: [String: String]) throws -> [Run] {
        try (0..<min(processes, tests.count)).map { share in
            let shared = tests.enumerated().filter { $0.offset % processes == share }.map(\.element)
            return try start(shared, environment: environment)
        }
    }

    /// The results of runs that were started together.
    package struct RunResults {
        /// The result of each (test, seed) pair.
        package var results: [ResultLine] = []
        /// A description of each process that ended unexpectedly. A crash or a blocked thread in lab code is reported
        /// in `results` instead.
        package var deaths: [String] = []

        package init() {}
    }

    /// Waits for runs that were started together. If lab code ends a process, its remaining tests run in a new one.
    /// - Throws: `Interruption.Notice` on an interruption.
    package func finish(_ runs: [Run], environment: [String: String] = [:]) throws -> RunResults {
        var outcome = RunResults()
        defer { for run in runs { run.kill() } }
        for var run in runs {
            while true {
                let results = try run.finish()
                outcome.results += results
                guard let next = try restart(run, after: results, environment: environment) else {
                    if let death = run.death(after: results) { outcome.deaths.append(death) }
                    break
                }
                run = next
            }
        }
        return outcome
    }

    /// Starts the remaining tests of a process that lab code has crashed or blocked.
    /// - Returns: nil if there are none.
    package func restart(_ run: Run, after results: [ResultLine], environment: [String: String]) throws -> Run? {
        let missing = run.missing(in: results)
        guard results.last?.endedProcess == true, !missing.isEmpty else { return nil }
        return try start(missing, environment: environment)
    }

    /// A grader process that has been started.
    package struct Run {
        fileprivate let process: Subprocess
        fileprivate let folder: TemporaryFolder
        package let tests: [String]

        package var status: Int32 { process.wait() }

        package var isOver: Bool { !process.isRunning }

        /// Whether the process ended because it was asked to.
        package var wasInterrupted: Bool { process.wasSignaled && [SIGTERM, SIGINT].contains(status) }

        /// Waits for the process to exit.
        /// - Returns: the result of each (test, seed) pair.
        /// - Throws: `Interruption.Notice` on an interruption.
        package func finish() throws -> [ResultLine] {
            defer { folder.remove() }
            while !isOver, !Interruption.isAsked { usleep(20_000) }
            if Interruption.isAsked { kill() }
            try Interruption.check()
            process.wait()
            return resultsSoFar
        }

        /// The result of each (test, seed) pair that has run.
        package var resultsSoFar: [ResultLine] {
            var offset = 0
            return results(from: &offset)
        }

        /// The results that it has written after `offset`, which then advances past them.
        package func results(from offset: inout Int) -> [ResultLine] {
            let newline = UInt8(ascii: "\n")
            let bytes = (try? Data(contentsOf: folder.url(of: "results.jsonl")))?.dropFirst(offset) ?? Data()
            // A process that died, or still writes, may have left half a line.
            guard let end = bytes.lastIndex(of: newline) else { return [] }
            offset += bytes[...end].count
            return bytes[..<end].split(separator: newline).compactMap {
                try? JSONDecoder().decode(ResultLine.self, from: $0)
            }
        }

        /// Kills the process and its group without waiting. Its result is then unknown.
        package func kill() {
            if !isOver { Foundation.kill(-process.processIdentifier, SIGKILL) }
            folder.remove()
        }

        /// Interrupts the process, waits for it to exit, and discards its results.
        package func giveUp() {
            process.interrupt()
            process.wait()
            folder.remove()
        }

        /// The tests without any result.
        fileprivate func missing(in results: [ResultLine]) -> [String] {
            let known = Set(results.map(\.test))
            return tests.filter { !known.contains($0) }
        }

        /// Describes an unexpected exit; nil if the process ran all tests and its status matches their results, or if
        /// lab code ended it.
        fileprivate func death(after results: [ResultLine]) -> String? {
            let missing = missing(in: results)
            let isSignal = process.wasSignaled
            if results.last?.endedProcess == true { return nil }
            if missing.isEmpty, !isSignal, status == (results.allSatisfy(\.passed) ? 0 : 1) { return nil }
            let end = isSignal ? "died of signal \(status)" : "ended with status \(status)"
            return "a grader process \(end), \(missing.count) of its \(tests.count) tests without a result"
        }
    }

    /// Starts some tests in a single process with `LAB_JOBS=1`, because the caller manages parallelism.
    /// - Parameter output: receives all that the process prints.
    package func start(_ tests: [String], environment: [String: String] = [:], output: FileHandle = .nullDevice) throws
        -> Run
    {
        let program: Subprocess.Executable = try program()
        let folder: TemporaryFolder = try TemporaryFolder()
        let own: [String: String] = ["LAB_RESULTS": "\(folder.path)/results.jsonl", "LAB_JOBS": "1", "LAB_STEP": ""]
        let process: Subprocess = try Subprocess(
            program, arguments: [tests.joined(separator: ",")], environment: own.merging(environment) { $1 },
            output: .file(output), error: .file(output))
        return Run(process: process, folder: folder, tests: tests)
    }

    /// The names of the lab's tests that are enabled in the profile and the course.
    package func tests() throws -> [String] {
        guard Profile.chosen != .standard || Course.current != Course() else { return try listedTests() }
        let tests = try survey().filter {
            $0.points(in: .current, profile: .chosen) != nil
        }.map(\.test)
        guard !tests.isEmpty else {
            let excluder = Course.current == Course() ? "the profile \(Profile.chosen.rawValue)" : "the course"
            throw CommandError("\(excluder) has no tests of \(lab ?? "any lab").", status: 2)
        }
        return tests
    }

    /// The metadata of the lab's tests, obtained without running them.
    package func survey() throws -> [SurveyLine] {
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        let file: URL = folder.url(of: "survey.jsonl")
        _ = try start(listedTests(), environment: [SurveyLine.variable: file.path, "LAB_SEEDS": ""]).finish()
        let lines = ((try? Data(contentsOf: file)) ?? Data()).split(separator: 0x0a)
        return try lines.map { try JSONDecoder().decode(SurveyLine.self, from: $0) }
    }

    /// The names of all tests of the lab.
    package func listedTests() throws -> [String] {
        let listing: Subprocess = try Subprocess(program(), arguments: ["--list-tests"], output: .pipe)
        let text: String = try listing.collectOutput()
        // WrongSolution.c has refused to run, and says why.
        if listing.wait() == EX_CONFIG {
            throw CommandError(text.trimmingPrefix("error: ").trimmingCharacters(in: .newlines), status: 2)
        }
        let tests = text.split(separator: "\n").map(String.init).filter { isOfLab($0) }
        guard !tests.isEmpty else {
            throw CommandError("\(bundle) has no tests of \(lab ?? "any lab").", status: 2)
        }
        return tests
    }

    private func isOfLab(_ test: String) -> Bool {
        guard test.contains("/") else { return false }
        return lab.map { test.hasPrefix($0) } ?? (LabName.lab(of: test) != nil)
    }

    private func program() throws -> Subprocess.Executable {
        guard FileManager.default.isExecutableFile(atPath: bundle) else {
            throw CommandError("\(bundle) cannot be run: there is no such program; build it first.", status: 2)
        }
        return .graders(bundle)
    }
}
