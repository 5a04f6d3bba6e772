import Foundation
import StudentCommands

/// Searches for false alarms: runs each correct alternative with fresh seeds until its share of the time is up.
struct FalseAlarmSearch {
    let minutes: Double
    let firstSeed: UInt64

    private let cores: Int = ProcessInfo.processInfo.activeProcessorCount

    /// - Parameter report: gets the result of each variant, in order.
    /// - Throws: `Interruption.Notice` after Ctrl-C.
    func test(_ variants: [Variant], report: (VariantResult) -> Void) throws {
        if let other = variants.first(where: { !$0.isAlternative }) {
            let kind: String = other.isBug ? "a bug" : "unfinished"
            throw CommandError("--minutes is for correct alternatives, but \(other.name) is \(kind).", status: 2)
        }
        let end = Date() + minutes * 60
        var planter = try Planter(weaving: [])
        let sources = try VariantSources()
        note("the seeds begin at \(firstSeed)")
        for (index, variant) in variants.enumerated() {
            try Interruption.check()
            do {
                let job = Planter.Job(number: index + 1, variant: variant, tree: try sources.tree(of: variant))
                let variantRun = VariantRun(job, in: try planter.plant(job))
                note("running \(job.number) of \(variants.count): \(variant.name)")
                let deadline = Date() + end.timeIntervalSinceNow / Double(variants.count - index)
                report(variantRun.result(of: try run(variantRun, until: deadline), isShrinking: false))
            } catch let error as CommandError {
                report(VariantResult(variant, problem: error.message))
            }
        }
    }

    /// Keeps every core busy until the deadline or a failure. Each core runs at least one batch.
    private func run(_ variantRun: VariantRun, until deadline: Date) throws -> Grader.RunResults {
        var seeds = FreshSeeds(
            for: try variantRun.grader.tests(), searches: try variantRun.grader.searchTests(), from: firstSeed)
        var outcome = Grader.RunResults()
        var running: [(run: Grader.Run, batch: FreshSeeds.Batch, start: Date)] = []
        defer { for (run, _, _) in running { run.kill() } }
        func environment(of batch: FreshSeeds.Batch) -> [String: String] {
            variantRun.environment.merging(["LAB_SEED": "\(batch.seed)", "LAB_RERUNS": "0"]) { $1 }
        }
        func start() throws {
            let batch = seeds.next()
            running.append(
                (try variantRun.grader.start(batch.tests, environment: environment(of: batch)), batch, Date()))
        }
        for _ in 0..<cores { try start() }
        while !running.isEmpty {
            try Interruption.check()
            guard let index = running.firstIndex(where: \.run.isOver) else {
                usleep(5_000)
                continue
            }
            let (run, batch, since) = running.remove(at: index)
            let ended = try variantRun.grader.finish([run], environment: environment(of: batch))
            outcome.results += ended.results
            outcome.deaths += ended.deaths
            seeds.didSpend(Date().timeIntervalSince(since), on: batch)
            if Date() < deadline, outcome.deaths.isEmpty, outcome.results.allSatisfy(\.passed) { try start() }
        }
        return outcome
    }
}
