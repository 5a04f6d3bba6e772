import Foundation
import Weaving

/// Makes one build that holds all mutants of a lab.
///
/// `Tools/Mutator` finds the mutants with the toolchain's SwiftSyntax. It writes a copy of the source in which each
/// function has one body for each of its mutants, behind a switch. Mutants that do not compile are removed, and the
/// rest is built again.
struct MutantMaker {
    static let home = Kit.path(".build/mutants")
    private static let mutator = home + "/mutator"
    private static let solution = home + "/solution"
    private static let scratch = home + "/build"

    let lab: MutantLab
    /// The mutants that compile. Set by `build()`.
    private(set) var compiled: [Mutant] = []
    /// The mutants that do not compile, with the compiler's error.
    private(set) var dropped: [(mutant: Mutant, reason: String)] = []

    init(lab: MutantLab) {
        self.lab = lab
    }

    /// All mutants, whether they compile or not.
    func list() throws -> [Mutant] {
        try MutatorProgram.build(at: Self.mutator)
        return try Self.numbered(mutate([])).filter(lab.owns)
    }

    /// Builds the graders with the mutated copy.
    /// - Returns: the path of a separate copy of the bundle.
    mutating func build() throws -> String {
        try MutatorProgram.build(at: Self.mutator)
        let files = FileManager.default
        try files.createDirectory(atPath: Self.solution, withIntermediateDirectories: true)
        try CourseLab.copyReference(to: Self.solution, for: lab.builtLabs, without: lab.mutated)
        let found = try Self.numbered(mutate([]))
        let all = found.filter(lab.owns)
        let reasons = try refusals(all, without: Set(found.map(\.id)).subtracting(all.map(\.id)))
        dropped = all.compactMap { mutant in reasons[mutant.id].map { (mutant, $0) } }
        compiled = all.filter { reasons[$0.id] == nil }
        let bundle = "\(Self.home)/\(lab.name).xctest"
        try? files.removeItem(atPath: bundle)
        try files.copyItem(atPath: Self.scratch + "/debug/QuorumPackageTests.xctest", toPath: bundle)
        return bundle
    }

    /// A digest of all source code that the results depend on.
    func fingerprint() throws -> String {
        let numbers = lab.graders.map { CourseLab.number(in: $0) }
        var fingerprint = try CourseLab.fingerprint(of: CourseLab.all().filter { numbers.contains($0.number) })
        try fingerprint.add(folder: MutatorProgram.sources)
        return "\(fingerprint)"
    }

    // MARK: - The mutated copy

    private func mutate(_ options: [String]) throws -> [Mutant] {
        // Copy each reference to a folder named after its lab, because the mutator reports files as FOLDER/FILE.
        if !lab.labs.isEmpty { try CourseLab.copyReference(to: MutantLab.reference, for: lab.builtLabs) }
        let run = try Shell.run([Self.mutator] + options + lab.folders)
        guard run.status == 0, let mutants = try? JSONDecoder().decode([Mutant].self, from: Data(run.output.utf8))
        else {
            throw CommandError("the mutator failed: \(run.output)")
        }
        return mutants
    }

    private static func numbered(_ mutants: [Mutant]) -> [Mutant] {
        var seen: [String: Int] = [:]
        return mutants.map { mutant in
            var numbered = mutant
            seen[mutant.identity, default: 0] += 1
            numbered.occurrence = seen[mutant.identity]
            return numbered
        }
    }

    private static func list(_ ids: some Collection<Int>) -> String {
        ids.sorted().map { "\($0)" }.joined(separator: ",")
    }

    // MARK: - Mutants that do not compile

    /// The mutants that the compiler rejected, cached for one version of the sources.
    private struct Refusals: Codable {
        let sources: String
        let reasons: [Int: String]
    }

    /// Builds the graders, and removes mutants until that succeeds.
    /// - Parameter others: the mutants in the same folders that belong to other labs.
    /// - Returns: the compiler's error for each mutant that was removed.
    private func refusals(_ all: [Mutant], without others: Set<Int>) throws -> [Int: String] {
        var sources = Fingerprint()
        for folder in [MutantLab.reference, MutatorProgram.sources] { try sources.add(folder: folder) }
        let file = URL(fileURLWithPath: "\(Self.home)/\(lab.name).refused.json")
        let known = (try? Data(contentsOf: file)).flatMap { try? JSONDecoder().decode(Refusals.self, from: $0) }
        var reasons = known?.sources == "\(sources)" ? known?.reasons ?? [:] : [:]
        // Compile the mutated modules first: that finds the errors without building what depends on them.
        let targets =
            lab.folders.map { ["--target", URL(fileURLWithPath: $0).lastPathComponent] } + [["--build-tests"]]
        for target in targets {
            while true {
                _ = try mutate(["--into", Self.solution, "--without", Self.list(others.union(reasons.keys))])
                progress("building \(all.count - reasons.count) mutants of \(lab.name)")
                let refused = try compile(target)
                guard !refused.isEmpty else { break }
                reasons.merge(refused) { first, _ in first }
            }
        }
        try JSONEncoder().encode(Refusals(sources: "\(sources)", reasons: reasons)).write(to: file)
        return reasons
    }

    /// - Returns: the compiler's error for each mutant that it rejected; empty if the build succeeded.
    private func compile(_ target: [String]) throws -> [Int: String] {
        let built = try SwiftBuild(
            subject: "the mutants of \(lab.name)", package: Kit.root, scratch: absolute(Self.scratch),
            options: ["-debug-info-format", "none"] + target,
            environment: ["LAB_SOLUTION": ".build/mutants/solution", "LAB_ONLY": lab.builtLabs.joined(separator: ",")]
        ).run()
        if built.isBuilt { return [:] }
        var refused: [Int: String] = [:]
        for line in built.lines {
            // PATH:LINE:COLUMN: error: WHAT
            let parts = line.split(separator: ":", maxSplits: 4)
            guard parts.count == 5, parts[3] == " error", let number = Int(parts[1]) else { continue }
            for id in try Self.mutants(in: String(parts[0]), at: number) where refused[id] == nil {
                refused[id] = parts[4].trimmingCharacters(in: .whitespaces)
            }
        }
        guard !refused.isEmpty else {
            throw CommandError(
                "the build failed, and no mutant caused the error: \(built.errors.first ?? "see swift build")")
        }
        return refused
    }

    /// The mutants that a line of the copy belongs to. The last `// @` comment before it lists them.
    private static func mutants(in file: String, at line: Int) throws -> [Int] {
        let lines = try String(contentsOfFile: file, encoding: .utf8).split(
            separator: "\n", omittingEmptySubsequences: false)
        guard let mark = lines.prefix(line).last(where: { $0.hasPrefix("// @") }) else { return [] }
        return mark.split(whereSeparator: { " ,".contains($0) }).compactMap { Int($0) }
    }

    private func progress(_ text: String) {
        writeToStandardError("\(text)\n")
    }
}
