import Foundation

/// Makes the source of variants.
struct VariantSources {
    private let reference: SourceTree

    /// Alternatives may build on each other, but a longer chain than this is a circle.
    private static let longestChain: Int = 8

    init() throws { reference = try .reference() }

    /// - Throws: `CommandError` if the variant does not apply, or changes nothing.
    func tree(of variant: Variant) throws -> SourceTree {
        let tree = try variant.isPatch ? patched(by: variant.file) : edited(by: variant, chain: 0)
        guard !tree.hasSameText(as: reference) else { throw CommandError("it changes nothing.") }
        return tree
    }

    private func edited(by variant: Variant, chain: Int) throws -> SourceTree {
        guard chain < Self.longestChain else { throw CommandError("its 'On:' lines go round in a circle.") }
        var tree = try variant.base().map { try edited(by: $0, chain: chain + 1) } ?? reference
        if let directory = variant.directory { try tree.replaceLabs(with: directory) }
        do {
            try tree.apply(Edit.all(in: variant.text))
        } catch let error as CommandError where chain > 0 {
            throw CommandError("in \(variant.name), \(error.message)")
        }
        return tree
    }

    private func patched(by patch: URL) throws -> SourceTree {
        let copy = VariantBuilder.home + "/patched"
        try reference.write(to: copy)
        // Inside a repository git would look for the files at its root, and skip a patch that finds none there.
        let applied = try Shell.run(
            ["git", "apply", "-p1", patch.path], in: copy,
            environment: ["GIT_CEILING_DIRECTORIES": absolute(VariantBuilder.home)])
        guard applied.status == 0 else {
            throw CommandError("the patch no longer applies: \(applied.output.prefix { $0 != "\n" })")
        }
        var tree = SourceTree()
        try tree.replaceLabs(with: copy)
        return tree
    }
}
