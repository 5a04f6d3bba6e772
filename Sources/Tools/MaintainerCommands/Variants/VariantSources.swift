import Foundation

/// Makes the source of variants.
struct VariantSources {
    /// The reference that each lab is graded with, by the lab's number.
    private var references: [String: SourceTree] = [:]
    private let wholeCourse: SourceTree

    /// Alternatives may build on each other. A chain of this length is assumed to be a cycle.
    private static let longestChain: Int = 8

    init() throws {
        wholeCourse = try .reference()
        var trees = [try CourseLab.references(): wholeCourse]
        for lab in try CourseLab.all().map(\.number) {
            let folders = try CourseLab.references(for: [lab])
            trees[folders] = try trees[folders] ?? .reference(for: lab)
            references[lab] = trees[folders]
        }
    }

    /// The reference that a variant changes.
    /// - Throws: `CommandError` if its `On:` line names a lab that does not exist.
    func reference(of variant: Variant) throws -> SourceTree {
        if let base = try? variant.base(), base.referenceLab != CourseLab.number(in: base.lab) {
            return try reference(of: base)
        }
        if let tree = references[variant.referenceLab] { return tree }
        guard variant.referenceLab == CourseLab.number(in: variant.lab) else {
            throw CommandError("there is no \(variant.referenceLab): write 'On:' with a lab such as Lab6.")
        }
        return wholeCourse
    }

    /// - Throws: `CommandError` if the variant does not apply, or changes nothing.
    func tree(of variant: Variant) throws -> SourceTree {
        let reference = try reference(of: variant)
        let tree = try variant.isPatch ? patched(by: variant) : edited(reference, by: variant, chain: 0)
        guard !tree.hasSameText(as: reference) else { throw CommandError("it changes nothing.") }
        return tree
    }

    private func edited(_ reference: SourceTree, by variant: Variant, chain: Int) throws -> SourceTree {
        guard chain < Self.longestChain else { throw CommandError("its 'On:' lines go round in a circle.") }
        var tree = try variant.base().map { try edited(reference, by: $0, chain: chain + 1) } ?? reference
        if let directory = variant.directory { try tree.replaceLabs(with: directory) }
        do {
            try tree.apply(Edit.all(in: variant.text))
        } catch let error as CommandError where chain > 0 {
            throw CommandError("in \(variant.name), \(error.message)")
        }
        return tree
    }

    private func patched(by variant: Variant) throws -> SourceTree {
        let copy = Kit.path(".build/zoo/patched")
        try Patch(file: variant.file).applyToReference(of: variant.referenceLab, in: copy)
        var tree = SourceTree()
        try tree.replaceLabs(with: copy)
        return tree
    }
}
