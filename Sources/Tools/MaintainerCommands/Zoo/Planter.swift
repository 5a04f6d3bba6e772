import Foundation

/// Provides a test program for each variant. Variants of the same lab and base solution can be compiled into one
/// program.
struct Planter {
    /// A test program, and the variables that make it run one variant.
    struct Planted {
        let program: VariantBuilder.Program
        var environment: [String: String] = [:]
    }

    /// A variant to test.
    struct Job {
        /// A unique positive ID.
        let number: Int
        let variant: Variant
        let tree: SourceTree
    }

    private struct Group: Hashable {
        let lab: String
        let referenceLab: String
        /// The alternative solution that this group's variants are based on; nil for the reference.
        let base: URL?
    }

    private let builder: VariantBuilder
    /// The variants of each group whose shared program has not been built yet.
    private var groups: [Group: [Job]] = [:]
    /// The shared program of each variant that has been built but not yet requested, by job number.
    private var woven: [Int: VariantBuilder.Program] = [:]

    /// Combines (weaves) all jobs but the correct alternatives. If weaving lost a change by mistake, a bug would
    /// survive and be noticed, whereas a correct alternative would silently pass untested.
    init(weaving jobs: [Job]) throws {
        try self.init(weaving: jobs.filter { !$0.variant.isAlternative }, builder: VariantBuilder())
    }

    /// - Parameter jobs: the variants that may be woven into one program.
    init(weaving jobs: [Job], builder: VariantBuilder) throws {
        self.builder = builder
        for job in jobs { groups[try Self.group(of: job.variant), default: []].append(job) }
    }

    private static func group(of variant: Variant) throws -> Group {
        Group(lab: variant.lab, referenceLab: variant.referenceLab, base: try variant.base()?.file)
    }

    /// - Returns: nil if the variant needs a build of its own.
    mutating func plantWoven(_ job: Job) throws -> Planted? {
        if let bugs = groups.removeValue(forKey: try Self.group(of: job.variant)), bugs.count > 1 {
            try weave(bugs, of: job.variant.lab)
        }
        guard let program = woven.removeValue(forKey: job.number) else { return nil }
        return Planted(program: program, environment: [WovenSolution.variable: "\(job.number)"])
    }

    /// - Throws: `CommandError` if the variant does not compile.
    mutating func plant(_ job: Job) throws -> Planted {
        if let planted = try plantWoven(job) { return planted }
        switch try builder.build(job.tree, named: job.variant.name, for: job.variant.lab) {
        case .built(let program): return Planted(program: program)
        case .failed(let outcome):
            throw CommandError("it does not compile: \(outcome.errors.first ?? "see swift build")")
        }
    }

    /// Builds as many of the variants as possible into one program. Those that the compiler rejects are left out.
    private mutating func weave(_ jobs: [Job], of lab: String) throws {
        let all = try CourseLab.all()
        let labs = CourseLab.closure(of: all.filter { $0.number == lab }, in: all)
        let solutions = try jobs.map { job in
            try Interruption.check()
            return job.tree.texts.filter { path, _ in labs.contains { path.hasPrefix("\($0.name)/") } }
        }
        let visible = all.filter { !$0.isOnTrack || labs.contains(where: \.isOnTrack) }
        let interfaces = [Kit.path("Sources/Kit/Interface/LabKit")] + visible.map { "\($0.folder)/Contract" }
        let base = WeavingBase(commonTo: solutions, interfaces: interfaces.flatMap(Kit.swiftSources))
        var bugs = zip(jobs, solutions).compactMap { try? WovenBug(number: $0.number, texts: $1, base: base) }
        while bugs.count > 1 {
            note("weaving \(bugs.count) of \(jobs.count) variants of \(lab) into one build")
            let solution = WovenSolution(bugs, in: base)
            switch try builder.build(SourceTree(texts: solution.texts), named: "\(bugs.count) variants", for: lab) {
            case .built(let program):
                for bug in bugs { woven[bug.number] = program }
                return
            case .failed(let outcome):
                let culprits = solution.culprits(in: outcome.lines)
                bugs.removeAll { culprits.contains($0.number) }
            }
        }
    }
}
