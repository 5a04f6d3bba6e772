import Foundation

/// Lets the graders hunt one variant, while the next is built.
struct VariantHunt {
    private var builder: VariantBuilder
    private var records: HuntRecords
    private let isAfresh: Bool
    private let isQuick: Bool
    private let isShrinking: Bool
    private var hunt: Hunt?

    /// A variant whose graders run.
    private struct Hunt {
        let variant: Variant
        let grader: Grader
        let runs: [Grader.Run]
        let start: Date
    }

    /// - Parameters:
    ///   - isAfresh: whether to hunt what an earlier hunt knows the end of.
    ///   - isQuick: whether the test that a bug names goes first, and the others only after what it misses.
    ///   - isShrinking: whether the run that killed a bug is made as small as possible.
    init(configuration: String, isAfresh: Bool, isQuick: Bool, isShrinking: Bool) {
        builder = VariantBuilder(configuration: configuration)
        records = HuntRecords(configuration: configuration, isQuick: isQuick, isShrinking: isShrinking)
        self.isShrinking = isShrinking
        self.isAfresh = isAfresh
        self.isQuick = isQuick
    }

    /// - Parameter report: gets what came of each variant, in order, and whether it is from an earlier hunt.
    /// - Throws: `Interruption.Notice` if the hunt was given up.
    mutating func hunt(_ variants: [Variant], report: (HuntResult, Bool) -> Void) throws {
        defer { hunt?.runs.forEach { $0.giveUp() } }
        let sources = try VariantSources()
        for (number, variant) in variants.enumerated() {
            do {
                let tree = try sources.tree(of: variant)
                if !isAfresh, let known = try records.record(of: variant) {
                    try finish(report)
                    report(known, true)
                    continue
                }
                progress("\(number + 1) of \(variants.count): \(variant.name)")
                let bundle = try builder.build(variant, from: tree)
                try finish(report)
                let grader = Grader(bundle: bundle, lab: variant.lab)
                let runs =
                    if isQuick, case .caught(let test) = variant.promise {
                        [try grader.start([test], environment: Self.environment)]
                    } else {
                        try grader.startAll(environment: Self.environment)
                    }
                hunt = Hunt(variant: variant, grader: grader, runs: runs, start: Date())
            } catch let error as CommandError {
                try finish(report)
                report(HuntResult(variant, problem: error.message), false)
            }
        }
        try finish(report)
    }

    /// Each process of a bug that blocks its thread waits so long, test after test.
    private static let patience = ProcessInfo.processInfo.environment["LAB_WATCHDOG"] ?? "3"
    private static let environment = ["LAB_FAILURES": "1", "LAB_WATCHDOG": patience]

    /// Waits for the graders that run, if any.
    private mutating func finish(_ report: (HuntResult, Bool) -> Void) throws {
        guard let ended = hunt else { return }
        var outcome = try ended.grader.finish(ended.runs, environment: Self.environment)
        if isQuick, case .caught = ended.variant.promise, outcome.results.allSatisfy({ $0.finding == nil }) {
            let others = try ended.grader.startAll(environment: Self.environment)
            hunt = Hunt(variant: ended.variant, grader: ended.grader, runs: others, start: ended.start)
            outcome = try ended.grader.finish(others, environment: Self.environment)
        }
        hunt = nil
        var hunted = HuntResult(ended.variant, outcome: outcome, seconds: Date().timeIntervalSince(ended.start))
        if isShrinking, let killer = hunted.killers.first(where: { !$0.isWarning }) {
            hunted.shrunk = ShrunkRun(of: killer, in: ended.grader.bundle)
        }
        try records.keep(hunted, of: ended.variant)
        report(hunted, false)
    }

    private func progress(_ text: String) {
        FileHandle.standardError.write(Data("hunting \(text)\n".utf8))
    }
}
