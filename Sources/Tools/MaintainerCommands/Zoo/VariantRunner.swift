import Foundation
import GradePolicy

/// Tests variants on all cores, while the next program is being built.
struct VariantRunner {
    private var records: VariantResultCache
    private let isAfresh: Bool
    private let isQuick: Bool
    private let isShrinking: Bool
    private let seeksHarm: Bool
    /// By the variant's number, which counts from 1.
    private var running: [Int: VariantRun] = [:]
    private var ended: [Int: (result: VariantResult, isKept: Bool)] = [:]
    private var reported: Int = 0

    /// - Parameters:
    ///   - isAfresh: whether to ignore cached results.
    ///   - isQuick: whether a bug's expected test runs first, and the others only if it finds nothing.
    ///   - isShrinking: whether the run that killed a bug is made as small as possible.
    ///   - seeksHarm: whether a `HarmSearch` follows for each unsafe bug.
    init(isAfresh: Bool, isQuick: Bool, isShrinking: Bool, seeksHarm: Bool) {
        records = VariantResultCache(isQuick: isQuick, isShrinking: isShrinking, seeksHarm: seeksHarm)
        self.isAfresh = isAfresh
        self.isQuick = isQuick
        self.isShrinking = isShrinking
        self.seeksHarm = seeksHarm
    }

    /// - Parameter report: gets the result of each variant, in order, and whether it came from the cache.
    /// - Throws: `Interruption.Notice` after Ctrl-C.
    mutating func test(_ variants: [Variant], report: (VariantResult, Bool) -> Void) throws {
        defer {
            for variantRun in running.values { variantRun.giveUp() }
            running = [:]
        }
        let jobs = try jobs(for: variants)
        let unfair: Set<String> = try hiddenTestsThatFailTheReference(of: Set(jobs.map(\.variant.lab)))
        var planter = try Planter(weaving: jobs)
        for job in jobs {
            try collect(report)
            do {
                let planted = try planter.plant(job)
                try wait(report) { $0.hasFreeCore }
                note("running \(job.number) of \(variants.count): \(job.variant.name)")
                running[job.number] = try VariantRun(job, in: planted, isQuick: isQuick)
                running[job.number]?.ignoredTests = unfair
                running[job.number]?.seeksHarm = seeksHarm
            } catch let error as CommandError {
                ended[job.number] = (VariantResult(job.variant, problem: error.message), false)
            }
        }
        try wait(report) { $0.running.isEmpty }
    }

    /// A test that fails on the reference must be ignored, or it would appear to catch every bug.
    private func hiddenTestsThatFailTheReference(of labs: Set<String>) throws -> Set<String> {
        let folders: [String] = try FileManager.default.contentsOfDirectory(atPath: Kit.path("Tests/Hidden"))
        var failed: Set<String> = []
        for lab in labs.sorted() where folders.contains(where: { $0.hasPrefix(lab) }) {
            let program: VariantBuilder.Program = try VariantBuilder().buildReference(of: lab)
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

    /// The jobs for the variants that must run. Variants that fail to apply or have a cached result are completed
    /// immediately.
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
                ended[number] = (VariantResult(variant, problem: error.message), false)
            }
            return nil
        }
    }

    /// Running all tests against a variant takes several processes, and so the whole machine.
    private var hasFreeCore: Bool {
        running.values.allSatisfy(\.isQuick) && running.count < ProcessInfo.processInfo.activeProcessorCount
    }

    private mutating func wait(_ report: (VariantResult, Bool) -> Void, until isDone: (Self) -> Bool) throws {
        try collect(report)
        while !isDone(self) {
            usleep(5_000)
            try collect(report)
        }
    }

    /// Caches the finished results, and reports them in the order of the variants.
    private mutating func collect(_ report: (VariantResult, Bool) -> Void) throws {
        try Interruption.check()
        for (number, variantRun) in running {
            let result: VariantResult?
            do {
                result = try variantRun.result(isShrinking: isShrinking)
            } catch let error as CommandError {
                result = VariantResult(variantRun.variant, problem: error.message)
            }
            guard let result else { continue }
            try records.keep(result, of: variantRun.variant)
            running[number] = nil
            ended[number] = (result, false)
        }
        while let (result, isKept) = ended.removeValue(forKey: reported + 1) {
            reported += 1
            report(result, isKept)
        }
    }
}
