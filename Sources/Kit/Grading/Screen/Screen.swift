import Foundation

/// Looks at a submission that was built and has not run, and says what isn't let in.
package struct Screen: Sendable {
    private let policy: ScreenPolicy
    private let namesOfGraders: Set<String>

    /// - Parameters:
    ///   - policy: what lab code may use.
    ///   - namesOfGraders: names that a submission may not give others a meaning for: `names(ofGraders:besides:)`.
    package init(policy: ScreenPolicy, namesOfGraders: Set<String>) {
        (self.policy, self.namesOfGraders) = (policy, namesOfGraders)
    }

    /// The names that graders use and that aren't the submission's own.
    /// - Parameters:
    ///   - graders: source files that import submissions.
    ///   - skeleton: source files of the skeleton: what it declares in public a submission declares, too.
    /// - Throws: `Refusal` if one of them can't be read.
    package static func names(ofGraders graders: [String], besides skeleton: [String]) throws -> Set<String> {
        let used = try graders.concurrentMap { SourceScreen.names(in: try SyntaxTree($0, shownAs: $0)) }
        let declared = try skeleton.concurrentMap { SourceScreen.publicNames(in: try SyntaxTree($0, shownAs: $0)) }
        return Set(used.joined()).subtracting(declared.joined())
    }

    /// What a submission holds that isn't let in, file by file.
    /// - Parameters:
    ///   - sources: where each of its files is, by its name such as `Lab2Raft/Raft.swift`.
    ///   - objects: for each lab, the object files that were made of it.
    ///   - modules: where the modules are that the labs build on; nil for those of the toolchain alone.
    /// - Throws: `Refusal` if something can't be looked at.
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

    /// What the words of the source show.
    private func sourceFindings(in trees: [String: SyntaxTree]) throws -> [ForbiddenUse] {
        let screen = SourceScreen(
            policy: policy, namesOfGraders: namesOfGraders, ownTypes: Set(trees.values.flatMap(SourceScreen.types)),
            ownNames: Set(trees.values.flatMap(SourceScreen.declaredNames)))
        return try trees.flatMap { try screen.findings(in: $1, file: $0) }
    }

    /// What shows when the compiler has said what each name refers to, lab by lab.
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

    /// `Lab2Raft/Raft.swift` for `…/Lab2Raft.build/Raft.swift.o`; nil for what is made of the whole module.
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
        // Of labels and of inherited types the tree doesn't tell the place.
        line = line ?? tree.flatMap { $0.line(of: sighting.word, in: 0..<$0.text.count) }
        return ForbiddenUse(file: file, line: line, name: sighting.word, reason: sighting.reason)
    }
}
