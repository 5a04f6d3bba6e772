import Foundation

/// Builds one patched copy of the reference after the other.
struct VariantBuilder {
    static let home = Kit.path(".build/zoo")
    /// The patched reference, relative to the kit.
    private static let solution: String = ".build/zoo/solution"
    /// `debug`, or `release` for many seeds.
    let configuration: String
    /// Which of two places the latest bundle is in: one runs while the next is made.
    private var place = 0

    init(configuration: String) {
        self.configuration = configuration
    }

    /// - Returns: the bundle of the graders on the patched reference. It stays until the next but one is built.
    /// - Throws: `CommandError` that says why there is none.
    mutating func build(_ variant: Variant, from tree: SourceTree) throws -> String {
        try tree.write(to: Kit.path(Self.solution))
        // Only the lab concerned is built: another Raft need not offer what the reference of a later lab asks of it.
        let build = SwiftBuild(
            subject: "\(variant.lab) with \(variant.name)", package: Kit.root, scratch: absolute(Self.home + "/build"),
            isRelease: configuration == "release",
            environment: ["LAB_SOLUTION": Self.solution, "LAB_ONLY": variant.lab])
        let outcome = try build.run()
        guard outcome.isBuilt else {
            throw CommandError("it does not compile: \(outcome.errors.first ?? "see swift build")")
        }
        place = 1 - place
        let bundle = "\(Self.home)/graders-\(place).xctest"
        try? FileManager.default.removeItem(atPath: bundle)
        try FileManager.default.copyItem(atPath: build.graders, toPath: bundle)
        return bundle
    }
}
