import Foundation

/// The static check. It examines a submission after the build and before any of its code runs. Without `--isolate`,
/// that code shares a process with the proofs, so the score depends on this check: see Sources/Kit/Grading/README.md.
package struct Screen: Sendable {
    private let policy: ScreenPolicy
    private let namesOfGraders: Set<String>

    /// - Parameter namesOfGraders: the names that a submission must not declare as public, from
    ///   `names(ofGraders:besides:)`.
    package init(policy: ScreenPolicy, namesOfGraders: Set<String>) {
        self.policy = policy
        self.namesOfGraders = namesOfGraders
    }

    /// The names that the graders' source uses, except those that every submission is meant to declare.
    /// - Parameters:
    ///   - graders: the source files of the tests.
    ///   - skeleton: the source files of the skeleton, whose public names are the exceptions.
    /// - Throws: `Refusal` if a file cannot be parsed.
    package static func names(ofGraders graders: [String], besides skeleton: [String]) throws -> Set<String> {
        let used = try graders.concurrentMap { SourceScreen.names(in: try SyntaxTree($0, shownAs: $0)) }
        let declared = try skeleton.concurrentMap { SourceScreen.publicNames(in: try SyntaxTree($0, shownAs: $0)) }
        return Set(used.joined()).subtracting(declared.joined())
    }

    /// Everything that is refused, sorted by file and line.
    /// - Parameters:
    ///   - sources: each file's path on the disk, by its name such as `Lab2Raft/Raft.swift`.
    ///   - objects: each lab's object files.
    ///   - modules: the folder with the compiled modules that the labs import; nil if they need only the toolchain's.
    /// - Throws: `Refusal` if something cannot be checked.
    package func findings(sources: [String: String], objects: [String: [String]], modules: String? = nil) throws
        -> [ForbiddenUse]
    {
        let trees = Dictionary(
            uniqueKeysWithValues: try Array(sources).concurrentMap { name, path in
                (name, try SyntaxTree(path, shownAs: name))
            })
        let findings = try Set(
            sourceFindings(in: trees) + typedFindings(in: sources, modules: modules) + findings(in: objects, of: trees))
        return findings.filter { !policy.allowed.contains($0.name) }
            .sorted { ($0.file, $0.line ?? 0, $0.name) < ($1.file, $1.line ?? 0, $1.name) }
    }

    /// The checks that need only the syntax.
    private func sourceFindings(in trees: [String: SyntaxTree]) throws -> [ForbiddenUse] {
        let screen = SourceScreen(
            policy: policy, namesOfGraders: namesOfGraders, ownTypes: Set(trees.values.flatMap(SourceScreen.types)),
            ownNames: Set(trees.values.flatMap(SourceScreen.declaredNames)))
        return try trees.flatMap { try screen.findings(in: $1, file: $0) }
    }

    /// The checks that need resolved names and types.
    private func typedFindings(in sources: [String: String], modules: String?) throws -> [ForbiddenUse] {
        let labs = Dictionary(grouping: sources, by: { $0.key.prefix { $0 != "/" } })
        return try Array(labs).concurrentMap { lab, files in
            let paths = Dictionary(uniqueKeysWithValues: files.map { ($0.key, $0.value) })
            let typed = try SyntaxTree.typed(String(lab), paths: Array(paths.values), modules: modules)
            let trees = paths.compactMapValues { typed[$0] }
            let references = ReferenceScreen(policy: policy, trees: trees.values)
            let overlaps = OverlapScreen(trees: trees.values)
            let groups = TaskGroupScreen(policy: policy)
            return try MemoryScreen(modules: modules).findings(in: String(lab), paths: paths, trees: trees)
                + trees.flatMap { file, tree in
                    references.findings(in: tree, file: file)
                        .union(overlaps.findings(in: tree, file: file))
                        .union(groups.findings(in: tree, file: file))
                }
        }.flatMap { $0 }
    }

    private func findings(in objects: [String: [String]], of trees: [String: SyntaxTree]) throws -> [ForbiddenUse] {
        let objectScreen = ObjectScreen(labs: policy.labs)
        return try objects.flatMap { lab, files in files.map { (lab: lab, object: $0) } }.concurrentMap { lab, object in
            let file = Self.source(of: object, lab, in: trees.keys)
            return try objectScreen.sightings(in: object).map { finding($0, file ?? lab, file.flatMap { trees[$0] }) }
        }.flatMap { $0 }
    }

    /// `Lab2Raft/Raft.swift` for `…/Lab2Raft.build/Raft.swift.o`; nil for an object file of the whole module.
    private static func source(of object: String, _ lab: String, in files: some Collection<String>) -> String? {
        // swiftbuild calls that file `Raft.o`.
        let stem = URL(fileURLWithPath: object).deletingPathExtension().lastPathComponent
        let name = stem.hasSuffix(".swift") ? stem : stem + ".swift"
        return files.filter { $0.hasPrefix(lab + "/") && ($0 == "\(lab)/\(name)" || $0.hasSuffix("/\(name)")) }.min()
    }

    private func finding(_ sighting: ObjectScreen.Sighting, _ file: String, _ tree: SyntaxTree?) -> ForbiddenUse {
        var line: Int?
        tree?.walk { node, range in
            guard line == nil, let tree else { return }
            let names = [node.mentionedName, node.declaredName, node["name"] as? String]
            if names.contains(sighting.word) { line = tree.line(of: sighting.word, in: range) }
        }
        // The tree has no positions for argument labels and inherited types, so search the text.
        line = line ?? tree.flatMap { $0.line(of: sighting.word, in: 0..<$0.text.count) }
        return ForbiddenUse(file: file, line: line, name: sighting.word, reason: sighting.reason)
    }
}
