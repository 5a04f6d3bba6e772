import Foundation
import GradePolicy

/// Has the graders hunt variants, on all cores, while the next program is built.
struct VariantHunt {
    private var records: HuntRecords
    private let configuration: String
    private let isAfresh: Bool
    private let isQuick: Bool
    private let isShrinking: Bool
    /// By the variant's number, which counts from 1.
    private var running: [Int: RunningHunt] = [:]
    private var ended: [Int: (result: HuntResult, isKept: Bool)] = [:]
    private var reported: Int = 0
    /// Builds the ordinary graders, which confirm what a release build finds; nil if those make all runs.
    private let confirmer: VariantBuilder?

    /// - Parameters:
    ///   - isAfresh: whether to ignore the results of earlier hunts.
    ///   - isQuick: whether the test that a bug names runs first, and the others only if it finds nothing.
    ///   - isShrinking: whether the run that killed a bug is made as small as possible.
    init(configuration: String, isAfresh: Bool, isQuick: Bool, isShrinking: Bool) {
        records = HuntRecords(configuration: configuration, isQuick: isQuick, isShrinking: isShrinking)
        (self.configuration, self.isAfresh, self.isQuick) = (configuration, isAfresh, isQuick)
        self.isShrinking = isShrinking
        confirmer = configuration == "release" ? VariantBuilder(configuration: "debug") : nil
    }

    /// - Parameter report: gets the result of each variant, in order, and whether it is from an earlier hunt.
    /// - Throws: `Interruption.Notice` if the hunt was given up.
    mutating func hunt(_ variants: [Variant], report: (HuntResult, Bool) -> Void) throws {
        defer {
            for hunt in running.values { hunt.giveUp() }
            running = [:]
        }
        let jobs = try jobs(for: variants)
        let unfair: Set<String> = try hiddenTestsThatFailTheReference(of: Set(jobs.map(\.variant.lab)))
        var planter = try Planter(weaving: jobs, configuration: configuration)
        for job in jobs {
            try collect(report)
            do {
                let planted = try planter.plant(job)
                try wait(report) { $0.hasFreeCore }
                note("running \(job.number) of \(variants.count): \(job.variant.name)")
                running[job.number] = try RunningHunt(job, in: planted, isQuick: isQuick)
                running[job.number]?.ignoredTests = unfair
            } catch let error as CommandError {
                ended[job.number] = (HuntResult(job.variant, problem: error.message), false)
            }
        }
        try wait(report) { $0.running.isEmpty }
    }

    /// Such a test would seem to catch every bug.
    private func hiddenTestsThatFailTheReference(of labs: Set<String>) throws -> Set<String> {
        let folders: [String] = try FileManager.default.contentsOfDirectory(atPath: Kit.path("Tests/Hidden"))
        var failed: Set<String> = []
        for lab in labs.sorted() where folders.contains(where: { $0.hasPrefix(lab) }) {
            let program: VariantBuilder.Program = try VariantBuilder(configuration: configuration).buildReference(
                of: lab)
            defer { withExtendedLifetime(program) {} }
            let grader: Grader = Grader(bundle: program.path, lab: lab)
            let hidden: [String] = try grader.tests().filter { TestName($0).part == nil }
            failed.formUnion(try grader.outcome(of: hidden, environment: [:]).results.filter { !$0.passed }.map(\.test))
        }
        for test in failed.sorted() {
            note("warning: \(test) fails the reference, so it does not count. Run labs vet.")
        }
        return failed
    }

    /// The variants that must be run. The others end at once: they do not apply, or their result is known.
    private mutating func jobs(for variants: [Variant]) throws -> [Planter.Job] {
        let sources = try VariantSources()
        return try zip(1..., variants).compactMap { number, variant in
            try Interruption.check()
            do {
                let tree = try sources.tree(of: variant)
                guard !isAfresh, let known = try records.record(of: variant) else {
                    return Planter.Job(number: number, variant: variant, tree: tree)
                }
                ended[number] = (known, true)
            } catch let error as CommandError {
                ended[number] = (HuntResult(variant, problem: error.message), false)
            }
            return nil
        }
    }

    /// A hunt with all tests has several processes, so it takes the whole machine.
    private var hasFreeCore: Bool {
        running.values.allSatisfy(\.isQuick) && running.count < ProcessInfo.processInfo.activeProcessorCount
    }

    private mutating func wait(_ report: (HuntResult, Bool) -> Void, until isDone: (Self) -> Bool) throws {
        try collect(report)
        while !isDone(self) {
            usleep(5_000)
            try collect(report)
        }
    }

    /// Keeps the results of the hunts that are over, and reports those whose turn has come.
    private mutating func collect(_ report: (HuntResult, Bool) -> Void) throws {
        try Interruption.check()
        for (number, hunt) in running {
            let result: HuntResult?
            do {
                result = try hunt.result(isShrinking: isShrinking, confirmedBy: confirmer)
            } catch let error as CommandError {
                result = HuntResult(hunt.variant, problem: error.message)
            }
            guard let result else { continue }
            try records.keep(result, of: hunt.variant)
            (running[number], ended[number]) = (nil, (result, false))
        }
        while let (result, isKept) = ended.removeValue(forKey: reported + 1) {
            reported += 1
            report(result, isKept)
        }
    }
}
