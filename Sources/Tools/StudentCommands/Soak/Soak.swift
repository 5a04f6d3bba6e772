import GradePolicy
import Experiments
import Foundation

/// `labs soak`: many seeds of each test. Each distinct failure is kept, and tried first the next time.
/// - Returns: the status to exit with: 0 if nothing failed, 1 if something did.
func soak(_ arguments: inout Arguments) throws -> Int32 {
    let options = try SoakOptions(&arguments)
    let note = ProgressNote()
    defer { note.end() }
    let solution = try PreparedSolution(for: options.name, graders: options.graders, note, selecting: options.tests)
    let sweep = Sweep(
        bundle: solution.bundle, tests: solution.tests, seeds: options.seeds, keepingIn: ".labs/failures", note)
    Interruption.watch()
    let start = ContinuousClock.now
    let stillFailing = try sweep.tryKept()
    note.end()
    if let stillFailing { print(stillFailing) }

    var peaks: [Int?] = []
    var done = 0
    for seeds in options.rounds {
        // Two seeds of every test show how long the rest will take.
        let isSplit: Bool = done == 0 && seeds.count > 2
        if isSplit { try sweep.run(1...2) }
        try sweep.run(isSplit ? 3...seeds.upperBound : seeds)
        note.end()
        peaks.append(sweep.peakMemory)
        if Interruption.isAsked { break }
        done = Int(seeds.upperBound)
        if done < options.seeds { print(sweep.summary(seeds: done)) }
        fflush(nil)
    }
    let report = SoakReport(tallies: sweep.tallies, failures: sweep.failures)
    print(report.text)
    print(sweep.summary(seeds: done, of: options.seeds))
    print(
        "\(counted(report.runs, "run")) of \(counted(report.tests, "test")) in \(Int((.now - start) / .seconds(1))) s")
    guard !report.hasFailed else { return 1 }
    // Memory use always grows during a process's first runs, so check only long soaks for leaks.
    if options.seeds >= 1000 { try checkMemory(peaks) }
    return 0
}

/// Checks for a memory leak, such as crashed servers that are never freed. The last round has about ten times as many
/// seeds as the previous one, so a leak would raise its peak memory.
private func checkMemory(_ peaks: [Int?]) throws {
    guard peaks.count > 1, let last = peaks[peaks.count - 1], let earlier = peaks[peaks.count - 2] else { return }
    func megabytes(_ bytes: Int) -> Int { bytes / 1_048_576 }
    guard Double(last) < 1.1 * Double(earlier) + 4 * 1_048_576 else {
        throw CommandError(
            "memory grew from \(megabytes(earlier)) to \(megabytes(last)) MB, which suggests a leak.")
    }
}

/// The command-line options of `labs soak`.
struct SoakOptions {
    /// `Lab2`, a test's name, or nil for all.
    let name: String?
    let seeds: Int
    let graders: String?

    init(_ arguments: inout Arguments) throws {
        let text = try arguments.option("--seeds") ?? "2000"
        guard let seeds = Int(text), (1...1_000_000).contains(seeds) else {
            throw CommandError("--seeds \(text) is not a number of seeds; write a number from 1 to 1000000.", status: 2)
        }
        self.seeds = seeds
        graders = try arguments.option("--graders")
        let words = try arguments.rest()
        guard words.count <= 1 else {
            throw CommandError("name one lab, one test, or nothing for all tests.", status: 2)
        }
        name = words.first
    }

    /// The tests that `name` selects.
    func tests(in bundle: String) throws -> [String] {
        if let name, LabName(name) == nil { return [try TestLookup.find(name, in: bundle)] }
        let tests: [String] = try Grader(bundle: bundle, lab: name).tests()
        guard let go = ChosenSolution.current.go else { return tests }
        // `labs test` leaves the same tests out.
        let course: MITCourse? = name == nil ? try go.survey() : nil
        return tests.filter { !Limitation.ofMITsGo.leavesOut(test: $0) && course?.includes(test: $0) != false }
    }

    /// Every test gets some seeds before any gets many, so an interrupted soak covers them all. Each round has nine
    /// times as many as all before it.
    var rounds: [ClosedRange<UInt64>] {
        let ends = [seeds / 100, seeds / 10].filter { $0 >= 10 } + [seeds]
        return zip([0] + ends, ends).map { UInt64($0 + 1)...UInt64($1) }
    }
}
